package dev.zonekeeper.operator.resource;

/** Where Zonekeeper's resources are in the API, and what their fields have in common. */
public final class ApiGroup {
  /** The group. */
  public static final String NAME = "zonekeeper.dev";

  /** The one version. */
  public static final String VERSION = "v1alpha1";

  /** {@code kubectl get zonekeeper} lists all of them. */
  static final String CATEGORY = "zonekeeper";

  static final String READY = ".status.conditions[?(@.type=='Ready')].status";
  static final String REASON = ".status.conditions[?(@.type=='Ready')].reason";

  static final int MAX_TTL = Integer.MAX_VALUE;

  /** Of what a name in presentation format may have at most (RFC 1035 2.3.4). */
  static final int LONGEST_NAME = 253;

  /**
   * A name or a part of one: nothing that a zone file or a configuration takes for something else.
   */
  public static final String NAME_PATTERN =
      "^(@|(\\*\\.)?[A-Za-z0-9_]([A-Za-z0-9_./-]*[A-Za-z0-9_.])?|\\*)$";

  /** The type of a record, such as SSHFP or TYPE65280. */
  public static final String TYPE_PATTERN = "^[A-Z][A-Z0-9-]{0,19}$";

  /** The name of a zone, with or without a dot at its end. */
  static final String ZONE_PATTERN = "^[A-Za-z0-9_]([A-Za-z0-9_./-]*[A-Za-z0-9_])?[.]?$";

  /** An absolute name: one that ends with a dot. */
  static final String ABSOLUTE_PATTERN = "^(\\.|[A-Za-z0-9_]([A-Za-z0-9_./-]*[A-Za-z0-9_])?\\.)$";

  /** What objects of Kubernetes are called; nothing that a path of the API takes for more. */
  static final String OBJECT_PATTERN = "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$";

  static final String RECORD_NAME =
      "The name, relative to the zone, such as www, _ldap._tcp or *. @ is the zone's own name. Ends with a dot if it is absolute.";
  static final String RECORD_ZONE =
      "The DNSZone of this namespace that the record is in. A zone can select records by label instead: its recordsFrom.";
  static final String RECORD_TTL =
      "How long resolvers may keep it, in seconds. Not set: the zone's ttl. All records of one name and type have one TTL, that of the oldest resource.";
  static final String TARGET = "An absolute name: it ends with a dot, such as www.example.com.";

  private ApiGroup() {}
}

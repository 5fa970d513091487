package dev.zonekeeper.operator.content;

import dev.zonekeeper.cluster.config.Sha256;
import dev.zonekeeper.dns.Copies;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.xbill.DNS.Record;

/**
 * What is in a zone because resources declare it, or did. It goes when they do.
 *
 * @param digests of the records in these sets that were declared: whatever else is there then is
 *     somebody else's; and of each set together with each who declares it. Empty: an earlier
 *     version has not written them down, and all count
 */
public record Kept(Set<SetKey> sets, Optional<Set<String>> digests) {
  /** Of a zone in which nothing was declared yet. */
  public static final Kept NOTHING = new Kept(Set.of(), Optional.of(Set.of()));

  /** 48 bits. */
  private static final int DIGEST_LENGTH = 8;

  /** Of the 1.5 MiB that etcd takes for the whole resource in whose status it is. */
  private static final int MOST_OCTETS = 1_400_000;

  public Kept {
    sets = Copies.of(sets);
    digests = digests.map(Set::copyOf);
  }

  /**
   * Reads what {@link #setsInWords} and {@link #digestsInWords} have written; each may be null.
   *
   * @throws IllegalArgumentException a set is none
   */
  public static Kept parse(List<String> sets, String digests) {
    return sets == null
        ? NOTHING
        : new Kept(
            sets.stream().map(SetKey::parse).collect(Collectors.toSet()),
            Optional.ofNullable(digests)
                .map(all -> all.isEmpty() ? Set.of() : Set.copyOf(List.of(all.split(" ")))));
  }

  /** Such as {@code www.example.com. A}, in order. */
  public List<String> setsInWords() {
    return sets.stream().sorted().map(SetKey::toString).toList();
  }

  /** Apart by spaces; null if they are not known. */
  public String digestsInWords() {
    return digests.map(all -> all.stream().sorted().collect(Collectors.joining(" "))).orElse(null);
  }

  /**
   * Sees to it that it can be written down.
   *
   * @throws IllegalArgumentException it is too large for that
   */
  public void checkSize() {
    long octets =
        sets.stream().mapToLong(key -> key.toString().length() + "\"\",".length()).sum()
            + (DIGEST_LENGTH + 1L) * digests.map(Set::size).orElse(0);
    if (octets > MOST_OCTETS) {
      throw new IllegalArgumentException(
          "its status would name %d record sets in %d KiB, and has room for %d: declare fewer, or split the zone"
              .formatted(sets.size(), octets >> 10, MOST_OCTETS >> 10));
    }
  }

  /** Whether a record of one of the sets was declared. */
  boolean has(Record record) {
    return digests.map(all -> all.contains(digest(record))).orElse(true);
  }

  /** The sets that a resource has declared; empty if that is not known. */
  public Optional<Set<SetKey>> of(String by) {
    return digests.map(all ->
        sets.stream().filter(key -> all.contains(digest(by, key))).collect(Collectors.toSet()));
  }

  /**
   * What is kept next.
   *
   * @param parts by resource, the sets that it declares
   * @param staysAsItIs which of these sets have not become what is declared
   */
  public Kept next(
      Set<SetKey> these,
      Declared declared,
      Map<String, Set<SetKey>> parts,
      Predicate<SetKey> staysAsItIs,
      ZoneCopy now) {
    Set<String> all = new HashSet<>();
    for (SetKey key : these) {
      RecordSet set = declared.sets().get(key);
      if (set != null) {
        set.records().forEach(record -> all.add(digest(record)));
      }
      if (staysAsItIs.test(key) && now.at(key) != null) {
        now.at(key).records().stream().filter(this::has).map(Kept::digest).forEach(all::add);
      }
    }
    parts.forEach((by, keys) ->
        keys.stream().filter(these::contains).forEach(key -> all.add(digest(by, key))));
    return new Kept(these, Optional.of(all));
  }

  /** What is kept while a change is under way. */
  public Kept and(Kept next) {
    return new Kept(both(sets, next.sets), digests.flatMap(a -> next.digests.map(b -> both(a, b))));
  }

  /** Without those sets. */
  public Kept without(Collection<SetKey> those) {
    Set<SetKey> left = new HashSet<>(sets);
    those.forEach(left::remove);
    return new Kept(left, digests);
  }

  private static <T> Set<T> both(Set<T> one, Set<T> other) {
    Set<T> both = new HashSet<>(one);
    both.addAll(other);
    return both;
  }

  private static String digest(Record record) {
    return digest(new SetKey(record.getName(), record.getType()), record.rdataToWireCanonical());
  }

  private static String digest(String by, SetKey key) {
    return digest(key, ("declared by " + by).getBytes(StandardCharsets.UTF_8));
  }

  private static String digest(SetKey key, byte[] data) {
    MessageDigest sha256 = Sha256.begin();
    sha256.update(key.name().toWireCanonical());
    sha256.update(ByteBuffer.allocate(Integer.BYTES).putInt(key.type()).array());
    return Base64.getUrlEncoder().encodeToString(sha256.digest(data)).substring(0, DIGEST_LENGTH);
  }
}

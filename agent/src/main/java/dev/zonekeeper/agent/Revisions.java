package dev.zonekeeper.agent;

/**
 * The revisions of the cluster file since this member began. Each release has a higher one than all
 * before it, so a change to any other is a rollback: also one upwards, which undoes a rollback.
 */
final class Revisions {
  private int last;
  private int highest;

  /** Takes note of the file's revision, and tells whether a rollback has just brought it back. */
  boolean isBroughtBack(int revision) {
    boolean is = revision != last && revision <= highest;
    last = revision;
    highest = Math.max(highest, revision);
    return is;
  }

  /** 0 where files have none. */
  int highest() {
    return highest;
  }
}

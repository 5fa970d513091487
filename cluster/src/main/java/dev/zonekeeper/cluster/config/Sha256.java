package dev.zonekeeper.cluster.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** SHA-256 (FIPS 180-4), for names that stand for a content which others may have chosen. */
public final class Sha256 {
  private Sha256() {}

  /** A new one, which has taken in nothing. */
  public static MessageDigest begin() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /** 64 hexadecimal digits, in lower case. */
  public static String of(byte[] content) {
    return HexFormat.of().formatHex(begin().digest(content));
  }

  /** The same of a text in UTF-8. */
  public static String of(String text) {
    return of(text.getBytes(UTF_8));
  }
}

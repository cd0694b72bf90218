package dev.highwater.net;

/** Settings that Bouncy Castle reads once, when it is first used. */
public final class BouncyCastle {
  private BouncyCastle() {}

  /**
   * Keeps it from unpacking native libraries into the temporary directory, which may not allow
   * their execution. They do no curve arithmetic. A value that the user set stays.
   */
  public static void useJavaOnly() {
    System.getProperties().putIfAbsent("org.bouncycastle.native.cpu_variant", "java");
  }
}

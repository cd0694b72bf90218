package dev.highwater.testing;

import static java.math.BigInteger.ONE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.security.spec.RSAKeyGenParameterSpec.F4;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Makes distinct RSA keys from every pair of a few stored primes, because finding a prime is slow.
 * Such keys are insecure, so this is for tests only. Thread-safe.
 */
public final class TestRsaKeys {
  private static final Map<Integer, TestRsaKeys> BY_BITS = new HashMap<>();

  private final List<BigInteger> primes = new ArrayList<>();
  private final ArrayDeque<KeyPair> unused = new ArrayDeque<>();

  private final Iterator<BigInteger> stored;

  private TestRsaKeys(int bits) {
    try (var file = requireNonNull(TestRsaKeys.class.getResourceAsStream("test-primes.txt"))) {
      stored =
          new String(file.readAllBytes(), US_ASCII)
              .lines()
              .filter(line -> !line.startsWith("#"))
              .map(line -> new BigInteger(line, 16))
              .filter(prime -> prime.bitLength() == bits / 2)
              .iterator();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static synchronized KeyPair next(int bits) throws GeneralSecurityException {
    TestRsaKeys keys = BY_BITS.computeIfAbsent(bits, TestRsaKeys::new);
    while (keys.unused.isEmpty() && keys.stored.hasNext()) {
      keys.add(keys.stored.next());
    }
    if (keys.unused.isEmpty()) {
      var generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(bits);
      var fresh = (RSAPrivateCrtKey) generator.generateKeyPair().getPrivate();
      keys.add(fresh.getPrimeP());
      keys.add(fresh.getPrimeQ());
    }
    return keys.unused.remove();
  }

  private void add(BigInteger p) throws GeneralSecurityException {
    var factory = KeyFactory.getInstance("RSA");
    for (BigInteger q : primes) {
      BigInteger n = p.multiply(q);
      BigInteger d = F4.modInverse(p.subtract(ONE).multiply(q.subtract(ONE)));
      var secret =
          new RSAPrivateCrtKeySpec(
              n, F4, d, p, q, d.mod(p.subtract(ONE)), d.mod(q.subtract(ONE)), q.modInverse(p));
      unused.add(
          new KeyPair(
              factory.generatePublic(new RSAPublicKeySpec(n, F4)),
              factory.generatePrivate(secret)));
    }
    primes.add(p);
  }
}

package io.sluice.common;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/** Runs the cases of a fuzz test, one for each seed. See {@code docs/testing.md}. */
public final class FuzzCases {
  /** A case takes milliseconds, so one that outlasts this hangs. */
  private static final long HANG_SECONDS = 60;

  private FuzzCases() {}

  /** Generates an input and checks what becomes of it. */
  @FunctionalInterface
  public interface Property {
    void check(Case input) throws Exception;
  }

  /** The random choices of one seed, and the input that a failure shows. */
  public static final class Case implements RandomGenerator {
    private final long seed;
    private final SplittableRandom random;
    private volatile String shown = "";

    private Case(long seed) {
      this.seed = seed;
      this.random = new SplittableRandom(seed);
    }

    @Override
    public long nextLong() {
      return random.nextLong();
    }

    /** Returns true in one of {@code cases} calls. */
    public boolean oneIn(int cases) {
      return nextInt(cases) == 0;
    }

    @SafeVarargs
    public final <T> T oneOf(T... choices) {
      return choices[nextInt(choices.length)];
    }

    /** Returns up to {@code lengthMax} characters of an alphabet. */
    public String text(String alphabet, int lengthMax) {
      int[] letters = alphabet.codePoints().toArray();
      StringBuilder text = new StringBuilder();
      for (int left = nextInt(lengthMax + 1); left > 0; left--) {
        text.appendCodePoint(letters[nextInt(letters.length)]);
      }
      return text.toString();
    }

    /** Returns a finite number: often a short decimal, and otherwise any. */
    public double number() {
      double any =
          oneIn(2) ? nextInt(-99_999, 99_999) / 100.0 : Double.longBitsToDouble(nextLong());
      return Double.isFinite(any) ? any : 0;
    }

    /** Damages a text in one to three places, mostly with the tokens of its format. */
    public byte[] mutate(String valid, String... tokens) {
      List<Byte> bytes = boxed(valid.getBytes(StandardCharsets.UTF_8));
      for (int left = nextInt(1, 4); left > 0; left--) {
        int from = nextInt(bytes.size() + 1);
        int to = Math.min(bytes.size(), from + (oneIn(4) ? nextInt(20) : nextInt(2)));
        List<Byte> replacement =
            switch (nextInt(8)) {
              case 0 -> List.of((byte) nextInt());
              case 1 -> List.of();
              case 2 -> List.copyOf(bytes.subList(nextInt(Math.max(0, from - 20), from + 1), to));
              default -> boxed(oneOf(tokens).getBytes(StandardCharsets.UTF_8));
            };
        bytes.subList(from, oneIn(30) ? bytes.size() : to).clear();
        bytes.addAll(from, replacement);
      }
      byte[] damaged = new byte[bytes.size()];
      for (int i = 0; i < damaged.length; i++) {
        damaged[i] = bytes.get(i);
      }
      return show(damaged);
    }

    private static List<Byte> boxed(byte[] bytes) {
      List<Byte> list = new ArrayList<>();
      for (byte one : bytes) {
        list.add(one);
      }
      return list;
    }

    /** Adds an input to the report of a failure, and returns it. */
    public byte[] show(byte[] input) {
      StringBuilder text = new StringBuilder(shown).append("\nInput: ");
      for (byte one : input) {
        text.append(
            one >= ' ' ? Character.toString(one) : "<" + HexFormat.of().toHexDigits(one) + ">");
      }
      shown = text.toString();
      return input;
    }

    /** Like {@link #show(byte[])}, for the UTF-8 bytes of a text. */
    public byte[] show(String input) {
      return show(input.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Checks {@code shortRun} seeds, or twenty times as many in a full run. */
  public static void run(Class<?> test, int shortRun, Property property)
      throws InterruptedException {
    long first = Long.getLong("first.seed", 0);
    int seeds = SimulationSize.of("seeds", shortRun, 20 * shortRun);
    var current = new AtomicReference<Case>();
    var cases =
        new FutureTask<Void>(
            () -> {
              for (long seed = first; seed < first + seeds; seed++) {
                current.set(new Case(seed));
                property.check(current.get());
              }
              return null;
            });
    Thread.ofPlatform().daemon().start(cases);
    for (Case seen = null; ; seen = current.get()) {
      try {
        cases.get(HANG_SECONDS, TimeUnit.SECONDS);
        return;
      } catch (ExecutionException e) {
        throw failure(test, current.get(), "fails", e.getCause());
      } catch (TimeoutException e) {
        if (seen != null && seen.equals(current.get())) {
          throw failure(test, seen, "hangs", e);
        }
      }
    }
  }

  private static AssertionError failure(Class<?> test, Case input, String how, Throwable cause) {
    return new AssertionError(
        "Seed %d %s. Replay it with: mvn test -Pfuzz -Dtest=%s -Dfirst.seed=%d -Dseeds=1%s\n%s"
            .formatted(input.seed, how, test.getSimpleName(), input.seed, input.shown, cause),
        cause);
  }
}

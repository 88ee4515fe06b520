package io.sluice.it.input;

import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A kind of request that can be sent in any size.
 *
 * @param largest the size at which the request reaches the limit of its protocol
 */
record Shape(String name, int largest, Sender sender) {

  /** Sends one request to the database root.big. */
  @FunctionalInterface
  interface Sender {
    /** Returns the text of the refusal, or nothing if the request has succeeded. */
    Optional<String> send(int size) throws Exception;
  }

  /** Joins the texts for the numbers from 0. */
  static String joined(int count, String separator, IntFunction<String> text) {
    return IntStream.range(0, count).mapToObj(text).collect(Collectors.joining(separator));
  }

  @Override
  public String toString() {
    return name;
  }
}

package io.sluice.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;

/**
 * The tables of a page in {@code docs/formats}, which declare the number and the first version of
 * each kind of message.
 */
public record FormatPage(List<Kind> kinds) {
  /** One row. The version is a feature level or a protocol version. */
  public record Kind(int number, String name, int version) {}

  /** Reads the tables whose third column is Level or Version. */
  public static FormatPage read(String file) throws IOException {
    List<Kind> kinds = new ArrayList<>();
    boolean declares = false;
    for (String line :
        Files.readAllLines(Path.of(System.getProperty("sluice.root"), "docs", "formats", file))) {
      String[] cells = line.split(" *\\| *", -1);
      if (!line.startsWith("|") || cells.length < 5) {
        declares = false;
      } else if (cells[3].matches("Level|Version")) {
        declares = true;
      } else if (declares && !line.startsWith("|-")) {
        kinds.add(
            new Kind(
                Integer.decode(cells[1]), cells[2].replace("`", ""), Integer.parseInt(cells[3])));
      }
    }
    assertThat(kinds).extracting(Kind::number).doesNotHaveDuplicates();
    return new FormatPage(kinds);
  }

  /** Returns the classes that implement a sealed interface. */
  public static Stream<Class<?>> typesOf(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(FormatPage::typesOf).distinct()
        : Stream.of(type);
  }

  public static <T> void assertEachTypeHasASample(Class<T> root, Collection<T> samples) {
    assertThat(typesOf(root).filter(type -> samples.stream().noneMatch(type::isInstance)))
        .as("Add a sample of these types")
        .isEmpty();
  }

  /** Returns the declaration of a kind, and fails if there is none. */
  public Kind kind(int number) {
    return kinds.stream()
        .filter(kind -> kind.number() == number)
        .findAny()
        .orElseThrow(() -> new AssertionError("Declare kind " + number + " in docs/formats"));
  }

  /** Checks that the released versions have not gained a kind, which their nodes could not read. */
  public void assertVersions(int released, int releasedKinds, int current) {
    assertThat(kinds).allMatch(kind -> kind.version() <= current);
    assertThat(kinds.stream().filter(kind -> kind.version() <= released).count())
        .as("A new kind needs a version after %d", released)
        .isEqualTo(releasedKinds);
  }

  /** Checks that a reader fails with this text for each number that the page does not declare. */
  public void assertNoOtherKindIsRead(ThrowingConsumer<Integer> reader, String failure) {
    assertThat(
            IntStream.range(0, 256)
                .filter(number -> kinds.stream().noneMatch(kind -> kind.number() == number)))
        .allSatisfy(
            number ->
                assertThatThrownBy(
                        () -> reader.acceptThrows(number),
                        "Declare kind %d in docs/formats",
                        number)
                    .hasMessageContaining(failure));
  }
}

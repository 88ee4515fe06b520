package io.sluice.maintenance.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.junit.jupiter.api.Test;

class PatientStoreTest {
  private final IOException busy = new StoreUnavailableException("SlowDown.", true, null);
  private final IOException silent = new StoreUnavailableException("Silent.", false, null);
  private final IOException denied = new IOException("Denied.");
  private static final List<String> NAMES = List.of("chunks/a", "chunks/b", "chunks/c");

  private final List<String> warnings = new ArrayList<>();

  /** Returns the failure of a request for an object or a page, or null. */
  private Function<String, IOException> fault = name -> null;

  private long emptyUntilMs;

  /** Each request takes a second. */
  private long nowMs;

  private final ObjectStore store =
      new PatientStore(new Faulty(), Duration.ofHours(1), 1, () -> nowMs, warnings::add);

  @Test
  void readsWaitForTheEndOfAnOutage() throws IOException {
    list();
    long endMs = nowMs + 200_000;
    fault = name -> nowMs < endMs ? silent : null;

    assertThat(store.get("chunks/c")).isPresent();
    assertThat(warnings).hasSizeBetween(5, 7).allMatch(text -> text.contains("Trying again"));
  }

  @Test
  void aListingRepeatsOnlyThePageThatFailed() throws IOException {
    fault = name -> nowMs % 3_000 == 0 ? null : busy;

    assertThat(list()).isEqualTo(NAMES);
  }

  @Test
  void anObjectThatAloneKeepsFailingCountsAsMissing() throws IOException {
    list();
    for (IOException failure : List.of(busy, denied)) {
      String broken = NAMES.get(warnings.size());
      fault = name -> name.equals(broken) ? failure : null;

      assertThat(store.get(broken)).isEmpty();
      assertThat(warnings).last().asString().contains(broken + " is unreadable");
    }
  }

  @Test
  void anEmptyMountPointIsAnOutageButOneMissingObjectIsNot() throws IOException {
    list();
    assertThat(store.get("chunks/absent")).isEmpty();
    emptyUntilMs = nowMs + 100_000;

    assertThat(store.get("chunks/c")).isPresent();
  }

  @Test
  void rejectedCredentialsFailAtOnce() throws IOException {
    list();
    fault = name -> denied;

    assertThatThrownBy(() -> store.get("chunks/c")).isSameAs(denied);
    assertThat(warnings).isEmpty();
  }

  @Test
  void aStoreThatHasNeverAnsweredIsGivenUpSoon() {
    fault = name -> silent;

    assertThatThrownBy(() -> store.get("catalog")).isSameAs(silent);
    assertThat(nowMs).isBetween(45_000L, 50_000L);
  }

  private List<String> list() throws IOException {
    List<String> names = new ArrayList<>();
    store.list("", (name, bytes) -> names.add(name));
    return names;
  }

  private final class Faulty implements ObjectStore {
    private void request(String name) throws IOException {
      nowMs += 1_000;
      IOException failure = fault.apply(name);
      if (failure != null) {
        throw failure;
      }
    }

    @Override
    public Optional<String> listPage(
        String prefix, Optional<String> page, ObjLongConsumer<String> visitor) throws IOException {
      request("page");
      if (nowMs < emptyUntilMs) {
        return Optional.empty();
      }
      int at = page.map(NAMES::indexOf).orElse(0);
      visitor.accept(NAMES.get(at), at);
      return NAMES.stream().skip(at + 1L).findFirst();
    }

    @Override
    public Optional<Versioned> getVersioned(String name) throws IOException {
      request(name);
      return Optional.of(new Versioned(new byte[1], ""))
          .filter(object -> nowMs >= emptyUntilMs && NAMES.contains(name));
    }

    @Override
    public void put(String name, byte[] content) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Optional<String> replace(String name, Optional<String> expected, byte[] content) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void delete(String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}

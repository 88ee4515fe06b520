package io.sluice.maintenance.repository.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The objects of a repository at one time. Of several objects with the same content, only that of
 * the latest run counts. Immutable.
 */
public final class Inventory {
  private final List<ObjectName> objects;
  private final Set<ObjectName> damaged;

  public Inventory(Collection<ObjectName> objects, Set<ObjectName> damaged) {
    this(objects.stream().sorted().distinct().toList(), damaged.stream());
  }

  private Inventory(List<ObjectName> sorted, Stream<ObjectName> damaged) {
    this.objects = sorted;
    this.damaged = damaged.collect(Collectors.toUnmodifiableSet());
  }

  /** Returns this inventory with further objects. */
  public Inventory with(Collection<ObjectName> added) {
    return new Inventory(Stream.concat(objects.stream(), added.stream()).toList(), damaged);
  }

  /** Returns this inventory with further objects marked as damaged. */
  public Inventory withDamaged(Set<ObjectName> found) {
    return new Inventory(objects, Stream.concat(damaged.stream(), found.stream()));
  }

  /** Returns all objects in ascending order. */
  public List<ObjectName> objects() {
    return objects;
  }

  /** Returns the objects that fulfill a condition. */
  public Inventory only(Predicate<ObjectName> selected) {
    return new Inventory(
        objects.stream().filter(selected).toList(), damaged.stream().filter(selected));
  }

  public Set<ObjectName> damaged() {
    return damaged;
  }

  /** Returns the objects that another inventory lacks. */
  public List<ObjectName> beyond(Inventory other) {
    List<ObjectName> extra = new ArrayList<>();
    int at = 0;
    for (ObjectName name : objects) {
      while (at < other.objects.size() && other.objects.get(at).compareTo(name) < 0) {
        at++;
      }
      if (at == other.objects.size() || !other.objects.get(at).equals(name)) {
        extra.add(name);
      }
    }
    return extra;
  }

  /** Returns the object that holds some content, even if it is damaged. */
  public Optional<ObjectName> find(ObjectName content) {
    return floor(content.writtenBy(Long.MAX_VALUE, 0)).filter(content::hasContentOf);
  }

  /** Returns whether an object exists and is not known to be damaged. */
  public boolean isIntact(ObjectName name) {
    return floor(name).equals(Optional.of(name)) && !damaged.contains(name);
  }

  /** Returns whether either copy of an index is intact. */
  public boolean hasIndex(ObjectName index) {
    return isIntact(index) || isIntact(index.otherCopy());
  }

  /** Returns whether a chunk with this {@link ObjectName#id} is intact. */
  public boolean hasChunk(long id) {
    return floor(new ObjectName(ObjectName.Kind.CHUNK, id, Long.MAX_VALUE, Long.MAX_VALUE, 0))
        .filter(name -> name.id() == id && !damaged.contains(name))
        .isPresent();
  }

  /**
   * Returns whether a run can rely on a stored chunk. A deletion can arrive arbitrarily late, so no
   * run may ever have considered the object garbage.
   *
   * @param referenced true only for the IDs of chunks that an index of the catalog lists
   */
  public boolean isReusable(ObjectName content, BackupCatalog catalog, LongPredicate referenced) {
    return find(content)
        .filter(
            name ->
                !damaged.contains(name)
                    && (name.run() > catalog.sweptTo() || referenced.test(name.id())))
        .isPresent();
  }

  /**
   * Returns the objects that no present or future backup needs.
   *
   * @param committed a catalog that is known to have been stored
   * @param referenced true for the IDs of all chunks that an index of this catalog lists
   */
  public List<ObjectName> garbage(BackupCatalog committed, LongPredicate referenced) {
    Set<ObjectName> indexes = new HashSet<>(committed.indexes());
    for (ObjectName read : committed.nextReads()) {
      indexes.add(read);
      find(read.patch()).ifPresent(indexes::add);
    }
    return objects.stream()
        .filter(name -> name.run() <= committed.sweptTo())
        .filter(
            name ->
                name.kind() == ObjectName.Kind.INDEX
                    ? !indexes.contains(name) && !indexes.contains(name.otherCopy())
                    : !referenced.test(name.id()) || isReplaced(name))
        .toList();
  }

  private boolean isReplaced(ObjectName name) {
    return find(name)
        .filter(newest -> !newest.equals(name) && !damaged.contains(newest))
        .isPresent();
  }

  /**
   * Returns all objects in descending cyclic order, beginning below {@code last}. New indexes thus
   * appear behind a check that goes through them, and cannot keep it from the chunks.
   */
  public Stream<ObjectName> after(ObjectName last) {
    int found = Collections.binarySearch(objects, last);
    int below = found < 0 ? -found - 1 : found;
    return IntStream.rangeClosed(1, objects.size())
        .mapToObj(step -> objects.get(Math.floorMod(below - step, objects.size())));
  }

  private Optional<ObjectName> floor(ObjectName name) {
    int count = countUpTo(name);
    return count == 0 ? Optional.empty() : Optional.of(objects.get(count - 1));
  }

  private int countUpTo(ObjectName name) {
    return Math.abs(Collections.binarySearch(objects, name) + 1);
  }
}

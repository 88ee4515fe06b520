package io.sluice.common.collect;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * An immutable map in the order of its keys. A changed map shares all but a few nodes with the map
 * before, so that a change costs the logarithm of the size, and so does finding each difference
 * between two maps.
 *
 * <p>A weight-balanced tree, joined and split as Adams describes ("Functional Pearls: Efficient
 * sets, a balancing act", 1993), with the weights that Hirai and Yamamoto proved right (2011).
 */
public final class PersistentMap<K extends Comparable<K>, V> extends AbstractMap<K, V> {
  /** A subtree may have at most this many times as many entries as its sibling. */
  private static final int WEIGHT_MAX = 3;

  /**
   * From this ratio of inner to outer grandchild on, a double rotation balances, below it a single
   * one.
   */
  private static final int INNER_WEIGHT_MAX = 2;

  private static final PersistentMap<?, ?> EMPTY = new PersistentMap<>(null);

  /** Null when empty. */
  private final Node<K, V> root;

  private record Node<K, V>(K key, V value, Node<K, V> left, Node<K, V> right, int size) {}

  /**
   * @param set keys that are new or have another value
   */
  public record Difference<K, V>(Map<K, V> set, List<K> gone) {}

  private PersistentMap(Node<K, V> root) {
    this.root = root;
  }

  @SuppressWarnings("unchecked")
  public static <K extends Comparable<K>, V> PersistentMap<K, V> empty() {
    return (PersistentMap<K, V>) EMPTY;
  }

  public PersistentMap<K, V> with(K key, V value) {
    return new PersistentMap<>(put(root, key, value));
  }

  public PersistentMap<K, V> without(K key) {
    return containsKey(key) ? new PersistentMap<>(remove(root, key)) : this;
  }

  /** Entries whose keys are not below {@code key}, in their order. */
  public Iterable<Map.Entry<K, V>> from(K key) {
    return () -> {
      Deque<Node<K, V>> open = new ArrayDeque<>();
      Node<K, V> at = root;
      while (at != null) {
        boolean below = at.key().compareTo(key) < 0;
        if (!below) {
          open.push(at);
        }
        at = below ? at.right() : at.left();
      }
      return new Entries<>(open);
    };
  }

  /** Visits the entries whose keys are in {@code [from, to)}, in key order. */
  public void forEachIn(K from, K to, BiConsumer<? super K, ? super V> visitor) {
    for (Map.Entry<K, V> entry : from(from)) {
      if (entry.getKey().compareTo(to) >= 0) {
        return;
      }
      visitor.accept(entry.getKey(), entry.getValue());
    }
  }

  /** Visits all entries in key order, without allocating an object for each. */
  @Override
  public void forEach(BiConsumer<? super K, ? super V> visitor) {
    visit(root, visitor);
  }

  private static <K, V> void visit(Node<K, V> node, BiConsumer<? super K, ? super V> visitor) {
    if (node != null) {
      visit(node.left(), visitor);
      visitor.accept(node.key(), node.value());
      visit(node.right(), visitor);
    }
  }

  /** The changes that turn {@code before} into this map; values are compared by equals. */
  public Difference<K, V> since(PersistentMap<K, V> before) {
    PersistentMap<K, V> set = empty();
    List<K> gone = new ArrayList<>();
    Deque<Pair<K, V>> open = new ArrayDeque<>();
    open.push(new Pair<>(before.root, root));
    while (!open.isEmpty()) {
      Pair<K, V> pair = open.pop();
      Node<K, V> old = pair.old();
      Node<K, V> now = pair.now();
      if (old == now) {
        continue;
      } else if (now == null) {
        entries(old).forEachRemaining(entry -> gone.add(entry.getKey()));
        continue;
      }
      Split<K, V> split = split(old, now.key());
      if (split.found() == null || !split.found().value().equals(now.value())) {
        set = set.with(now.key(), now.value());
      }
      open.push(new Pair<>(split.above(), now.right()));
      open.push(new Pair<>(split.below(), now.left()));
    }
    return new Difference<>(set, gone);
  }

  private record Pair<K, V>(Node<K, V> old, Node<K, V> now) {}

  /**
   * @param found null when the key is not there
   */
  private record Split<K, V>(Node<K, V> below, Node<K, V> found, Node<K, V> above) {}

  private static <K extends Comparable<K>, V> Split<K, V> split(Node<K, V> node, K key) {
    if (node == null) {
      return new Split<>(null, null, null);
    }
    int order = key.compareTo(node.key());
    if (order == 0) {
      return new Split<>(node.left(), node, node.right());
    } else if (order < 0) {
      Split<K, V> left = split(node.left(), key);
      return new Split<>(left.below(), left.found(), join(node, left.above(), node.right()));
    }
    Split<K, V> right = split(node.right(), key);
    return new Split<>(join(node, node.left(), right.below()), right.found(), right.above());
  }

  /** Joins two trees of any sizes; {@code middle}'s key lies between their keys. */
  private static <K extends Comparable<K>, V> Node<K, V> join(
      Node<K, V> middle, Node<K, V> left, Node<K, V> right) {
    if (left == null) {
      return put(right, middle.key(), middle.value());
    } else if (right == null) {
      return put(left, middle.key(), middle.value());
    } else if (WEIGHT_MAX * left.size() < right.size()) {
      return balanced(right, join(middle, left, right.left()), right.right());
    } else if (WEIGHT_MAX * right.size() < left.size()) {
      return balanced(left, left.left(), join(middle, left.right(), right));
    }
    return node(middle, left, right);
  }

  private static <K extends Comparable<K>, V> Node<K, V> put(Node<K, V> node, K key, V value) {
    if (node == null) {
      return new Node<>(key, value, null, null, 1);
    }
    int order = key.compareTo(node.key());
    if (order < 0) {
      return balanced(node, put(node.left(), key, value), node.right());
    } else if (order > 0) {
      return balanced(node, node.left(), put(node.right(), key, value));
    }
    return new Node<>(key, value, node.left(), node.right(), node.size());
  }

  /** Removes a key that exists. */
  private static <K extends Comparable<K>, V> Node<K, V> remove(Node<K, V> node, K key) {
    int order = key.compareTo(node.key());
    if (order < 0) {
      return balanced(node, remove(node.left(), key), node.right());
    } else if (order > 0) {
      return balanced(node, node.left(), remove(node.right(), key));
    } else if (node.left() == null) {
      return node.right();
    } else if (node.right() == null) {
      return node.left();
    }
    Node<K, V> next = node.right();
    while (next.left() != null) {
      next = next.left();
    }
    return balanced(next, node.left(), remove(node.right(), next.key()));
  }

  /** {@code middle}'s entry above two subtrees, balanced again after one insertion or removal. */
  private static <K, V> Node<K, V> balanced(Node<K, V> middle, Node<K, V> left, Node<K, V> right) {
    int leftSize = size(left);
    int rightSize = size(right);
    if (leftSize + rightSize > 1 && rightSize > WEIGHT_MAX * leftSize) {
      Node<K, V> inner = right.left();
      return size(inner) < INNER_WEIGHT_MAX * size(right.right())
          ? node(right, node(middle, left, inner), right.right())
          : node(
              inner, node(middle, left, inner.left()), node(right, inner.right(), right.right()));
    } else if (leftSize + rightSize > 1 && leftSize > WEIGHT_MAX * rightSize) {
      Node<K, V> inner = left.right();
      return size(inner) < INNER_WEIGHT_MAX * size(left.left())
          ? node(left, left.left(), node(middle, inner, right))
          : node(inner, node(left, left.left(), inner.left()), node(middle, inner.right(), right));
    }
    return node(middle, left, right);
  }

  private static <K, V> Node<K, V> node(Node<K, V> middle, Node<K, V> left, Node<K, V> right) {
    return new Node<>(middle.key(), middle.value(), left, right, size(left) + size(right) + 1);
  }

  private static int size(Node<?, ?> node) {
    return node == null ? 0 : node.size();
  }

  @Override
  public V get(Object key) {
    Node<K, V> found = find(key);
    return found == null ? null : found.value();
  }

  @Override
  public boolean containsKey(Object key) {
    return find(key) != null;
  }

  private Node<K, V> find(Object key) {
    @SuppressWarnings("unchecked")
    K sought = (K) key;
    Node<K, V> at = root;
    while (at != null) {
      int order = sought.compareTo(at.key());
      if (order == 0) {
        return at;
      }
      at = order < 0 ? at.left() : at.right();
    }
    return null;
  }

  @Override
  public int size() {
    return size(root);
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Entry<K, V>> iterator() {
        return entries(root);
      }

      @Override
      public int size() {
        return PersistentMap.this.size();
      }
    };
  }

  private static <K, V> Iterator<Map.Entry<K, V>> entries(Node<K, V> top) {
    Deque<Node<K, V>> open = new ArrayDeque<>();
    descend(open, top);
    return new Entries<>(open);
  }

  private static <K, V> void descend(Deque<Node<K, V>> open, Node<K, V> from) {
    for (Node<K, V> node = from; node != null; node = node.left()) {
      open.push(node);
    }
  }

  /**
   * @param open the next entry's node on top, below it those whose right sides come after
   */
  private record Entries<K, V>(Deque<Node<K, V>> open) implements Iterator<Map.Entry<K, V>> {
    @Override
    public boolean hasNext() {
      return !open.isEmpty();
    }

    @Override
    public Map.Entry<K, V> next() {
      if (open.isEmpty()) {
        throw new NoSuchElementException();
      }
      Node<K, V> node = open.pop();
      descend(open, node.right());
      return Map.entry(node.key(), node.value());
    }
  }
}

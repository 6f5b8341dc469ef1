package synod.store.tables;

import java.util.ConcurrentModificationException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.store.tables.BPlusTree.Node;

/**
 * Visits the records of a {@link BPlusTree} in order. Leaves have no links to their neighbours, so
 * that trees can share them. A scan therefore finds each leaf from the root.
 *
 * @param visited is called for each visit, and returns whether the tree is still unchanged
 */
record TreeScan(Node root, LeafVisitor visitor, BooleanSupplier visited) {
  /** Visits one record of a leaf, and returns whether to continue. */
  interface LeafVisitor {
    boolean visit(LeafNode leaf, int record);
  }

  /** Gives a visitor copies of the records. */
  static LeafVisitor copying(Tables.Visitor visitor) {
    return (leaf, record) -> {
      Bytes key = Bytes.of(leaf.key(record));
      Bytes head = Bytes.of(leaf.head(record));
      LongValue tail = leaf.tail();
      return tail == null ? visitor.visit(key, head) : visitor.visit(key, head, tail);
    };
  }

  /**
   * Visits the records from one key to before another.
   *
   * @param end null for the end of the tree
   * @return false if the visitor has ended the scan
   */
  boolean up(Bytes from, @Nullable Bytes end) {
    byte[] key = from.array();
    for (LeafNode leaf = leafFrom(root, key); leaf != null; leaf = leafFrom(root, key)) {
      for (int i = leaf.rank(key); i < leaf.count(); i++) {
        if (end != null && leaf.compare(i, end.array()) >= 0) {
          return true;
        }
        if (!visit(leaf, i)) {
          return false;
        }
      }
      key = after(leaf);
    }
    return true;
  }

  /** The same for the records before a key, the last one first. */
  boolean down(Bytes before) {
    byte[] key = before.array();
    for (LeafNode leaf = leafBefore(root, key); leaf != null; leaf = leafBefore(root, key)) {
      for (int i = leaf.rank(key) - 1; i >= 0; i--) {
        if (!visit(leaf, i)) {
          return false;
        }
      }
      key = leaf.key(0);
    }
    return true;
  }

  private boolean visit(LeafNode leaf, int record) {
    boolean goesOn = visitor.visit(leaf, record);
    if (!visited.getAsBoolean() && goesOn) {
      throw new ConcurrentModificationException("a visitor has changed the tree");
    }
    return goesOn;
  }

  /** Returns the last leaf that contains a lower key than this one. */
  private static @Nullable LeafNode leafBefore(Node node, byte[] key) {
    if (node instanceof LeafNode leaf) {
      int found = leaf.find(key);
      return found > 0 || found < -1 ? leaf : null;
    }
    InnerNode inner = (InnerNode) node;
    LeafNode before = null;
    for (int i = inner.childOf(key); i >= 0 && before == null; i--) {
      before = leafBefore(inner.child(i), key);
    }
    return before;
  }

  /** The lowest key that may follow the last key of the leaf. */
  private static byte[] after(LeafNode leaf) {
    return Tables.after(Bytes.of(leaf.key(leaf.count() - 1))).array();
  }

  /** Returns the first leaf that contains this key or a higher one. */
  private static @Nullable LeafNode leafFrom(Node node, byte[] key) {
    if (node instanceof LeafNode leaf) {
      return leaf.count() > 0 && -1 - leaf.find(key) < leaf.count() ? leaf : null;
    }
    InnerNode inner = (InnerNode) node;
    LeafNode found = null;
    for (int i = inner.childOf(key); i < inner.count() && found == null; i++) {
      found = leafFrom(inner.child(i), key);
    }
    return found;
  }
}

package synod.store.tables;

/**
 * Where a search has found a record, so that a change need not seek it again. A place saves work
 * and decides nothing: the record may have moved meanwhile, and the change checks that.
 */
public final class Place {
  private final BPlusTree tree;
  private final LeafNode leaf;
  private final int record;

  Place(BPlusTree tree, LeafNode leaf, int record) {
    this.tree = tree;
    this.leaf = leaf;
    this.record = record;
  }

  BPlusTree tree() {
    return tree;
  }

  LeafNode leaf() {
    return leaf;
  }

  int record() {
    return record;
  }
}

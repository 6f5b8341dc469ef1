package synod.store.tables;

/** Sums over the trees of some {@link Tables}. Other threads get a copy that nothing changes. */
final class Sizes {
  long memory;
  long regionWaste;
  long footprint;
  long unshared;

  void add(int sign, Table table, BPlusTree tree) {
    int copies = table == Table.SESSIONS || table == Table.ANSWERS ? 2 : 1;
    memory += sign * tree.memory();
    regionWaste += sign * tree.regionWaste();
    footprint += sign * tree.footprint() * copies;
    unshared += sign * tree.unshared();
  }

  Sizes copy() {
    Sizes copy = new Sizes();
    copy.memory = memory;
    copy.regionWaste = regionWaste;
    copy.footprint = footprint;
    copy.unshared = unshared;
    return copy;
  }
}

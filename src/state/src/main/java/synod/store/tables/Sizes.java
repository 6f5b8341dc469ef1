package synod.store.tables;

/** Sums over the trees of some {@link Tables}. Other threads get a copy that nothing changes. */
final class Sizes {
  long memory;
  long regionWaste;
  long footprint;
  long unshared;

  Sizes copy() {
    Sizes copy = new Sizes();
    copy.memory = memory;
    copy.regionWaste = regionWaste;
    copy.footprint = footprint;
    copy.unshared = unshared;
    return copy;
  }
}

package synod.store.tables;

import org.jspecify.annotations.Nullable;

/**
 * The pages that the {@link LongValue} of a leaf still has in common with an earlier generation. A
 * page that the leaf replaces stays in memory for the readers of that generation, and counts once.
 */
final class SharedPages {
  private final boolean[] isLeft;
  private int leftBytes;

  /** All pages of this value. */
  SharedPages(LongValue value) {
    this.isLeft = new boolean[value.pages()];
  }

  /** The leaf gets another long value, or none. */
  void replaced(LongValue last, @Nullable LongValue next) {
    for (int page = 0; page < isLeft.length; page++) {
      if (!isLeft[page] && (next == null || !last.sharesPage(page, next))) {
        isLeft[page] = true;
        leftBytes += last.bytesOfPage(page);
      }
    }
  }

  /** The bytes of the pages that were replaced since the last call. */
  int takeLeftBytes() {
    int left = leftBytes;
    leftBytes = 0;
    return left;
  }
}

package synod.tools.console.shell;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Finds the name that a user has mistyped. */
public final class Typos {
  private Typos() {}

  /** The first of the most similar names. A short word may have one typo, and a longer one two. */
  public static Optional<String> closest(String word, Collection<String> names) {
    int max = word.length() > 4 ? 2 : 1;
    return names.stream()
        .filter(name -> Math.abs(name.length() - word.length()) <= max)
        .filter(name -> distance(word, name) <= max)
        .min(Comparator.comparingInt(name -> distance(word, name)));
  }

  /** The letters to insert, delete or replace, and the neighbours to swap (Damerau, 1964). */
  private static int distance(String one, String other) {
    int[][] least = new int[one.length() + 1][other.length() + 1];
    for (int i = 0; i <= one.length(); i++) {
      for (int j = 0; j <= other.length(); j++) {
        if (i == 0 || j == 0) {
          least[i][j] = i + j;
          continue;
        }
        int same = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
        int changed = least[i - 1][j - 1] + same;
        least[i][j] = Math.min(changed, 1 + Math.min(least[i - 1][j], least[i][j - 1]));
        boolean swapped =
            i > 1
                && j > 1
                && one.charAt(i - 1) == other.charAt(j - 2)
                && one.charAt(i - 2) == other.charAt(j - 1);
        if (swapped) {
          least[i][j] = Math.min(least[i][j], least[i - 2][j - 2] + 1);
        }
      }
    }
    return least[one.length()][other.length()];
  }
}

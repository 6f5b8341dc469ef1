package synod.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;

/** Patterns match as in Redis ({@code stringmatchlen} in its util.c). */
class GlobTest {
  @ParameterizedTest
  @CsvSource({
    "*, abc, true",
    "a*c, abbc, true",
    "a*c, abcd, false",
    "a*b*c, aXbYbc, true",
    "?, a, true",
    "??, a, false",
    "[abc]x, bx, true",
    "[^abc]x, bx, false",
    "[a-c]x, bx, true",
    "[c-a]x, bx, true",
    "[a-c, b, true",
    "\\*, *, true",
    "\\*, a, false",
    "[\\]]x, ]x, true",
    "a, ab, false",
    "a*, a, true"
  })
  void matches(String pattern, String text, boolean expected) {
    assertEquals(expected, new Glob(Bytes.utf8(pattern)).matches(Bytes.utf8(text)));
  }

  private static final Bytes TEXT = Bytes.utf8("session:user-12345678");

  @Test
  @Tag("slow")
  void longTextsThatNearlyMatchEndTheSearch() {
    Glob pattern = new Glob(Bytes.utf8("*" + "a".repeat(500_000) + "b"));

    assertEquals(false, pattern.matches(Bytes.utf8("a".repeat(1_000_000))));
    assertThrows(CommandError.class, pattern::check);
  }

  @Test
  @Tag("slow")
  void anyNumberOfUsualTextsIsSearched() {
    Glob pattern = new Glob(Bytes.utf8("*:[a-z]*9"));

    for (int i = 0; i < 1_000_000; i++) {
      pattern.matches(TEXT);
    }

    pattern.check();
  }

  /** A pattern of a client must not keep the thread of the sockets busy. */
  @Test
  void manyStarsTakeLittleTime() {
    Glob pattern = new Glob(Bytes.utf8("a*".repeat(50) + "b"));

    assertEquals(false, pattern.matches(Bytes.utf8("a".repeat(10_000))));
  }

  @Test
  @Tag("slow")
  void theLongestValueIsSearchedOnceAndNotDozensOfTimes() {
    Bytes text = Bytes.utf8("a".repeat(16 << 20) + "b");
    Glob usual = new Glob(Bytes.utf8("*ab"));
    Glob slow = new Glob(Bytes.utf8("*" + "a".repeat(60) + "c"));

    assertEquals(true, usual.matches(text));
    assertEquals(false, slow.matches(text));

    assertThrows(CommandError.class, slow::check);
    assertTrue(slow.compared() < 10L * text.size(), "compared " + slow.compared());
  }
}

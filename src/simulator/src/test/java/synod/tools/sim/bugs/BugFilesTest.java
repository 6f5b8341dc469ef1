package synod.tools.sim.bugs;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import synod.base.Invariant;

/** Tells at once when a change leaves a planted bug behind. It compiles and simulates nothing. */
class BugFilesTest {
  /** The invariants of the simulators, those of {@code StorageRun}, and assertions. */
  private static final String VIOLATIONS =
      "[IWL]\\d+|wire|keeps|opens|ends|locks|Violation|" + TestRun.ASSERTION;

  private final List<Bug> bugs = Bug.all();

  @Test
  void eachPatchFitsTheSources() {
    assertFalse(bugs.isEmpty());
    for (Bug bug : bugs) {
      assertFalse(assertDoesNotThrow(bug::patchedSources, bug::name).isEmpty(), bug::name);
    }
  }

  @Test
  void eachBugNamesACheckThatExists() {
    for (Bug bug : bugs) {
      assertDoesNotThrow(() -> Check.run(bug.check().toString()), bug::name);
    }
  }

  @Test
  void eachBugNamesViolationsAndNoException() {
    for (Bug bug : bugs) {
      assertFalse(bug.caughtBy().isEmpty(), bug::name);
      bug.caughtBy().forEach(name -> assertTrue(name.matches(VIOLATIONS), bug + ": " + name));
    }
  }

  @Test
  void anExceptionInATestIsNoFailedAssertion() {
    var accident = new NullPointerException();
    Error violation = assertThrows(Error.class, () -> Invariant.check(false, "I36: too much"));

    assertEquals(TestRun.ASSERTION, TestRun.nameOf(new AssertionError("expected 1")));
    assertEquals("I36", TestRun.nameOf(violation));
    assertEquals("NullPointerException", TestRun.nameOf(accident));
    assertEquals("NullPointerException", TestRun.nameOf(new AssertionError("seed 1", accident)));
  }

  @Test
  void aFileCannotPinASeed() {
    List<String> lines = List.of("A title.", "", "caught-by: I4", "seed: 37");

    assertThrows(IllegalArgumentException.class, () -> Bug.parse("pinned", lines));
  }
}

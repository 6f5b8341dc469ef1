package synod.tools.sim.bugs;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import synod.base.Invariant;

/**
 * Runs a test method with JUnit, such as {@code synod.server.GatesTest#name}. It ignores the seed.
 *
 * <p>A failure has the name {@link #ASSERTION}, or that of a violated invariant. Any other
 * exception has the name of its class, which catches no bug: a patch that merely breaks the test
 * shows nothing about its assertions.
 */
final class TestRun implements LongFunction<List<String>> {
  static final String ASSERTION = "assertion";

  private final Class<?> type;
  private final Method test;

  TestRun(String name) throws ReflectiveOperationException {
    String[] parts = name.split("#", 2);
    this.type = Class.forName(parts[0], false, TestRun.class.getClassLoader());
    this.test =
        ReflectionSupport.streamMethods(
                type, method -> method.getName().equals(parts[1]), HierarchyTraversalMode.TOP_DOWN)
            .findAny()
            .orElseThrow(() -> new NoSuchMethodException(name));
  }

  @Override
  public List<String> apply(long seed) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    var request = LauncherDiscoveryRequestBuilder.request().selectors(selectMethod(type, test));
    LauncherFactory.create().execute(request.build(), listener);
    TestExecutionSummary summary = listener.getSummary();
    if (!summary.getFailures().isEmpty()) {
      Throwable thrown = summary.getFailures().get(0).getException();
      return List.of(nameOf(thrown), String.valueOf(thrown));
    }
    return summary.getTestsSucceededCount() > 0 ? List.of() : List.of("skipped", test.getName());
  }

  /** The root cause decides, since {@code assertThrows} and others wrap what they do not expect. */
  static String nameOf(Throwable thrown) {
    if (thrown instanceof Invariant.Violation violation && !violation.label().isEmpty()) {
      return violation.label();
    }
    if (thrown.getCause() != null) {
      return nameOf(thrown.getCause());
    }
    return thrown instanceof AssertionError ? ASSERTION : thrown.getClass().getSimpleName();
  }
}

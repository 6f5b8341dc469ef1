package synod.process.platforms;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintWriter;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the quick tests of packages, or single methods, on a JVM that Maven cannot start. */
public final class QuickTests {
  private QuickTests() {}

  /** Each argument is a package, or {@code CLASS#METHOD}. Each must select a test. */
  public static void main(String[] names) {
    boolean havePassed = true;
    PrintWriter out = new PrintWriter(System.out, true, UTF_8);
    for (String name : names) {
      SummaryGeneratingListener listener = new SummaryGeneratingListener();
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(
                      name.contains("#")
                          ? DiscoverySelectors.selectMethod(name)
                          : DiscoverySelectors.selectPackage(name))
                  .filters(
                      ClassNameFilter.includeClassNamePatterns(".*Test"),
                      TagFilter.excludeTags("slow | full | model | soak | variant"))
                  .build(),
              listener);
      var summary = listener.getSummary();
      summary.printFailuresTo(out);
      out.printf(
          "%s on %s, %s: %d of %d tests pass%n",
          name,
          System.getProperty("os.name"),
          System.getProperty("os.arch"),
          summary.getTestsSucceededCount(),
          summary.getTestsFoundCount());
      havePassed &= summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0;
    }
    System.exit(havePassed ? 0 : 1);
  }
}

package synod.benchmarks;

import java.nio.file.Path;
import java.util.List;

/** A measurement that prints its results as Markdown tables. */
@FunctionalInterface
public interface Benchmark {
  void run(Workspace workspace, Options options) throws Exception;

  /** Runs this as a program, and exits: 1 after a failure, 2 after a wrong argument. */
  default void runAndExit(List<String> arguments) {
    int status = 1;
    try {
      Options options = Options.parse(arguments);
      Path home = Path.of(System.getProperty("synod.home", "."));
      Workspace workspace = new Workspace(home, options.baseline());
      // The hook also runs at Ctrl-C.
      Runtime.getRuntime().addShutdownHook(new Thread(workspace::close));
      run(workspace, options);
      workspace.deleteAtClose();
      status = 0;
    } catch (Options.Invalid e) {
      System.err.println(e.getMessage());
      status = 2;
    } catch (Throwable e) {
      System.err.println("The benchmark failed:");
      e.printStackTrace(System.err);
    }
    // Client libraries leave threads behind.
    System.exit(status);
  }
}

package synod.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A running program of {@code src/compatibility/queues}, with workers and a producer. It reports on
 * its output, so the count of its jobs does not depend on the store. It ends with its input.
 *
 * <pre>
 * input         effect
 * pause         a worker that gets a job waits in it
 * resume        the workers go on, and print "ran NUMBER" for each run of a job
 * add FROM TO   adds the jobs FROM to TO - 1, and then prints "added TO"
 * </pre>
 *
 * <p>If a worker is a process of its own and ends, the program says so, and the test fails.
 */
final class JobProgram implements AutoCloseable {
  private static final String RAN = "ran ";
  private static final String WORKER_ENDED = "a worker has ended";
  private static final int LAST_LINES = 60;

  /** A {@code batch} is the number of jobs that the program adds at once. */
  record Library(String name, String file, int workers, int batch) {
    String interpreter() {
      return file.endsWith(".py") ? Programs.PYTHON : file.endsWith(".rb") ? "ruby" : "node";
    }
  }

  private final Library library;
  private final Path output;
  private final Process process;
  private int added;

  /** The library decides whether the ports are sentinels or one server. */
  JobProgram(Library library, Path directory, List<Integer> ports) throws IOException {
    Path file = Programs.withNodePackages("queues").resolve(library.file());
    this.library = library;
    this.output = directory.resolve(library.name() + ".log");
    List<String> command =
        new ArrayList<>(List.of(library.interpreter(), file.toString(), library.name()));
    command.add(Integer.toString(library.workers()));
    ports.forEach(port -> command.add(port.toString()));
    this.process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
  }

  Library library() {
    return library;
  }

  void pause() {
    tell("pause");
  }

  void resume() {
    tell("resume");
  }

  /** Returns at once. */
  void addBatch() {
    tell("add " + added + " " + (added + library.batch()));
    added += library.batch();
  }

  void awaitAdded() {
    await("adds its jobs", () -> lines().contains("added " + added));
  }

  /** Returns as soon as the workers are past the jobs in which they have paused. */
  void awaitBusy() {
    int behindThem = library.batch() - library.workers();
    Await.closely(
        library.name() + " is busy", whileAlive(() -> open().size() < behindThem), this::evidence);
  }

  /** Returns when one more job has run, or none is left. */
  void awaitProgress() {
    int before = Math.max(1, open().size());
    await("runs the rest of its jobs", () -> open().size() < before);
  }

  /** Waits for as long as the workers make progress. */
  void awaitEachJob() {
    while (!open().isEmpty()) {
      awaitProgress();
    }
  }

  /** The jobs that have not run yet. */
  List<Integer> open() {
    int[] runs = runs();
    return IntStream.range(0, added).filter(job -> runs[job] == 0).boxed().toList();
  }

  /** How many runs in this batch were not the first of their job. The first batch is 0. */
  int repeats(int batch) {
    return Arrays.stream(runs(), batch * library.batch(), (batch + 1) * library.batch())
        .map(runs -> Math.max(0, runs - 1))
        .sum();
  }

  private int[] runs() {
    int[] runs = new int[added];
    lines().stream()
        .filter(line -> line.startsWith(RAN))
        .forEach(line -> runs[Integer.parseInt(line.substring(RAN.length()))]++);
    return runs;
  }

  private void tell(String line) {
    try {
      process.getOutputStream().write((line + "\n").getBytes(ISO_8859_1));
      process.getOutputStream().flush();
    } catch (IOException e) {
      throw new UncheckedIOException(evidence(), e);
    }
  }

  private void await(String what, BooleanSupplier condition) {
    Await.until(library.name() + " " + what, whileAlive(condition), this::evidence);
  }

  private BooleanSupplier whileAlive(BooleanSupplier condition) {
    return () -> {
      assertTrue(process.isAlive(), this::evidence);
      assertFalse(lines().contains(WORKER_ENDED), this::evidence);
      return condition.getAsBoolean();
    };
  }

  String evidence() {
    List<Integer> open = open();
    List<String> said = lines().stream().filter(line -> !line.startsWith(RAN)).toList();
    return String.join(
        "\n",
        library.name() + " has not run " + open.size() + " of " + added + " jobs",
        "the first of them: " + open.stream().limit(library.workers()).toList(),
        String.join("\n", said.subList(Math.max(0, said.size() - LAST_LINES), said.size())));
  }

  /** Without a last line that is still being written. */
  private List<String> lines() {
    try {
      String text = Files.readString(output, ISO_8859_1);
      return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}

package synod.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A running program of {@code src/libraries/queues}, with workers and a producer. It reports on its
 * output, so the count of its jobs does not depend on the store. It ends with its input.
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

  /** The lines of the output that report no run. */
  private final List<String> said = new ArrayList<>();

  private final BitSet ran = new BitSet();

  /** The number of the job, for each run that was not its first. */
  private final List<Integer> repeated = new ArrayList<>();

  private long bytesRead;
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
    await("adds its jobs", () -> said.contains("added " + added));
  }

  /** Returns as soon as the workers are past the jobs in which they have paused. */
  void awaitBusy() {
    int behindThem = library.batch() - library.workers();
    Await.closely(
        library.name() + " is busy", whileAlive(() -> open() < behindThem), this::evidence);
  }

  /** Returns when one more job has run, or none is left. */
  void awaitProgress() {
    int before = Math.max(1, open());
    await("runs the rest of its jobs", () -> open() < before);
  }

  /** Waits for as long as the workers make progress. */
  void awaitEachJob() {
    while (open() > 0) {
      awaitProgress();
    }
  }

  /** How many jobs have not run yet. */
  private int open() {
    readNewLines();
    return added - ran.cardinality();
  }

  /** How many runs in this batch were not the first of their job. The first batch is 0. */
  int repeats(int batch) {
    readNewLines();
    return (int) repeated.stream().filter(job -> job / library.batch() == batch).count();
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
      readNewLines();
      assertFalse(said.contains(WORKER_ENDED), this::evidence);
      return condition.getAsBoolean();
    };
  }

  String evidence() {
    readNewLines();
    List<Integer> open = IntStream.range(0, added).filter(job -> !ran.get(job)).boxed().toList();
    return String.join(
        "\n",
        library.name() + " has not run " + open.size() + " of " + added + " jobs",
        "the first of them: " + open.stream().limit(library.workers()).toList(),
        String.join("\n", said.subList(Math.max(0, said.size() - LAST_LINES), said.size())));
  }

  /** Leaves a last line that is still being written for the next call. */
  private void readNewLines() {
    try (InputStream in = Files.newInputStream(output)) {
      in.skipNBytes(bytesRead);
      String text = new String(in.readAllBytes(), ISO_8859_1);
      int end = text.lastIndexOf('\n') + 1;
      bytesRead += end;
      text.substring(0, end).lines().forEach(this::record);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void record(String line) {
    if (!line.startsWith(RAN)) {
      said.add(line);
      return;
    }
    int job = Objects.checkIndex(Integer.parseInt(line.substring(RAN.length())), added);
    if (ran.get(job)) {
      repeated.add(job);
    }
    ran.set(job);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}

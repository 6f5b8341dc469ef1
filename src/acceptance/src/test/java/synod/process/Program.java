package synod.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import synod.system.ProcessTable;

/**
 * A program of the tests as a process of its own.
 *
 * @param output the file with all that it has said
 */
public record Program(Process process, Path output) implements AutoCloseable {

  private static final int LAST_LINES = 20;

  /** Runs a class with the class path of the tests. */
  public static Program start(Class<?> main, Path output, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx128m",
                "-cp",
                ClassArchive.classPathWith(System.getProperty("java.class.path")),
                main.getName()));
    command.addAll(1, ClassArchive.options());
    command.addAll(List.of(arguments));
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      return new Program(process, output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public List<String> lines() {
    try {
      return Files.readAllLines(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public String lastLines() {
    List<String> lines = lines();
    return output.getFileName()
        + ":\n  "
        + String.join("\n  ", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
  }

  /** SIGSTOP: it keeps its ports and connections and says nothing. */
  public void pause() {
    pause(process);
  }

  /**
   * Returns once the process has stopped. {@code kill} only wakes one of its threads, and the
   * others go on until that thread gets a processor.
   */
  static void pause(Process process) {
    signal("STOP", process);
    Await.closely("it stops", () -> ProcessTable.isPaused(process.toHandle()), process::toString);
  }

  public void resume() {
    signal("CONT", process);
  }

  static void signal(String name, Process process) {
    signal(name, process.toHandle());
  }

  static void signal(String name, ProcessHandle process) {
    try {
      // The shell's own: the program of that name is not everywhere.
      Process kill =
          new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).inheritIO().start();
      if (kill.waitFor() != 0) {
        throw new AssertionError("kill -" + name + " " + process.pid() + " failed");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}

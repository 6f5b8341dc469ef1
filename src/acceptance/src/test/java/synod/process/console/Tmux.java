package synod.process.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import synod.fixtures.Tools;
import synod.process.Await;

/** A real terminal of 120 x 40 characters, with a tmux server of its own. */
public record Tmux(Path socket) implements AutoCloseable {
  public static Tmux open(Path socket, String shellCommand) {
    Tools.need("tmux", "tmux");
    Tmux terminal = new Tmux(socket);
    terminal.run("-f", "/dev/null", "new-session", "-d", "-x", "120", "-y", "40", shellCommand);
    return terminal;
  }

  /** Each is a key, or a text of several. */
  public void keys(String... keys) {
    List<String> arguments = new ArrayList<>(List.of("send-keys"));
    arguments.addAll(List.of(keys));
    run(arguments.toArray(String[]::new));
  }

  public void await(String what, String pattern) {
    Pattern wanted = Pattern.compile(pattern);
    Await.until(what, () -> wanted.matcher(screen().stripTrailing()).find(), this::screen);
  }

  public String screen() {
    return run("capture-pane", "-p");
  }

  /** The screen, and the lines that have scrolled off it. */
  public String history() {
    return run("capture-pane", "-p", "-S", "-").stripTrailing();
  }

  @Override
  public void close() {
    if (Files.exists(socket)) {
      run("kill-server");
    }
  }

  String run(String... arguments) {
    List<String> command = new ArrayList<>(List.of("tmux", "-S", socket.toString()));
    command.addAll(List.of(arguments));
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      assertEquals(0, process.waitFor(), () -> command + ": " + output);
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}

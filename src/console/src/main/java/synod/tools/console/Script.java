package synod.tools.console;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import synod.system.TextLines;
import synod.tools.console.shell.Screen;

/** Runs the lines of the standard input or of {@code exec}. */
final class Script {
  private final Commands commands;
  private final Screen screen;
  private final boolean stopsOnError;
  private boolean succeeded = true;

  /** Runs a line, and returns whether it succeeded. */
  interface Runner {
    boolean run(String line) throws IOException;
  }

  Script(Commands commands, Screen screen, boolean stopsOnError) {
    this.commands = commands;
    this.screen = screen;
    this.stopsOnError = stopsOnError;
    commands.beginScript();
  }

  /** Runs the lines up to {@code exit}. Returns false if one of them fails. */
  boolean run(InputStream in) throws IOException {
    TextLines text = new TextLines(in);
    long done = 0;
    try {
      for (Optional<String> line = text.next();
          line.isPresent() && runSome(List.of(line.get()), commands::run);
          line = text.next()) {
        done++;
      }
    } catch (TextLines.NotText e) {
      String rest = done == 0 ? "No line has run" : "No line after line " + done + " has run";
      fail(e.getMessage() + ", and write a byte as \\xHH. " + rest);
    }
    return finish();
  }

  /** Like {@link #run(InputStream)}. */
  boolean run(List<String> lines, Runner runner) throws IOException {
    runSome(lines, runner);
    return finish();
  }

  /** Returns whether the script continues. */
  private boolean runSome(List<String> lines, Runner runner) throws IOException {
    for (String line : lines) {
      succeeded &= runner.run(line);
      if (commands.ended() || (stopsOnError && !succeeded)) {
        return false;
      }
    }
    return true;
  }

  private boolean finish() {
    if (commands.store().isInTransaction()) {
      fail("the script ends before 'exec', so no command of its transaction was done");
    }
    commands.store().disconnect();
    return succeeded;
  }

  private void fail(String reason) {
    screen.printError(reason);
    succeeded = false;
  }
}

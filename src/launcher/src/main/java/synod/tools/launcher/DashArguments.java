package synod.tools.launcher;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import synod.system.PrivateFiles;
import synod.tools.console.shell.Options.WrongUse;
import synod.tools.console.shell.RawText;
import synod.tools.console.shell.TemporaryFile;

/**
 * Gives a program a temporary file in place of each argument {@code -}. The file has the standard
 * input, or goes to the standard output when the program has ended. The messages of such a program
 * go to the standard error.
 */
final class DashArguments {
  /** The value of these options is no file. */
  private static final List<String> OF_TEXT = List.of("--key", "--prefix", "--command");

  private static final List<String> OF_OUTPUT = List.of("--to", "--svg");

  /** Runs with these arguments, and returns the exit code. */
  interface Program {
    int run(List<String> arguments) throws Refused, IOException, WrongUse;
  }

  private DashArguments() {}

  /** Arguments before {@code from} stay as they are. */
  static int run(List<String> arguments, int from, Program program)
      throws Refused, IOException, WrongUse {
    for (int at = from; at < arguments.size(); at++) {
      String option = at > 0 ? arguments.get(at - 1) : "";
      if (arguments.get(at).equals(RawText.STANDARD_STREAM) && !OF_TEXT.contains(option)) {
        return OF_OUTPUT.contains(option)
            ? withOutput(arguments, at, program)
            : withInput(arguments, at, program);
      }
    }
    return program.run(arguments);
  }

  private static int withInput(List<String> arguments, int at, Program program)
      throws Refused, IOException, WrongUse {
    try (TemporaryFile file = new TemporaryFile("standard-input")) {
      try (OutputStream out = Channels.newOutputStream(PrivateFiles.create(file.path()))) {
        System.in.transferTo(out);
      }
      return run(with(file, arguments, at), at + 1, program);
    }
  }

  private static int withOutput(List<String> arguments, int at, Program program)
      throws Refused, IOException, WrongUse {
    PrintStream out = System.out;
    System.setOut(System.err);
    try (TemporaryFile file = new TemporaryFile("standard-output")) {
      int exitCode = run(with(file, arguments, at), at + 1, program);
      if (Files.exists(file.path())) {
        file.copyTo(out);
      }
      return exitCode;
    } finally {
      System.setOut(out);
    }
  }

  private static List<String> with(TemporaryFile file, List<String> arguments, int at) {
    List<String> changed = new ArrayList<>(arguments);
    changed.set(at, file.path().toString());
    return changed;
  }
}

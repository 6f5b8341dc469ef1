package synod.tools.console;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.NonBlockingReader;
import synod.base.UserText;
import synod.client.Endpoint;
import synod.system.PrivateFiles;
import synod.tools.console.remote.ClusterClient;

/** Reads commands from the terminal, with history and completion. */
final class Prompt {
  private static final int POLL_MS = 100;
  private static final int USUAL_WIDTH = 80;

  /** The exit code of shells after Ctrl-C. */
  private static final int INTERRUPTED = 130;

  /** The commands that log in or set a password. */
  private static final Pattern PASSWORD =
      Pattern.compile(
          "(?is)auth .*|hello .*auth .*|migrate .* auth2? .*|(.* )?acl .* [<>].*"
              + "|acl setuser .*|user (add|passwd) .*"
              + "|(config set|synod configure) .*(pass|auth|rescue).*|(redis|valkey)-cli .*(-a|--pass) .*");

  /** Kept, since the level of a logger without references is forgotten. */
  private static final Logger JLINE = Logger.getLogger("org.jline");

  private Prompt() {}

  /**
   * JLine prints a stack trace if the system does not know TERM, or lacks infocmp, as Alpine does.
   * It works all the same.
   */
  private static Terminal systemTerminal() throws IOException {
    JLINE.setLevel(Level.SEVERE);
    return TerminalBuilder.builder().system(true).dumb(true).build();
  }

  static int width() {
    try (Terminal terminal = systemTerminal()) {
      int columns = terminal.getSize().getColumns();
      return columns > 0 ? columns : USUAL_WIDTH;
    } catch (IOException unknown) {
      return USUAL_WIDTH;
    }
  }

  /** Runs commands until {@code exit} or the end of the input. */
  static int run(Commands commands, Path directory) throws IOException {
    try (Terminal terminal = systemTerminal()) {
      commands.useTerminal(terminal);
      commands.waitWith(done -> awaitKey(terminal, done));
      LineReader reader = createReader(terminal, commands);
      keepHistory(reader, directory);
      terminal.writer().println("Synod. 'help' lists the commands, 'demo' shows what it does.");
      readCommands(reader, commands);
      return 0;
    }
  }

  /** Typed commands hold keys and values, and JLine would create the file by the umask. */
  static void keepHistory(LineReader reader, Path directory) {
    try {
      Path file = PrivateFiles.createDirectories(directory).resolve("history");
      PrivateFiles.prepare(file);
      reader.setVariable(LineReader.HISTORY_FILE, file);
    } catch (IOException notWritable) {
      // The history then lasts only for this session.
    }
  }

  /** Runs one command on the terminal, and returns whether it succeeded. */
  static boolean runOne(Commands commands, BooleanSupplier command) throws IOException {
    try (Terminal terminal = systemTerminal()) {
      commands.useTerminal(terminal);
      return interruptible(terminal, command);
    }
  }

  /**
   * Runs a command. Ctrl-C interrupts it, so that it can tidy up, and a second one ends the
   * console.
   */
  private static boolean interruptible(Terminal terminal, BooleanSupplier command) {
    Thread runs = Thread.currentThread();
    AtomicBoolean interrupted = new AtomicBoolean();
    Terminal.SignalHandler savedHandler =
        terminal.handle(
            Terminal.Signal.INT,
            signal -> {
              if (interrupted.getAndSet(true)) {
                Runtime.getRuntime().halt(INTERRUPTED);
              }
              runs.interrupt();
            });
    try {
      return command.getAsBoolean();
    } finally {
      terminal.handle(Terminal.Signal.INT, savedHandler);
      // An interrupt that came too late would end the next command.
      Thread.interrupted();
    }
  }

  /** Loads the classes of a session, for the class-data archive that makes later starts fast. */
  static int train(Commands commands) throws IOException {
    ByteArrayInputStream keys =
        new ByteArrayInputStream("st\t\nexit\n".getBytes(StandardCharsets.UTF_8));
    try (Terminal terminal =
        TerminalBuilder.builder()
            .system(false)
            .type("xterm")
            .streams(keys, new ByteArrayOutputStream())
            .build()) {
      readCommands(createReader(terminal, commands), commands);
      return 0;
    }
  }

  private static LineReader createReader(Terminal terminal, Commands commands) {
    DefaultParser parser = new DefaultParser();
    parser.setEscapeChars(null);
    parser.setEofOnUnclosedQuote(false);
    return LineReaderBuilder.builder()
        .terminal(terminal)
        .parser(parser)
        .history(new HistoryWithoutPasswords())
        .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
        .option(LineReader.Option.CASE_INSENSITIVE, true)
        .completer((reader, line, candidates) ->
            commands
                .completions(line.words().subList(0, line.wordIndex()))
                .forEach(argument -> candidates.add(new Candidate(argument))))
        .build();
  }

  /** The history is a file, so it keeps no line with a password. */
  static final class HistoryWithoutPasswords extends DefaultHistory {
    @Override
    public void add(Instant time, String line) {
      if (line.lines().noneMatch(Prompt::hasPassword)) {
        super.add(time, line);
      }
    }
  }

  static boolean hasPassword(String line) {
    return !Endpoint.hidePasswords(line).equals(line)
        || PASSWORD.matcher(String.join(" ", Dispatcher.commandOf(line).all())).matches();
  }

  static String prompt(Commands commands) {
    ClusterClient client = commands.client();
    String replica = client.selected().map(one -> "[" + one.id() + "]").orElse("");
    String database = client.database() == 0 ? "" : " db" + client.database();
    return "synod" + replica + database + (commands.store().isInTransaction() ? "(TX)> " : "> ");
  }

  private static void readCommands(LineReader reader, Commands commands) {
    while (!commands.ended()) {
      try {
        String typed = reader.readLine(prompt(commands));
        interruptible(
            reader.getTerminal(), () -> commands.isText(typed) && runPasted(commands, typed));
      } catch (UserInterruptException e) {
        // Ctrl-C discards the line.
      } catch (EndOfFileException e) {
        return;
      }
    }
  }

  /**
   * A terminal delivers pasted lines as one text. Each is a command, and the first that fails ends
   * them. A line end within quotes belongs to its argument, as in a Lua script.
   */
  static boolean runPasted(Commands commands, String text) {
    List<String> pending = new ArrayList<>();
    for (String line : text.lines().toList()) {
      pending.add(line);
      String command = String.join("\n", pending);
      if (commands.canSplit(command)) {
        pending.clear();
        if (commands.ended() || Thread.interrupted() || !commands.run(command)) {
          return false;
        }
      }
    }
    return commands.run(String.join("\n", pending));
  }

  /** Asks for a letter and Enter. Everything but {@code y} means no. */
  static boolean ask(Terminal terminal, String question) {
    terminal.writer().print(UserText.inLine(question) + "? [y/N] ");
    terminal.flush();
    StringBuilder answer = new StringBuilder();
    try {
      // A read without a timeout would not end at Ctrl-C.
      int next = terminal.reader().read(POLL_MS);
      while (next != '\n' && next != '\r' && next != NonBlockingReader.EOF) {
        if (Thread.currentThread().isInterrupted()) {
          throw new InterruptedIOException();
        } else if (next != NonBlockingReader.READ_EXPIRED) {
          answer.append((char) next);
        }
        next = terminal.reader().read(POLL_MS);
      }
    } catch (IOException ctrlCOrClosed) {
      terminal.writer().println();
      terminal.flush();
      return false;
    }
    return answer.toString().strip().toLowerCase(Locale.ROOT).matches("y|yes");
  }

  /** Whether Enter was pressed. It takes the line, and does not wait for one. */
  static boolean hasEnter(Terminal terminal) {
    try {
      int key = terminal.reader().read(1);
      while (key >= 0 && key != '\n' && key != '\r') {
        key = terminal.reader().read(1);
      }
      return key >= 0;
    } catch (InterruptedIOException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (IOException closed) {
      return false;
    }
  }

  /** Waits until a command is done, or until Enter or Ctrl-C ends it. */
  private static void awaitKey(Terminal terminal, CountDownLatch done) {
    AtomicBoolean interrupted = new AtomicBoolean();
    Terminal.SignalHandler savedHandler =
        terminal.handle(Terminal.Signal.INT, signal -> interrupted.set(true));
    try {
      int key = NonBlockingReader.READ_EXPIRED;
      while (!interrupted.get() && key == NonBlockingReader.READ_EXPIRED && done.getCount() > 0) {
        key = terminal.reader().read(POLL_MS);
      }
    } catch (IOException e) {
      // The terminal is closed, which ends the command too.
    } finally {
      terminal.handle(Terminal.Signal.INT, savedHandler);
    }
  }
}

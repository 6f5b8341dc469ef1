package synod.tools.console;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import synod.base.TextInput;
import synod.tools.console.shell.Await;
import synod.tools.console.shell.ConsoleCommand;

/**
 * The lines of a script on the standard input. It checks the encoding of all lines that are there
 * before it returns the first, so a file runs either whole or not at all. It cannot wait for the
 * end of the input: a program on a pipe may want an answer before it sends more.
 */
final class ScriptInput {
  /** So many characters are read ahead at most. */
  private static final int MAX_AHEAD = 32 << 20;

  /** After so many characters, the writer of a pipe probably waits for room and has more. */
  private static final int PIPE_FULL = 4096;

  private static final int PAUSE_MS = 200;

  private final BufferedReader text;
  private long returned;

  ScriptInput(InputStream in) throws IOException {
    PushbackInputStream bytes = new PushbackInputStream(in, TextInput.START_BYTES);
    byte[] start = bytes.readNBytes(TextInput.START_BYTES);
    bytes.unread(start);
    this.text = new BufferedReader(new InputStreamReader(bytes, TextInput.decoder(start)));
  }

  /** Waits for the next lines; none at the end of the input. */
  List<String> next() throws IOException, ConsoleCommand.Failed {
    List<String> lines = new ArrayList<>();
    long size = 0;
    for (String line = text.readLine(); line != null; line = text.readLine()) {
      lines.add(checked(line, returned + lines.size() + 1));
      size += line.length() + 1;
      if (size >= MAX_AHEAD || !hasMore(size >= PIPE_FULL ? PAUSE_MS : 0)) {
        break;
      }
    }
    returned += lines.size();
    return lines;
  }

  private boolean hasMore(int withinMs) throws IOException {
    return new Await(Duration.ofMillis(withinMs), 1).until(text::ready);
  }

  private String checked(String line, long number) throws ConsoleCommand.Failed {
    try {
      return TextInput.checked(line, number);
    } catch (TextInput.NotText e) {
      throw new ConsoleCommand.Failed(
          e.getMessage()
              + ", and write a byte as \\xHH. "
              + (returned == 0
                  ? "No line has run"
                  : "No line after line " + returned + " has run"));
    }
  }
}

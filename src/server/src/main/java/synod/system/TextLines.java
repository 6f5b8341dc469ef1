package synod.system;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the lines of a text in UTF-8, or in UTF-16 with a byte order mark, as PowerShell writes it.
 * It never guesses an encoding, and never replaces a character.
 */
public final class TextLines {
  private final BufferedReader text;

  /** Reports bytes that are not such a text. The message has no content, which may be secret. */
  public static final class NotText extends IOException {
    private static final long serialVersionUID = 1;

    private NotText() {
      super("the text is not in UTF-8, nor in UTF-16 with a byte order mark: save it as UTF-8");
    }
  }

  /** Waits for the first two bytes. The caller closes the stream. */
  public TextLines(InputStream in) throws IOException {
    InputStream bytes = new BufferedInputStream(in);
    bytes.mark(2);
    int start = bytes.read() << 8 | bytes.read();
    bytes.reset();
    Charset charset = start == 0xfeff || start == 0xfffe ? UTF_16 : UTF_8;
    this.text = new BufferedReader(new InputStreamReader(bytes, charset.newDecoder()));
  }

  /** All lines of a small file. */
  public static List<String> of(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      TextLines text = new TextLines(in);
      List<String> lines = new ArrayList<>();
      for (Optional<String> line = text.next(); line.isPresent(); line = text.next()) {
        lines.add(line.get());
      }
      return lines;
    }
  }

  /**
   * Waits for a line; empty at the end. The line has no byte order mark: files that were joined
   * have one at the start of each part.
   *
   * @throws NotText for this line, or for a later one that has arrived with it
   */
  public Optional<String> next() throws IOException {
    try {
      Optional<String> line = Optional.ofNullable(text.readLine());
      if (line.isPresent() && line.get().indexOf('\0') >= 0) {
        throw new NotText(); // UTF-16 without a mark can be valid UTF-8
      }
      return line.map(read -> read.startsWith("\ufeff") ? read.substring(1) : read);
    } catch (CharacterCodingException e) {
      throw new NotText();
    }
  }
}

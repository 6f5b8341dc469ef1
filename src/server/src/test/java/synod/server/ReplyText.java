package synod.server;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads replies as text: bulk strings as they are, lines with their type, aggregates in brackets.
 */
public record ReplyText(InputStream in) {
  public String next() throws IOException {
    String line = line();
    int count = line.length() > 1 && "$=*%>~".indexOf(line.charAt(0)) >= 0 ? count(line) : 0;
    return switch (line.charAt(0)) {
      case '$' -> count < 0 ? "nil" : bulk(count);
      case '=' -> "verbatim " + bulk(count);
      case '*' -> count < 0 ? "nil array" : many(count).toString();
      case '~' -> "set" + many(count);
      case '>' -> "push" + many(count);
      case '%' -> "map" + many(2 * count);
      case '_' -> "nil";
      default -> line;
    };
  }

  private static int count(String line) {
    return Integer.parseInt(line.substring(1));
  }

  private List<String> many(int count) throws IOException {
    List<String> items = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      items.add(next());
    }
    return items;
  }

  private String bulk(int length) throws IOException {
    byte[] bytes = in.readNBytes(length);
    line();
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int read = in.read(); read != '\n'; read = in.read()) {
      if (read < 0) {
        throw new IOException("closed after '" + line + "'");
      }
      if (read != '\r') {
        line.append((char) read);
      }
    }
    return line.toString();
  }
}

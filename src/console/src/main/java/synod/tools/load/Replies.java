package synod.tools.load;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import synod.client.ErrorCode;
import synod.client.resp.RespReader;

/** Classifies replies, and skips their values. */
final class Replies {
  private static final int MIN_BUFFER = 512;
  private static final int MAX_BUFFER = 16 << 10;
  private static final int MAX_ERROR_LENGTH = 200;
  private static final int MAX_LINE_BYTES = 64 << 10;

  private final RespReader reader;
  private String error = "";

  /** The outcome of a request. */
  enum Outcome {
    DONE,
    /** The command had no effect and will have none. */
    REFUSED,
    /** The command may have had an effect, or may have one later. */
    UNKNOWN
  }

  /** {@code valueBytes}: the expected size of a value. Longer ones are read in pieces. */
  Replies(InputStream in, int valueBytes) {
    int buffer = Math.min(MAX_BUFFER, valueBytes + MIN_BUFFER);
    this.reader = new RespReader(new BufferedInputStream(in, buffer), MAX_LINE_BYTES);
  }

  /** The text of the last error reply. */
  String error() {
    return error;
  }

  /** Waits for the next reply. */
  Outcome read() throws IOException {
    RespReader.Header header = reader.header();
    switch (header.type()) {
      case '+', ':' -> {}
      case '$' -> {
        if (!header.isNil()) {
          reader.skipString(header.length());
        }
      }
      case '-' -> {
        String text = header.text();
        error = text.substring(0, Math.min(text.length(), MAX_ERROR_LENGTH));
        return ErrorCode.of(error) == ErrorCode.UNKNOWN ? Outcome.UNKNOWN : Outcome.REFUSED;
      }
      default -> throw header.unexpected();
    }
    return Outcome.DONE;
  }
}

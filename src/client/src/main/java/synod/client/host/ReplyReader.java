package synod.client.host;

import java.io.IOException;
import java.io.InputStream;
import synod.client.core.Replies;
import synod.client.core.Replies.Failure;
import synod.client.core.Replies.Push;
import synod.client.resp.RespReader;

/** Reads the bytes of a replica as the values of {@link Replies}. */
public final class ReplyReader {
  private static final int MAX_LENGTH = 512 << 20;
  private static final RespReader.Values<Object> VALUES =
      new RespReader.Values<>(
          bytes -> bytes, Failure::new, Long::valueOf, items -> items, Push::new, Replies.NIL);

  private final RespReader reader;

  public ReplyReader(InputStream in) {
    this.reader = new RespReader(in, MAX_LENGTH);
  }

  /** Reads one value, and no byte after it. */
  public Object read() throws IOException {
    return reader.read(VALUES);
  }
}

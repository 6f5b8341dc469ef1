package synod.client.resp;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * A buffered stream for one thread, which takes no lock for the bytes that it has already. A {@link
 * RespReader} makes eight calls for a short string, and their locks would take a third of its time.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized")
public final class ReadBuffer extends BufferedInputStream {
  public ReadBuffer(InputStream in, int size) {
    super(in, size);
  }

  @Override
  public int read() throws IOException {
    return pos < count ? buf[pos++] & 0xff : super.read();
  }

  @Override
  public int read(byte[] to, int offset, int length) throws IOException {
    if (length > count - pos) {
      return super.read(to, offset, length);
    }
    System.arraycopy(buf, pos, to, offset, length);
    pos += length;
    return length;
  }
}

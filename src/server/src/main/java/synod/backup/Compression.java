package synod.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.Inflater;
import synod.store.encoding.MalformedException;

/**
 * Compresses backups with zlib. It is part of the JDK, so a restore needs no native library that a
 * read-only or {@code noexec} file system could keep from loading. A snapshot becomes a gzip file
 * (RFC 1952). The body of a block becomes its length (4 bytes) and a zlib stream (RFC 1950).
 */
public final class Compression {
  /** A larger body stays as it is, since compressing would hold it in the heap twice. */
  static final int MAX_BODY_BYTES = 8 << 20;

  /** The processor also serves clients. */
  private static final int EFFORT = Deflater.BEST_SPEED;

  private static final int BUFFER_BYTES = 64 << 10;

  private Compression() {}

  /** Writes a gzip file. */
  public static final class Gzip extends GZIPOutputStream {
    public Gzip(OutputStream to) throws IOException {
      super(to, BUFFER_BYTES);
      def.setLevel(EFFORT);
    }

    /** Frees the memory of zlib, and writes nothing more. */
    public void end() {
      def.end();
    }
  }

  static byte[] compress(List<byte[]> body, int bytes) throws IOException {
    ByteArrayOutputStream result = new ByteArrayOutputStream();
    result.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(bytes).array());
    Deflater deflater = new Deflater(EFFORT);
    try (OutputStream out = new DeflaterOutputStream(result, deflater, BUFFER_BYTES)) {
      for (byte[] piece : body) {
        out.write(piece);
      }
    } finally {
      deflater.end();
    }
    return result.toByteArray();
  }

  /** The length of a body, from the first bytes of its compressed form. */
  static int plainBytes(byte[] compressed) {
    int bytes = compressed.length < Integer.BYTES ? 0 : ByteBuffer.wrap(compressed).getInt();
    return Math.max(0, Math.min(bytes, MAX_BODY_BYTES));
  }

  static byte[] expand(byte[] compressed) {
    byte[] body = new byte[plainBytes(compressed)];
    if (body.length == 0) {
      throw new MalformedException("it has no slots");
    }
    Inflater inflater = new Inflater();
    try {
      inflater.setInput(compressed, Integer.BYTES, compressed.length - Integer.BYTES);
      if (inflater.inflate(body) != body.length || !inflater.finished()) {
        throw new MalformedException("its slots do not have the stated length");
      }
      return body;
    } catch (DataFormatException e) {
      throw new MalformedException("its slots cannot be decompressed: " + e.getMessage());
    } finally {
      inflater.end();
    }
  }
}

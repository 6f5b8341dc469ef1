package synod.storage.snapshots;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import synod.base.Bytes;
import synod.storage.files.FileKind;
import synod.store.encoding.MalformedException;

/** Reads the bytes of a snapshot piece by piece, and decompresses them if it is a gzip file. */
public final class SnapshotInput implements AutoCloseable {
  private static final int PIECE_BYTES = 128 << 10;
  private static final int MAGIC_BYTES = 2;

  private InputStream in;
  private boolean hasBegun;

  public SnapshotInput(Path file) throws IOException {
    this.in = Files.newInputStream(file);
  }

  /**
   * The next piece; empty at the end of the file.
   *
   * @throws MalformedException if a gzip file is damaged or cut
   */
  public Optional<Bytes> next() throws IOException {
    try {
      if (!hasBegun) {
        hasBegun = true;
        in = decompressed(in);
      }
      byte[] piece = in.readNBytes(PIECE_BYTES);
      return piece.length == 0 ? Optional.empty() : Optional.of(Bytes.of(piece));
    } catch (EOFException e) {
      throw new MalformedException("it ends too early");
    } catch (ZipException e) {
      throw new MalformedException("it cannot be decompressed: " + e.getMessage());
    }
  }

  private static InputStream decompressed(InputStream file) throws IOException {
    PushbackInputStream whole = new PushbackInputStream(file, MAGIC_BYTES);
    byte[] magic = whole.readNBytes(MAGIC_BYTES);
    whole.unread(magic);
    return FileKind.of(magic) == FileKind.GZIP ? new GZIPInputStream(whole, PIECE_BYTES) : whole;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}

package synod.storage.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import synod.base.StoreException;

/**
 * The name of a file that this process keeps open. After a move or a removal, writes to the file
 * still succeed, but the next process would not find them.
 *
 * @param key device and inode, which no other file gets while this one is open. Windows has none,
 *     and moves no directory with an open file
 */
public record OpenFile(Path path, @Nullable Object key) {

  /** Where the name leads now. */
  public enum Found {
    SAME,
    MISSING,
    ANOTHER
  }

  public static OpenFile at(Path path) {
    try {
      return new OpenFile(path, keyOf(path));
    } catch (IOException e) {
      throw DurableFiles.failure("open", path, e);
    }
  }

  private static @Nullable Object keyOf(Path path) throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
  }

  /** Takes one system call. */
  public Found find() {
    try {
      return Objects.equals(key, keyOf(path)) ? Found.SAME : Found.ANOTHER;
    } catch (NoSuchFileException e) {
      return Found.MISSING;
    } catch (IOException e) {
      throw DurableFiles.failure("find", path, e);
    }
  }

  /**
   * Returns if the name still leads to the open file.
   *
   * @throws StoreException if it does not
   */
  public void requireInPlace() {
    Found found = find();
    if (found != Found.SAME) {
      throw new StoreException(
          path
              + (found == Found.MISSING ? " was moved or deleted" : " was replaced")
              + " while the replica ran. All that it has acknowledged is in the files that it had"
              + " open: put that data directory back, or see 'Replace the directory' in"
              + " docs/operate/recovery.md#the-data-directory");
    }
  }
}

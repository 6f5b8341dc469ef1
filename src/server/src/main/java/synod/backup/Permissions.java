package synod.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import synod.system.FilePermissions;

/**
 * Makes the folders and files of a backup directory. They hold all data and the users, so only
 * their owner can read them. The exception is a directory that its group may write: replicas with
 * different users share one in that way, and that group gets access. Other users never do.
 */
public final class Permissions {

  /** With the set-group-ID bit, so that new files belong to the group of the folder. */
  private static final int SHARED_FOLDER = 02770;

  /** No replica changes the file of another, and to remove one it needs only the folder. */
  private static final int SHARED_FILE = 0640;

  private Permissions() {}

  static void createFolder(Path folder) throws IOException {
    boolean isShared = FilePermissions.isInSharedDirectory(folder);
    FilePermissions.createDirectory(folder, "rwx------");
    if (isShared) {
      FilePermissions.shareWithGroup(folder, SHARED_FOLDER);
    }
  }

  /** Makes a new file in the folder of a history, and opens it for writing. */
  public static FileChannel createFile(Path file) throws IOException {
    boolean isShared = FilePermissions.isInSharedDirectory(file);
    FileChannel channel = FilePermissions.createFile(file, isShared ? "rw-r-----" : "rw-------");
    try {
      if (isShared) {
        FilePermissions.shareWithGroup(file, SHARED_FILE);
      }
      return channel;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }
}

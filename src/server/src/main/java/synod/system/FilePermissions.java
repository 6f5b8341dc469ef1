package synod.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sets who may use a file. A mode is written as {@code ls} shows it, such as {@code rw-r-----}.
 *
 * <p>Windows has access control lists instead. There, a mode without rights for group and others
 * gives a list that has only the owner. Any other mode leaves the inherited list.
 */
public final class FilePermissions {
  private static final int GROUP_WRITES = 0020;
  private static final int ALL_READ = 0004;
  private static final int ALL_ENTER = 0001;
  private static final int ALL_RIGHTS = 0007;
  private static final int MODE = 07777;

  private FilePermissions() {}

  public static void createDirectory(Path directory, String mode) throws IOException {
    Files.createDirectory(directory, attributes(directory, mode));
    setAccessList(directory, mode);
  }

  /** Also creates missing parents. Leaves an existing directory as it is. */
  public static void createDirectories(Path directory, String mode) throws IOException {
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory, attributes(directory, mode));
      setAccessList(directory, mode);
    }
  }

  /** Opens a new file for writing. It has its mode before it has any content. */
  public static FileChannel createFile(Path file, String mode) throws IOException {
    return open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode);
  }

  /** The mode applies only if this call creates the file. */
  static FileChannel open(Path file, Set<StandardOpenOption> options, String mode)
      throws IOException {
    boolean needsAccessList = !isUnix(file) && Files.notExists(file);
    FileChannel channel = FileChannel.open(file, options, attributes(file, mode));
    try {
      if (needsAccessList) {
        setAccessList(file, mode);
      }
      return channel;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /** Sets the mode, whatever the umask is. */
  public static void set(Path path, String mode) throws IOException {
    if (!isUnix(path)) {
      setAccessList(path, mode);
    } else if (Files.getFileStore(path).supportsFileAttributeView("posix")) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }
  }

  private static FileAttribute<?>[] attributes(Path path, String mode) {
    return isUnix(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
        }
        : new FileAttribute<?>[0];
  }

  private static void setAccessList(Path path, String mode) throws IOException {
    if (mode.endsWith("------")
        && hasView(path, "acl")
        && Files.getFileStore(path).supportsFileAttributeView("acl")) {
      AclEntry.Builder owner =
          AclEntry.newBuilder()
              .setType(AclEntryType.ALLOW)
              .setPrincipal(Files.getOwner(path))
              .setPermissions(AclEntryPermission.values());
      if (Files.isDirectory(path)) {
        owner.setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
      }
      try {
        Files.setAttribute(path, "acl:acl", List.of(owner.build()));
      } catch (FileSystemException e) {
        // A network share can let a user write files, but not their lists. The inherited list
        // stays.
        return;
      }
    }
  }

  /** Whether any user may read this file, or enter this directory. False if that is unknown. */
  static boolean isOpenToAll(Path path) {
    try {
      int right = Files.isDirectory(path) ? ALL_ENTER : ALL_READ;
      return isUnix(path) && ((int) Files.getAttribute(path, "unix:mode") & right) != 0;
    } catch (IOException missing) {
      return false;
    }
  }

  /** Removes the rights of other users, and keeps all else. Returns whether they had any. */
  static boolean closeToOthers(Path path) {
    try {
      int mode = isUnix(path) ? (int) Files.getAttribute(path, "unix:mode") & MODE : 0;
      if ((mode & ALL_RIGHTS) == 0) {
        return false;
      }
      Files.setAttribute(path, "unix:mode", mode & ~ALL_RIGHTS);
    } catch (IOException fixedModes) {
      // A file below it may still belong to this user.
      return true;
    }
    return true;
  }

  /** Whether the group of the directory above this path may write there. */
  public static boolean isInSharedDirectory(Path path) throws IOException {
    return isUnix(path)
        && ((int) Files.getAttribute(path.resolveSibling("."), "unix:mode") & GROUP_WRITES) != 0;
  }

  /** Gives a path in a shared directory the group of that directory, and this numeric mode. */
  public static void shareWithGroup(Path path, int mode) throws IOException {
    Object group = Files.getAttribute(path.resolveSibling("."), "unix:gid");
    try {
      if (!Files.getAttribute(path, "unix:gid").equals(group)) {
        Files.setAttribute(path, "unix:gid", group);
      }
      Files.setAttribute(path, "unix:mode", mode);
    } catch (FileSystemException e) {
      // This user is not in that group, or the file system has fixed modes. A replica that cannot
      // read the result reports it.
      return;
    }
  }

  /** The numeric id of the owner; empty if the file is missing, or the system has no such ids. */
  public static Optional<Object> ownerId(Path path) {
    try {
      return Optional.of(Files.getAttribute(path, "unix:uid"));
    } catch (IOException | UnsupportedOperationException unknown) {
      return Optional.empty();
    }
  }

  static boolean isUnix(Path path) {
    return hasView(path, "unix");
  }

  private static boolean hasView(Path path, String name) {
    return path.getFileSystem().supportedFileAttributeViews().contains(name);
  }
}

package synod.storage.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import synod.system.FilePermissions;

/** Explains a denied access by the owner. Docker makes a missing directory of a mount as root. */
final class OtherOwner {
  /** On Linux it belongs to the user of this process. A container's host knows only that number. */
  static final Path THIS_PROCESS = Path.of("/proc/self");

  private OtherOwner() {}

  /** Empty unless the path, or the directory above it, belongs to another user than {@code own}. */
  static String advice(Path denied, Path own) {
    Optional<Path> present =
        Stream.iterate(denied.toAbsolutePath(), Objects::nonNull, Path::getParent)
            .filter(Files::exists)
            .findFirst();
    Optional<Object> owner = present.flatMap(FilePermissions::ownerId);
    Optional<Object> self = FilePermissions.ownerId(own);
    if (owner.isEmpty() || self.isEmpty() || owner.equals(self)) {
      return "";
    }
    return ". Synod runs as the user "
        + self.get()
        + ", and "
        + present.orElseThrow()
        + " belongs to the user "
        + owner.get()
        + ": give Synod its directory with chown, for a mount on the host";
  }
}

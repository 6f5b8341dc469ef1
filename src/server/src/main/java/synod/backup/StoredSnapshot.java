package synod.backup;

import java.nio.file.Path;

/** A snapshot in a backup directory. Its file is a backup like any other. */
public record StoredSnapshot(RestorePoint point, Path file) {}

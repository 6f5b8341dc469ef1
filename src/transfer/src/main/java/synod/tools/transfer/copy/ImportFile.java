package synod.tools.transfer.copy;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import synod.base.UserText;
import synod.storage.files.FileKind;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.RawText;

/**
 * The file that the argument of {@code import} names, and the errors for files of other kinds.
 *
 * @param onlyDatabase empty if all databases are copied
 */
public record ImportFile(Path path, Optional<Integer> onlyDatabase) {
  /** No other path is relative. */
  private static final Path STANDARD_INPUT = Path.of(RawText.STANDARD_STREAM);

  private static final Pattern WITH_DATABASE = Pattern.compile("(?s)(.+)/([0-9]{1,9})");

  /** Also a wrong address, which may have a password that no error may repeat. */
  private static final Pattern ADDRESS =
      Pattern.compile("(?s).*://.*|.*:.*@.*|.*@.*:[0-9/]+|[^/]*:[0-9]+(/[0-9]+)?");

  private static final String NOTHING_WRITTEN = ". Nothing was written";

  private static final String FROM_AOF =
      "start a Redis on it and import that, or the dump.rdb that its SAVE writes";

  /** Empty for an address. Fails if the argument is neither that nor a file. */
  public static Optional<ImportFile> of(String argument) throws ConsoleCommand.Failed {
    if (ADDRESS.matcher(argument).matches()) {
      try {
        return find(argument).filter(found -> FileKind.of(found.path()) != FileKind.OTHER);
      } catch (ConsoleCommand.Failed noPath) {
        return Optional.empty();
      }
    }
    Optional<ImportFile> file = find(argument);
    if (file.isEmpty()) {
      throw new ConsoleCommand.Failed(
          "there is no file "
              + shown(RawText.absolutePath(argument))
              + " on this machine, and it is no address such as HOST:PORT"
              + NOTHING_WRITTEN);
    }
    return file;
  }

  private static Optional<ImportFile> find(String argument) throws ConsoleCommand.Failed {
    Matcher parts = WITH_DATABASE.matcher(argument);
    if ((parts.matches() ? parts.group(1) : argument).equals(RawText.STANDARD_STREAM)) {
      Optional<Integer> database =
          parts.matches() ? Optional.of(Integer.valueOf(parts.group(2))) : Optional.empty();
      return Optional.of(new ImportFile(STANDARD_INPUT, database));
    }
    if (parts.matches() && Files.isRegularFile(RawText.absolutePath(parts.group(1)))) {
      Optional<Integer> database = Optional.of(Integer.valueOf(parts.group(2)));
      return Optional.of(new ImportFile(RawText.absolutePath(parts.group(1)), database));
    }
    Path path = RawText.absolutePath(argument);
    // In a directory that the user may not read, neither is known. Opening it tells the cause.
    return Files.notExists(path) || argument.isEmpty()
        ? Optional.empty()
        : Optional.of(new ImportFile(path, Optional.empty()));
  }

  private static String shown(Path path) {
    return UserText.show(path.toString());
  }

  String name() {
    return isStandardInput() ? "the standard input" : shown(path);
  }

  private boolean isStandardInput() {
    return path.equals(STANDARD_INPUT);
  }

  /** Whether it can be read twice. */
  boolean isRegular() {
    return !isStandardInput() && Files.isRegularFile(path);
  }

  /** 0 if it is unknown. */
  long size() throws IOException {
    return isRegular() ? Files.size(path) : 0;
  }

  InputStream open() throws IOException {
    // A stream of java.nio asks for its position, which a pipe does not have.
    return isStandardInput() ? System.in : new FileInputStream(path.toFile());
  }

  /** The problem follows the name of the file. */
  ConsoleCommand.Failed refusal(String problem) {
    return new ConsoleCommand.Failed(name() + " " + problem + NOTHING_WRITTEN);
  }

  void checkIsNoDirectory() throws ConsoleCommand.Failed, IOException {
    if (isStandardInput() || !Files.isDirectory(path)) {
      return;
    }
    try (Stream<Path> files = Files.list(path)) {
      throw refusal(
          files.anyMatch(file -> file.toString().endsWith(".manifest"))
              ? "is a directory of append-only files (AOF), not an RDB file: " + FROM_AOF
              : "is a directory: name an RDB file, such as dump.rdb");
    }
  }

  /**
   * Fails if this is the base of an AOF, and files beside it have later changes. Returns whether it
   * has such files, and all are empty. The name decides, since a replica takes the RDB of its
   * master as a base, and that has no mark.
   */
  boolean checkIncrements() throws ConsoleCommand.Failed, IOException {
    if (!isRegular()) {
      return false;
    }
    Path real = path.toRealPath();
    String aof =
        String.valueOf(real.getFileName()).replaceFirst("\\.[0-9]+\\.base\\.(rdb|aof)$", "");
    String increment = Pattern.quote(aof) + "\\.[0-9]+\\.incr\\.aof";
    // In a directory that the user may not list, nothing is known.
    String[] all =
        Objects.requireNonNullElse(real.resolveSibling("").toFile().list(), new String[0]);
    List<String> names = Stream.of(all).filter(name -> name.matches(increment)).sorted().toList();
    List<String> later = new ArrayList<>();
    for (String name : names) {
      if (Files.size(real.resolveSibling(name)) > 0) {
        later.add(UserText.show(name));
      }
    }
    if (!later.isEmpty()) {
      throw refusal(
          "is the base of an append-only file (AOF), and lacks the changes in "
              + String.join(", ", later)
              + ": "
              + FROM_AOF.replace("on it", "on that directory"));
    }
    return !names.isEmpty();
  }

  /** {@code head}: the first bytes of the file. */
  void checkIsRdb(byte[] head) throws ConsoleCommand.Failed {
    FileKind kind = FileKind.of(head);
    if (kind != FileKind.RDB) {
      throw refusal(problem(kind));
    }
  }

  private static String problem(FileKind kind) {
    return switch (kind) {
      case BACKUP -> "is a backup of Synod, not an RDB file: 'restore' and 'export' read it";
      case COMMANDS ->
          "has commands, as an append-only file (AOF) or an export, and is not an RDB file: send"
              + " an export with 'redis-cli --pipe'; for an AOF, "
              + FROM_AOF;
      case AOF_MANIFEST -> "lists append-only files (AOF), and is not an RDB file: " + FROM_AOF;
      case GZIP -> "is compressed with gzip: unpack it first, with gunzip";
      case ARCHIVE -> "is compressed, or an archive: unpack it first";
      case EMPTY -> "is empty";
      case RDB, OTHER ->
          "is not an RDB file: it begins with neither REDIS nor VALKEY and a version";
    };
  }

  /**
   * Whether these are the 40 random digits with which a server ends an RDB that it sends. {@code
   * redis-cli --rdb} cuts them off a file, but cannot do so in a pipe.
   */
  static boolean isEndMark(byte[] rest) {
    return new String(rest, StandardCharsets.ISO_8859_1).matches("[0-9a-f]{40}");
  }

  /** The problem of an RDB file that these bytes follow. Redis ignores others than commands. */
  static Optional<String> problemOfRest(byte[] rest, boolean isOfAof) {
    return Optional.of(
            "is an append-only file (AOF), whose commands after the RDB data would be lost: "
                + FROM_AOF)
        .filter(any -> FileKind.of(rest) == FileKind.COMMANDS || (isOfAof && rest.length > 0));
  }
}

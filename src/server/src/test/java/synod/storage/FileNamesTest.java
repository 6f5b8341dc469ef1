package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.storage.FullDirectory.Contents;
import synod.storage.files.DurableFiles;

/** Directories open whole in whatever digits their files are numbered. */
class FileNamesTest {
  /** The digit 0 of Arabic, Persian, Devanagari, Bengali and Burmese. */
  private static final String ZEROS = "٠۰०০၀";

  private FullDirectory full;
  private Path temporary;

  @BeforeEach
  void fill(@TempDir Path fresh) {
    temporary = fresh;
    full = new FullDirectory(fresh, false);
  }

  @Test
  void opensADirectoryWithTheDigitsOfAnyLanguage() {
    for (int zero : ZEROS.chars().toArray()) {
      Path copy = Directories.copy(full.path, temporary.resolve("digits" + zero));
      numbered(copy).forEach(file -> rename(file, (char) zero));

      assertEquals(full.contents, contents(copy));
      assertEquals(names(full.path), names(copy));
    }
  }

  /** As after a crash of the process that renames them. */
  @Test
  void opensADirectoryWhoseFilesAreRenamedInPart() {
    int files = numbered(full.path).size();
    for (int renamed = 1; renamed < files; renamed++) {
      Path copy = Directories.copy(full.path, temporary.resolve("renamed" + renamed));
      numbered(copy).subList(0, files - renamed).forEach(file -> rename(file, '۰'));

      assertEquals(full.contents, contents(copy));
    }
  }

  @Test
  void leavesFilesAloneWhoseNamesItDoesNotKnow() throws IOException {
    List<Path> unknown =
        Stream.of("log/old", "snapshots/99", "snapshots/7-00000000000000aa.bak", "incoming/x")
            .map(full.path::resolve)
            .toList();
    for (Path file : unknown) {
      Files.writeString(file, "precious");
    }

    try (DataDirectory data = FullDirectory.open(full.path)) {
      assertEquals(full.contents, Contents.of(data));
      assertEquals(4, data.notes().size());
      for (Path file : unknown) {
        assertEquals("precious", Files.readString(file));
        assertTrue(data.notes().contains(file + " is not used, and stays where it is"));
      }
    }
  }

  /** Another locale made an earlier version begin a new log beside the old one. */
  @Test
  void continuesTheLogThatWasBegunLater() throws IOException {
    Path first = Directories.files(full.path.resolve("log")).get(0);
    Path old = rename(Files.copy(first, temporary.resolve("0000000000000009")), '۰');
    Path beside = Files.move(old, first.resolveSibling(old.getFileName()));

    assertEquals(full.contents, contents(full.path));
    assertTrue(Files.exists(beside));
  }

  private static Contents contents(Path path) {
    try (DataDirectory data = FullDirectory.open(path)) {
      return Contents.of(data);
    }
  }

  private static List<String> names(Path data) {
    return numbered(data).stream().map(file -> data.relativize(file).toString()).toList();
  }

  private static List<Path> numbered(Path data) {
    return Stream.of("log", "snapshots", "incoming")
        .flatMap(name -> Directories.files(data.resolve(name)).stream())
        .toList();
  }

  private static Path rename(Path file, char zero) {
    StringBuilder name = new StringBuilder();
    String[] parts = file.getFileName().toString().split("-", -1);
    for (int part = 0; part < parts.length; part++) {
      // The second part is a hexadecimal number.
      name.append(part == 0 ? "" : "-").append(part == 1 ? parts[part] : in(zero, parts[part]));
    }
    DurableFiles.rename(file, file.resolveSibling(name.toString()));
    return file.resolveSibling(name.toString());
  }

  private static String in(char zero, String digits) {
    StringBuilder converted = new StringBuilder();
    digits.chars().forEach(digit -> converted.append((char) (zero + digit - '0')));
    return converted.toString();
  }
}

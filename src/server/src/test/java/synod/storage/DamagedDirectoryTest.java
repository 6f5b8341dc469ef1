package synod.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.QuickSyncs;

/**
 * Flips bits in each file of a data directory, truncates it and deletes it. The process must either
 * refuse to start or start correctly. It must never serve wrong data.
 */
@Tag("full")
class DamagedDirectoryTest {
  /** The number of bytes that are damaged in each file, besides the first and the last. */
  private static final int PLACES = Integer.getInteger("synod.damage.places", 2);

  private static final Set<String> KINDS =
      Set.of("identity", "lock", "fence.#", "reserve", "log/#", "snapshots/#-#", "incoming/#-#-#");

  private final Map<String, Map<DamageOutcome.Kind, Integer>> table = new TreeMap<>();
  private final List<String> wrong = new ArrayList<>();
  private Path temporary;

  /** Damage to one file, which is named relative to the data directory. */
  record Damage(String file, Kind kind, int at) {
    enum Kind {
      /** One bit of the byte at this offset. */
      FLIPPED,
      /** To this length. */
      TRUNCATED,
      DELETED
    }

    /** Flips bits in the first byte, the last byte, and so many others. */
    static List<Damage> flips(Path data, String file, int places) {
      int size = size(data, file);
      TreeSet<Integer> at = new TreeSet<>();
      if (size > 0) {
        at.addAll(List.of(0, size - 1));
        new Random(kindOf(file).hashCode()).ints(places, 0, size).forEach(at::add);
      }
      return at.stream().map(one -> new Damage(file, Kind.FLIPPED, one)).toList();
    }

    /** Truncates the file to nothing, to half, and by one byte, and deletes it. */
    static List<Damage> losses(Path data, String file) {
      int size = size(data, file);
      List<Damage> all = new ArrayList<>(List.of(new Damage(file, Kind.DELETED, 0)));
      if (size > 0) {
        new TreeSet<>(List.of(0, size / 2, size - 1))
            .forEach(length -> all.add(new Damage(file, Kind.TRUNCATED, length)));
      }
      return all;
    }

    void apply(Path data) {
      Path path = data.resolve(file);
      try {
        byte[] bytes = Files.readAllBytes(path);
        switch (kind) {
          case DELETED -> Files.delete(path);
          case TRUNCATED -> Files.write(path, Arrays.copyOf(bytes, at));
          case FLIPPED -> {
            bytes[at] ^= (byte) (1 << at % Byte.SIZE);
            Files.write(path, bytes);
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** The name of the file without its numbers. */
    static String kindOf(String file) {
      return file.replaceAll("[0-9a-f]{16}", "#").replaceAll("\\d+", "#");
    }

    private static int size(Path data, String file) {
      return Directories.written(data.resolve(file));
    }
  }

  @BeforeEach
  void place(@TempDir(factory = QuickSyncs.class) Path fresh) {
    temporary = fresh;
  }

  @Test
  void servesNoWrongDataWhateverIsDamaged() throws IOException {
    FullDirectory full = new FullDirectory(temporary, false);
    damageEach(full, files(full.path));

    Set<String> missed = new TreeSet<>(KINDS);
    files(full.path).forEach(file -> missed.remove(Damage.kindOf(file)));
    assertEquals(Set.of(), missed);
    Set<DamageOutcome.Kind> met = EnumSet.noneOf(DamageOutcome.Kind.class);
    table.values().forEach(outcomes -> met.addAll(outcomes.keySet()));
    assertEquals(
        EnumSet.of(
            DamageOutcome.Kind.UNHARMED, DamageOutcome.Kind.REPAIRING, DamageOutcome.Kind.REFUSED),
        met);
  }

  @Test
  void servesNoWrongDataAfterARestartWhateverIsDamaged() throws IOException {
    FullDirectory full = new FullDirectory(temporary, true);

    damageEach(full, files(full.path).stream().filter(file -> file.matches("log.*")).toList());
  }

  private void damageEach(FullDirectory full, List<String> files) {
    int tried = 0;
    for (String file : files) {
      List<Damage> all = new ArrayList<>(Damage.flips(full.path, file, PLACES));
      all.addAll(Damage.losses(full.path, file));
      for (Damage damage : all) {
        note(damage, DamageOutcome.on(full, damage, temporary.resolve("damaged" + tried)));
        tried++;
      }
    }
    table.forEach((kind, outcomes) -> System.out.println(kind + " " + outcomes));
    assertEquals(List.of(), wrong, () -> String.join("\n", wrong));
  }

  private void note(Damage damage, DamageOutcome outcome) {
    String row = Damage.kindOf(damage.file()) + " " + damage.kind();
    table.computeIfAbsent(row, kind -> new TreeMap<>()).merge(outcome.kind(), 1, Integer::sum);
    if (outcome.kind() == DamageOutcome.Kind.WRONG) {
      wrong.add(damage + ": " + outcome.why());
    }
  }

  private static List<String> files(Path data) throws IOException {
    try (Stream<Path> paths = Files.walk(data)) {
      return paths
          .filter(Files::isRegularFile)
          .map(path -> data.relativize(path).toString())
          .sorted()
          .toList();
    }
  }
}

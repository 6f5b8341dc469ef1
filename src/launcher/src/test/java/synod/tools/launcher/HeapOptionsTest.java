package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.config.BadSettings;
import synod.config.Settings;
import synod.config.SettingsFile;
import synod.heap.HeapPlan;
import synod.tools.launcher.HeapOptions.Share;

class HeapOptionsTest {
  /** The manual has this table. Sizes are in MiB. */
  @ParameterizedTest
  @CsvSource({
    "256, 96, 38",
    "512, 256, 102",
    "1024, 665, 266",
    "4096, 3430, 2188",
    "32768, 29235, 21542"
  })
  void aReplicaThatIsAloneUsesItsMachine(long machine, long heap, long data) {
    long bytes = Share.ALONE.of(machine << 20);

    assertEquals(List.of(heap, data), List.of(bytes >> 20, HeapPlan.fullState(bytes) >> 20));
  }

  @ParameterizedTest
  @CsvSource({
    "2048, '', -Xmx1625292k -XX:+UseSerialGC",
    "4096, '', -Xmx3512729k -XX:+UseG1GC",
    "65536, -Xmx2g, -XX:+UseSerialGC",
    "1024, -Xmx1g -Xmx2049M, -XX:+UseG1GC",
    "1024, -XX:MaxHeapSize=5000000000, -XX:+UseG1GC",
    "65536, -XX:MaxRAM=2g, -Xmx1625292k -XX:+UseSerialGC",
    "65536, -XX:MaxRAMPercentage=2.5, -Xmx1677721k -XX:+UseSerialGC",
    "2048, -Xms1900m, -Xmx1945600k -XX:+UseSerialGC",
    "4096, -XX:+UseZGC, -Xmx3512729k"
  })
  void choosesTheCollectorByTheSizeOfTheHeap(long machine, String given, String chosen) {
    List<String> options = new HeapOptions(given, () -> machine << 20).options(Share.ALONE);

    assertEquals(
        List.of(chosen.split(" ", -1)),
        options.stream().filter(one -> one.matches("-Xmx.*|.*GC")).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "-XX:+UseParallelGC, true",
    "-XX:+UseSerialGC, true",
    "-XX:+UseSerialGC -XX:NewRatio=9, false",
    "-XX:+UseSerialGC -Xmx1g, false",
    "-XX:+UseZGC, false"
  })
  void theOldGenerationOfAChosenCollectorHoldsAFullState(String given, boolean shrinksTheYoung) {
    List<String> options = new HeapOptions(given, () -> 32L << 30).options(Share.ALONE);

    assertEquals(shrinksTheYoung, options.contains("-Xmn64m"));
  }

  @ParameterizedTest
  @CsvSource({
    "32, '', ''",
    "48, '', -XX:-UseCompressedOops",
    "48, -Xmx31g, ''",
    "8, -Xss1m -XX:+UseCompactObjectHeaders, -XX:+UseCompactObjectHeaders"
  })
  void anArchiveIsRecordedWithTheLayoutOfTheReplica(long gibibytes, String given, String layout) {
    List<String> options = new HeapOptions(given, () -> gibibytes << 30).layout(Share.ALONE);

    assertEquals(layout, String.join(" ", options));
  }

  @ParameterizedTest
  @CsvSource({
    "'', true",
    "-Xmx1g, true",
    "-Xmx8g, true",
    "-Xmx80m, false",
    "-Xmx1g -Xms1g, false",
    "-Xmx1g -Xmn200m, false",
    "-Xmx1g -XX:InitialRAMPercentage=2, false"
  })
  void aHeapBeginsSmallSoThatItCanShrinkAgain(String given, boolean beginsSmall) {
    List<String> options = new HeapOptions(given, () -> 32L << 30).options(Share.ALONE);

    assertEquals(beginsSmall, options.contains("-Xms96m"));
  }

  @ParameterizedTest
  @CsvSource({
    "-Xmx1g, -Dsynod.old-generation=469762048",
    "-Xmx256m, -Dsynod.old-generation=201326592",
    "-Xmx1g -XX:MaxRAM=4g, ''",
    "-Xmx1g -Xms200m, ''",
    "-Xmx8g, ''",
    "-XX:MaxRAM=1g, ''"
  })
  void aSerialHeapOfAGivenSizeGrowsAtOnceToTheStartOfTheJvm(String given, String property) {
    List<String> options = new HeapOptions(given, () -> 32L << 30).options(Share.ALONE);

    assertEquals(
        property, options.stream().filter(one -> one.startsWith("-D")).findAny().orElse(""));
  }

  @ParameterizedTest
  @CsvSource({
    "192, '', 256, 192",
    "255, '', 256, 255",
    "192, -Xmx1g, 256, 192",
    "192, -Xmx80m, 240, 192",
    "192, -XX:MaxRAMPercentage=50, 256, 192",
    "8192, -XX:MaxRAM=128m, 256, 128"
  })
  void refusesTooLittleMemoryAndNamesTheLeast(long machine, String given, int least, int found) {
    HeapOptions heap = new HeapOptions(given, () -> machine << 20);

    assertEquals(
        "a replica needs at least %d MiB of memory, and this machine or container has %d MiB"
            .formatted(least, found),
        assertThrows(Refused.class, heap::requireMemory).getMessage());
  }

  @ParameterizedTest
  @CsvSource({"256, ''", "240, -Xmx80m", "512, -Xmx8g"})
  void startsWithTheLeastMemory(long machine, String given) throws Refused {
    new HeapOptions(given, () -> machine << 20).requireMemory();
  }

  @Test
  void replicasOnOneHostShareIt(@TempDir Path directory) throws IOException, BadSettings {
    String ports = "artery-port = 255%1$d, link-port = 256%1$d, client-port = 700%1$d";
    StringBuilder file = new StringBuilder("insecure = true\nreplicas = [\n");
    List<String> hosts = List.of("10.0.0.1", "10.0.0.2", "10.0.0.2");
    for (int id = 1; id <= hosts.size(); id++) {
      file.append(("{ id = %1$d, host = %2$s, " + ports + " }\n").formatted(id, hosts.get(id - 1)));
    }
    Path path = Files.writeString(directory.resolve("synod.conf"), file + "]\n");
    Settings settings = SettingsFile.open(path, Map.of()).atStart();

    assertEquals(Share.ALONE, Share.of(settings, settings.replicas().get(0)));
    assertEquals(1_000, Share.of(settings, settings.replicas().get(1)).of(6_000));
  }
}

package synod.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The step of the image's build that trains the JVM, with a script in place of the program. */
@Tag("full")
class ImageTrainingTest {
  private static final Path BUILD =
      Path.of(System.getProperty("synod.home", "."), "src/dist/image/build.sh");

  private static final String SET_UP =
      """
      work=$PWD java=$PWD/java synod=$PWD/synod SOURCE_DATE_EPOCH=0
      mkdir -p java run/archives synod/opt/synod/bin
      printf '#!/bin/sh\\ncd run/archives; %s\\n' "$TRAINING" >synod/opt/synod/bin/synod
      chmod +x synod/opt/synod/bin/synod
      """;

  @ParameterizedTest
  @CsvSource({
    "touch replica.jsa fits, debian java synod archives",
    "touch replica.jsa fits; exit 1, debian java synod",
    "exit 0, debian java synod"
  })
  void theImageLacksOnlyItsArchivesIfTheRunFails(String training, String layers, @TempDir Path work)
      throws IOException, InterruptedException {
    String build = Files.readString(BUILD);
    String step = build.substring(build.indexOf("parts='"), build.indexOf("archive() {"));
    ProcessBuilder shell = new ProcessBuilder("sh", "-euc", SET_UP + step + "echo $parts");
    shell.environment().put("TRAINING", training);

    Process process = shell.directory(work.toFile()).start();

    assertEquals(layers, new String(process.getInputStream().readAllBytes(), UTF_8).strip());
    assertEquals(0, process.waitFor());
  }
}

package synod.replica.remote;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import akka.actor.ActorSystem;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AkkaDefaultsTest {
  @TempDir private Path directory;
  private Path file;

  @BeforeEach
  void save() throws IOException {
    file = directory.resolve("akka.cbor");
    AkkaDefaults.save(file);
  }

  @Test
  void theSavedDefaultsEqualTheParsedOnes() {
    assertEquals(
        ConfigFactory.defaultReference().root().unwrapped(),
        AkkaDefaults.read(file).orElseThrow().config().root().unwrapped());
  }

  @Test
  void anActorSystemStartsWithThemAndFindsNothingToParse() {
    AkkaDefaults saved = AkkaDefaults.read(file).orElseThrow();

    ActorSystem.create("saved", saved.config(), saved.classLoader()).terminate();

    assertFalse(ConfigFactory.defaultReference(saved.classLoader()).hasPath("akka.actor"));
  }

  @Test
  void aMissingOrTruncatedFileIsNotUsed() throws IOException {
    assertEquals(Optional.empty(), AkkaDefaults.read(directory.resolve("missing")));
    byte[] whole = Files.readAllBytes(file);
    for (int length : List.of(0, 1, 100, whole.length / 2, whole.length - 1)) {
      Files.write(file, Arrays.copyOf(whole, length));

      assertEquals(Optional.empty(), AkkaDefaults.read(file), length + " bytes");
    }
  }

  @Test
  void aFileWithAFlippedBitIsNotUsed() throws IOException {
    String saved = Files.readString(file, ISO_8859_1);
    Files.writeString(file, saved.replace("LightArray", "MightArray"), ISO_8859_1);

    assertEquals(Optional.empty(), AkkaDefaults.read(file));
  }

  @Test
  void theFileOfAnotherVersionOfAkkaIsNotUsed() throws IOException {
    AkkaDefaults.save(ConfigFactory.parseString("akka.version = 2.7.0"), file);

    assertEquals(Optional.empty(), AkkaDefaults.read(file));
  }
}

package synod.replica.remote;

import akka.Version;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.JsonTokenId;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * The resolved {@code reference.conf} files of Akka. Parsing their several thousand lines delays a
 * start, so the launcher saves the result beside its class-data archives.
 *
 * @param classLoader is for the ActorSystem that gets these defaults
 */
public record AkkaDefaults(Config config, ClassLoader classLoader) {
  /** The system property that holds the path of a file written by {@link #save}. */
  public static final String FILE_PROPERTY = "synod.akka-defaults";

  private static final ClassLoader OWN = AkkaDefaults.class.getClassLoader();

  /** Writes a CRC-32 as four bytes, and then the settings as CBOR. */
  public static void save(Path file) throws IOException {
    save(ConfigFactory.defaultReferenceUnresolved(OWN).resolve(), file);
  }

  static void save(Config resolved, Path file) throws IOException {
    byte[] cbor = new CBORMapper().writeValueAsBytes(resolved.root().unwrapped());
    Files.write(
        file,
        ByteBuffer.allocate(Integer.BYTES + cbor.length).putInt(checksum(cbor)).put(cbor).array());
  }

  /** Returns the saved defaults if this process was given usable ones. Otherwise it parses them. */
  public static AkkaDefaults ofProcess() {
    return Optional.ofNullable(System.getProperty(FILE_PROPERTY))
        .flatMap(file -> read(Path.of(file)))
        .orElseGet(AkkaDefaults::parse);
  }

  private static AkkaDefaults parse() {
    ClassLoader loader =
        Objects.requireNonNullElse(Thread.currentThread().getContextClassLoader(), OWN);
    return new AkkaDefaults(ConfigFactory.defaultReference(loader), loader);
  }

  /** Returns empty if the file is missing, damaged, or was saved by another version of Akka. */
  static Optional<AkkaDefaults> read(Path file) {
    try (JsonParser parser = new CBORFactory().createParser(checkedContent(file))) {
      parser.nextToken();
      if (value(parser) instanceof ConfigObject saved
          && saved.toConfig().getString("akka.version").equals(Version.current())) {
        Config config = ConfigFactory.systemProperties().withFallback(saved);
        return Optional.of(new AkkaDefaults(config, new WithoutReferenceFiles()));
      }
      return Optional.empty();
    } catch (IOException | ConfigException unusable) {
      return Optional.empty();
    }
  }

  private static byte[] checkedContent(Path file) throws IOException {
    try (var in = new DataInputStream(Files.newInputStream(file))) {
      int expected = in.readInt();
      byte[] cbor = in.readAllBytes();
      if (checksum(cbor) != expected) {
        throw new IOException(file + " is damaged");
      }
      return cbor;
    }
  }

  private static int checksum(byte[] bytes) {
    CRC32 checksum = new CRC32();
    checksum.update(bytes);
    return (int) checksum.getValue();
  }

  private static ConfigValue value(JsonParser parser) throws IOException {
    if (parser.isExpectedStartObjectToken()) {
      Map<String, ConfigValue> fields = new HashMap<>();
      while (parser.nextValue() != JsonToken.END_OBJECT) {
        fields.put(parser.currentName(), value(parser));
      }
      return ConfigValueFactory.fromMap(fields);
    }
    if (parser.isExpectedStartArrayToken()) {
      List<ConfigValue> items = new ArrayList<>();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        items.add(value(parser));
      }
      return ConfigValueFactory.fromIterable(items);
    }
    return ConfigValueFactory.fromAnyRef(
        switch (parser.currentTokenId()) {
          case JsonTokenId.ID_STRING -> parser.getText();
          case JsonTokenId.ID_TRUE, JsonTokenId.ID_FALSE -> parser.getBooleanValue();
          case JsonTokenId.ID_NULL -> null;
          default -> parser.getNumberValue();
        });
  }

  /**
   * A class loader that hides all {@code reference.conf} files. An ActorSystem would otherwise
   * parse them, only to check its settings.
   */
  private static final class WithoutReferenceFiles extends ClassLoader {
    WithoutReferenceFiles() {
      super(OWN);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
      return name.equals("reference.conf")
          ? Collections.emptyEnumeration()
          : super.getResources(name);
    }
  }
}

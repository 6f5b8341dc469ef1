package synod.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What the fuzzer attacks. Each target is a class with {@code fuzzerTestOneInput(byte[])} and
 * {@code seeds()}. Inputs that were found once are in {@code src/test/resources/fuzz}.
 */
public enum FuzzTarget {
  REQUESTS("synod.server.RequestFuzz", 2, 10_000),
  SCRIPTS("synod.lua.ScriptFuzz", 2, 200_000),
  GREETINGS("synod.transport.GreetingFuzz", 1, 50_000),
  MESSAGES("synod.transport.MessageFuzz", 1, 20_000);

  private static final Path FOUND =
      Path.of(System.getProperty("synod.home", "."), "src", "test", "resources", "fuzz");

  private final String className;
  private final int port;
  private final int runs;

  FuzzTarget(String className, int port, int runs) {
    this.className = className;
    this.port = port;
    this.runs = runs;
  }

  public String className() {
    return className;
  }

  /** Which port of a replica takes such input: 1 for replicas, 2 for clients. */
  public int port() {
    return port;
  }

  /** How many inputs each build lets the fuzzer try. */
  public int runs() {
    return runs;
  }

  /** The seeds, and the inputs that were found once. */
  public List<byte[]> inputs() throws IOException, ReflectiveOperationException {
    List<byte[]> inputs = new ArrayList<>();
    for (Object seed : (List<?>) Class.forName(className).getMethod("seeds").invoke(null)) {
      inputs.add((byte[]) seed);
    }
    Path found = FOUND.resolve(name().toLowerCase(Locale.ROOT));
    if (Files.isDirectory(found)) {
      inputs.addAll(read(found));
    }
    return inputs;
  }

  /** The inputs in a directory, one in each file. */
  public static List<byte[]> read(Path directory) throws IOException {
    List<byte[]> inputs = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.sorted().toList()) {
        inputs.add(Files.readAllBytes(file));
      }
    }
    return inputs;
  }

  /** Tries inputs in this process. */
  public void run(List<byte[]> inputs) throws ReflectiveOperationException {
    Class<?> target = Class.forName(className);
    target.getMethod("fuzzerInitialize").invoke(null);
    for (byte[] input : inputs) {
      try {
        target.getMethod("fuzzerTestOneInput", byte[].class).invoke(null, (Object) input);
      } catch (InvocationTargetException e) {
        throw new AssertionError(new String(input, ISO_8859_1), e.getCause());
      }
    }
  }
}

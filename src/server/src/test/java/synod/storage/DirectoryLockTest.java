package synod.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import synod.base.StoreException;
import synod.fixtures.ChildJvm;

/** A second start in one process is refused, and the first one keeps its lock. */
class DirectoryLockTest {
  private Path temporary;
  private Path data;

  @BeforeEach
  void name(@TempDir Path fresh) {
    temporary = fresh;
    data = Directories.make(fresh.resolve("data"));
  }

  /** Takes the lock, and says whether that was possible. */
  public static final class Taker {
    public static void main(String[] arguments) {
      System.out.println(take(arguments[0]));
    }

    public static String take(String directory) {
      try {
        DirectoryLock.take(Path.of(directory)).close();
        return "taken";
      } catch (StoreException e) {
        return "refused: " + e.getMessage();
      }
    }
  }

  @Test
  void keepsOtherProcessesOutAfterASecondStartWasRefused() throws IOException {
    // On Windows, links need a privilege, and the case of a name does not count.
    Path link =
        OS.WINDOWS.isCurrentOs()
            ? temporary.resolve("DATA")
            : Files.createSymbolicLink(temporary.resolve("link"), data);
    Path roundabout = data.resolve("../link/../data/.");
    DirectoryLock first = DirectoryLock.take(data);
    for (Path spelling : List.of(data, link, roundabout)) {
      String refusal =
          assertThrows(StoreException.class, () -> DirectoryLock.take(spelling)).getMessage();
      assertTrue(String.valueOf(refusal).contains("is in use"), refusal);
      assertRefused(inAnotherProcess());
    }
    first.close();
    assertEquals("taken", inAnotherProcess());
  }

  @Test
  void keepsOtherProcessesOutAfterAStartByAnotherClassLoaderWasRefused() throws Exception {
    DirectoryLock first = DirectoryLock.take(data);
    assertRefused(byAnotherClassLoader());
    assertRefused(inAnotherProcess());
    first.close();
    assertEquals("taken", byAnotherClassLoader());
  }

  private static void assertRefused(String answer) {
    assertTrue(answer.startsWith("refused") && answer.contains("is in use"), answer);
  }

  private String inAnotherProcess() throws IOException {
    // A JVM prints its warnings to the stream that carries the answer.
    List<String> options = List.of("-Xshare:auto", "-XX:TieredStopAtLevel=1", "-XX:-PrintWarnings");
    Process process = ChildJvm.start(options, Taker.class, data);
    return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
  }

  private String byAnotherClassLoader()
      throws IOException, ReflectiveOperationException, InvocationTargetException {
    try (URLClassLoader other =
        new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
      Class<?> taker = other.loadClass(Taker.class.getName());
      return (String) taker.getMethod("take", String.class).invoke(null, data.toString());
    }
  }

  private static URL[] classPath() throws MalformedURLException {
    List<URL> urls = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }
}

package synod.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Three replicas with the default settings, which the tests of one JVM use in turn. A test gets
 * them as a parameter of the type {@link Processes}, and may kill, pause and cut them off.
 *
 * <p>Each test finds them settled and empty, with any of them as the leader. It gets new ones if
 * the test before has failed, or has changed users, settings or caches.
 */
final class SharedCluster implements ParameterResolver, AfterEachCallback {
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Processes.class;
  }

  @Override
  public Processes resolveParameter(ParameterContext parameter, ExtensionContext context) {
    if (find(context).isEmpty()) {
      store(context).put(Replicas.class, Replicas.start());
    }
    Processes processes = find(context).orElseThrow().processes();
    processes.awaitSettled(processes.ids());
    return processes;
  }

  /** Restores at once: another cluster of this JVM could take the ports of a killed replica. */
  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    Optional<Replicas> replicas = find(context);
    if (replicas.isEmpty()) {
      return;
    }
    boolean isRestored = false;
    try {
      isRestored = context.getExecutionException().isEmpty() && replicas.get().restore();
    } finally {
      if (!isRestored) {
        store(context).remove(Replicas.class);
        replicas.get().close();
      }
    }
  }

  /** Closes the connections of all clients, and deletes all keys and scripts. */
  static void empty(Processes processes) {
    for (int id : processes.ids()) {
      processes.call(id, "CLIENT", "KILL", "TYPE", "normal");
      processes.call(id, "CLIENT", "KILL", "TYPE", "pubsub");
    }
    try (Jedis jedis = processes.connect(processes.awaitSettled(processes.ids()))) {
      jedis.flushAll();
      jedis.scriptFlush();
      jedis.functionFlush();
      assertEquals(0, jedis.dbSize(), "a client still writes");
    }
  }

  private static Optional<Replicas> find(ExtensionContext context) {
    return Optional.ofNullable(store(context).get(Replicas.class, Replicas.class));
  }

  /** JUnit closes its values after the last test of the JVM. */
  private static Store store(ExtensionContext context) {
    return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.GLOBAL);
  }

  private record Replicas(Processes processes, Path directory, List<?> firstSettings)
      implements AutoCloseable {
    static Replicas start() {
      Processes processes = new Processes();
      try {
        Path directory = Files.createTempDirectory("shared-cluster");
        processes.startThree(directory);
        return new Replicas(processes, directory, settings(processes));
      } catch (IOException | RuntimeException | AssertionError e) {
        processes.close();
        throw new AssertionError("the shared cluster does not start", e);
      }
    }

    /** Returns whether the next test can use the replicas. */
    boolean restore() {
      for (int id : processes.ids()) {
        if (processes.process(id).isAlive()) {
          processes.process(id).resume();
        } else {
          processes.start(id);
        }
      }
      for (int id : processes.ids()) {
        Await.until("replica " + id + " heals", () -> heals(id), processes::lastLines);
      }
      processes.awaitSettled(processes.ids());
      empty(processes);
      return settings(processes).equals(firstSettings);
    }

    private boolean heals(int id) {
      try {
        processes.synod(id, "HEAL");
        return true;
      } catch (JedisConnectionException starting) {
        return false;
      }
    }

    private static List<?> settings(Processes processes) {
      return processes.ids().stream()
          .flatMap(id ->
              Stream.of(
                  processes.call(id, "CONFIG", "GET", "*"),
                  processes.call(id, "ACL", "LIST"),
                  processes.synod(id, "CACHES")))
          .map(Replicas::comparable)
          .toList();
    }

    private static Object comparable(Object reply) {
      if (reply instanceof List<?> elements) {
        return elements.stream().map(Replicas::comparable).toList();
      }
      return reply instanceof byte[] bytes ? new String(bytes, UTF_8) : String.valueOf(reply);
    }

    @Override
    public void close() throws IOException {
      processes.close();
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}

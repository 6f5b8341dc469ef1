package synod.server.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static synod.fixtures.Waits.awaitUntil;

import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.commands.HeldPops.Orphans;
import synod.fixtures.Tools;
import synod.server.ExampleSettings;
import synod.server.RawClient;
import synod.server.Server;
import synod.server.SoleReplica;
import synod.server.call.ServerSettings;
import synod.transport.EventLoopThread;
import synod.transport.Sockets;

/**
 * Clients on a machine whose link goes down, so that their connections neither answer nor close.
 * The servers run in a network namespace of their own, and the clients in a second one.
 */
@Tag("full")
@Tag("limits")
final class VanishingClientsIT {
  private static final String SERVER = "10.0.0.1";

  private static final String NETWORK =
      """
      mount --make-rprivate / && mount -t tmpfs tmpfs /run
      ip link set lo up
      ip netns add far
      ip link add name near type veth peer name eth0 netns far
      ip address add 10.0.0.1/24 dev near
      ip link set near up
      ip -n far address add 10.0.0.2/24 dev eth0
      ip -n far link set eth0 up
      exec "$@"
      """;

  /** Longer than a worker may be silent. */
  private static final long OUTAGE_MS = 3000;

  /** When the first process of the namespace ends, the system kills all others. */
  @Test
  void aVanishedWorkerGetsNoJobAndVanishedClientsAreClosed(@TempDir Path directory)
      throws Exception {
    Tools.need("unshare", "util-linux");
    Tools.need("ip", "iproute2");
    assumeTrue(Epoll.isAvailable(), "only epoll tells whether a client answers");
    assumeTrue(
        "root".equals(System.getProperty("user.name")), "only root makes network namespaces");
    List<String> command =
        new ArrayList<>(List.of("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child"));
    command.addAll(List.of("--mount-proc", "sh", "-ec", NETWORK, "sh"));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Outage.class.getName()));
    Path output = directory.resolve("output");

    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();

    try {
      assertTrue(process.waitFor(2, TimeUnit.MINUTES), "the scenario does not end");
      assertEquals(0, process.exitValue(), Files.readString(output));
    } finally {
      process.destroyForcibly();
    }
  }

  /** The scenario. It runs inside the namespace. */
  static final class Outage {
    private Outage() {}

    public static void main(String[] arguments) throws Exception {
      try (EventLoopThread loop = EventLoopThread.start("server");
          Server patient = open(loop, ExampleSettings.DEFAULTS.keepAlive());
          Server strict = open(loop, Duration.ofSeconds(1));
          EventLoopThread javaLoop = EventLoopThread.start("java", Sockets.ofJava("a test"));
          Server withoutEpoll = open(javaLoop, ExampleSettings.DEFAULTS.keepAlive());
          RawClient near = new RawClient(patient)) {
        Process worker = far(patient, "BRPOP", "jobs", "0");
        awaitUntil("the far worker waits", () -> count(patient, " flags=b ") == 1);
        near.call("BRPOP", "jobs", "0");
        far(withoutEpoll, "BRPOP", "jobs", "0");
        awaitUntil("another one waits", () -> count(withoutEpoll, " flags=b ") == 1);
        far(strict, "BRPOP", "jobs", "0");
        far(strict, "SUBSCRIBE", "quiet");
        far(strict, "SUBSCRIBE", "busy");
        far(strict, "SYNOD", "WATCH", "key");
        awaitUntil(
            "all listen", () -> count(strict, " flags=P ") + count(strict, " flags=b ") == 4);

        setLink("down");
        assertEquals(":1", ask(strict, "PUBLISH", "busy", "never acknowledged"));
        Thread.sleep(OUTAGE_MS);

        ask(patient, "LPUSH", "jobs", "first");
        assertEquals("[jobs, first]", near.reply());
        ask(patient, "LPUSH", "jobs", "second");
        awaitUntil("the strict server closes all", () -> count(strict, " addr=10.0.0.2:") == 0);
        assertEquals(":1", ask(patient, "LLEN", "jobs"));
        awaitUntil("Java's socket closes", () -> count(withoutEpoll, " addr=10.0.0.2:") == 0);
        ask(withoutEpoll, "LPUSH", "jobs", "kept");
        assertEquals(":1", ask(withoutEpoll, "LLEN", "jobs"));

        setLink("up");
        String job = RawClient.frame("jobs", "second");
        awaitUntil("the worker is served again", () -> worker.getInputStream().available() > 0);
        assertEquals(job, new String(worker.getInputStream().readNBytes(job.length()), UTF_8));
      }
    }

    private static Server open(EventLoopThread loop, Duration keepAlive) {
      ServerSettings settings =
          new ServerSettings(
              "synod",
              "0.0.0.0",
              0,
              ExampleSettings.DEFAULTS.limits(),
              ExampleSettings.DEFAULTS.monitoring(),
              new ServerSettings.Access(
                  false, Optional.empty(), Optional.empty(), Optional.empty()),
              keepAlive,
              ExampleSettings.DEFAULTS.discovery(),
              16,
              Orphans.RETURN);
      return Server.open(settings, loop, new SoleReplica(loop).service());
    }

    /** Sends the request from the other machine. The process prints what it receives. */
    private static Process far(Server server, String... request) throws IOException {
      String client = "exec 3<>/dev/tcp/$0/$1; echo \"$2\" >&3; exec cat <&3";
      return new ProcessBuilder(
              "ip",
              "netns",
              "exec",
              "far",
              "bash",
              "-c",
              client,
              SERVER,
              Integer.toString(server.port()),
              String.join(" ", request))
          .start();
    }

    private static void setLink(String state) throws Exception {
      Process ip = new ProcessBuilder("ip", "-n", "far", "link", "set", "eth0", state).start();
      assertEquals(0, ip.waitFor());
    }

    private static long count(Server server, String field) throws IOException {
      return ask(server, "CLIENT", "LIST").lines().filter(line -> line.contains(field)).count();
    }

    private static String ask(Server server, String... request) throws IOException {
      try (RawClient client = new RawClient(server)) {
        return client.call(request).reply();
      }
    }
  }
}

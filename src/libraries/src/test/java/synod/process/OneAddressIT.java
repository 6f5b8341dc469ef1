package synod.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lettuce.core.cluster.RedisClusterClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import synod.fixtures.FreePorts;
import synod.fixtures.Tools;

/**
 * Both recipes of {@code docs/use/clients.md#one-address}, with the commands of that page and with
 * {@code docs/haproxy.cfg}. Each fault lasts until all programs have gone on, so no duration is
 * asserted.
 */
@Tag("full")
@Tag("libraries")
final class OneAddressIT {
  private static final Path DOCS = Programs.HOME.resolve("docs");
  private static final String PAGE = "use/clients.md";
  private static final String HAPROXY = "/usr/sbin/haproxy";
  private static final String PASSWORD = "secret";
  private static final List<Integer> VOTERS = List.of(1, 2, 3);
  private static final List<Integer> ALL = List.of(1, 2, 3, 4);
  private static final int MEMBER = 4;

  /** On a busy machine, the member must not take slow voters for a cut or for a lost quorum. */
  private static final String TIMEOUTS_OF_MEMBER =
      """
      liveness { suspect = 15 s, leader-timeout = 15 s }
      gateway.command-timeout = 60 s
      """;

  private final Processes processes = new Processes();
  private final CountingPrograms atMember = new CountingPrograms();
  private final CountingPrograms atProxy = new CountingPrograms();
  @TempDir private Path directory;
  private int proxyPort;

  @Test
  void programsWithOneAddressSurviveEachFaultAndThoseAtAMemberSeeNone() throws IOException {
    assumeTrue(
        Files.exists(Path.of(HAPROXY)), "haproxy is not installed (Debian: package haproxy)");
    Tools.need("sidekiq", "ruby-sidekiq");
    Programs.needPython("redis", "python3-redis");
    try (processes) {
      Path ofMember = startCluster();
      assertMemberIsHidden();
      try (Program proxy = startProxy();
          atMember;
          atProxy) {
        atMember.start("member", url(processes.clientPort(MEMBER)), directory);
        awaitProxyUses(VOTERS, proxy);
        atProxy.start("proxy", url(proxyPort), directory);
        awaitProgress("all is well");

        freezeTheLeader(proxy);
        cutOffTheLeader(proxy);
        processes.process(processes.awaitSettled(VOTERS)).kill();
        awaitProgress("the leader is killed");

        processes.process(MEMBER).kill();
        atProxy.awaitProgress("the member is killed");
        processes.start(MEMBER, ofMember);
        processes.awaitServing(MEMBER);
        atMember.awaitProgress("the member is back");
        atMember.assertNoWriteIsLost();
        atProxy.assertNoWriteIsLost();
      }
    }
  }

  // ---------------------------------------------------------------- the recipes

  /** Returns the configuration of the non-voting member. */
  private Path startCluster() throws IOException {
    String setting = quote("(?<=1\\. Set `)discovery\\.\\S+ = \\w+");
    processes.requirePassword(PASSWORD);
    processes.startOnly(directory, VOTERS, setting);
    Path ofMember = processes.configure("member", ALL, TIMEOUTS_OF_MEMBER + setting);
    processes.join(MEMBER, ofMember);
    String[] add =
        quote("(?<=SYNOD MEMBER )ADD .*")
            .replace("10.0.0.4 2551 2561 7001", String.join(" ", processes.address(MEMBER)))
            .split(" ", -1);
    Await.until(
        "the newcomer runs", () -> !processes.process(MEMBER).isStarting(), processes::lastLines);
    Await.until(
        "the newcomer is a member",
        () -> processes.fields(1, "MEMBERS").containsKey("member.4") || processes.changes(1, add),
        processes::lastLines);
    Await.until(
        "the member serves",
        () -> processes.statusAfterARead(MEMBER).isPresent(),
        processes::lastLines);
    processes.awaitSettled(VOTERS);
    return ofMember;
  }

  private Program startProxy() throws IOException {
    processes.call(MEMBER, "ACL", quote("SETUSER haproxy .*").split(" ", -1));
    try (Jedis jedis = processes.connect(MEMBER)) {
      // A check from this machine would pass without the right.
      assertEquals("OK", jedis.aclDryRun("haproxy", "SYNOD", "READY"));
    }
    proxyPort = FreePorts.find(1).get(0);
    String text = Files.readString(DOCS.resolve("haproxy.cfg")).replace(":6379", ":" + proxyPort);
    for (int id : VOTERS) {
      text = text.replace("10.0.0." + id + ":7001", "127.0.0.1:" + processes.clientPort(id));
    }
    assertFalse(Pattern.compile("(?m)^ *server \\S+ (?!127)").matcher(text).find(), text);
    // Only root can change its user.
    Files.writeString(
        directory.resolve("haproxy.cfg"), text.replaceAll("(?m)^ *(user|group) .*", ""));
    return Programs.launch(directory, HAPROXY, "-db", "-f", "haproxy.cfg");
  }

  private static String quote(String pattern) throws IOException {
    Matcher found = Pattern.compile(pattern).matcher(Files.readString(DOCS.resolve(PAGE)));
    assertTrue(found.find(), pattern);
    return found.group();
  }

  private static URI url(int port) {
    return URI.create("redis://:" + PASSWORD + "@127.0.0.1:" + port);
  }

  // ---------------------------------------------------------------- faults

  private void freezeTheLeader(Program proxy) throws IOException {
    int leader = processes.awaitSettled(VOTERS);
    processes.process(leader).pause();
    awaitProgress("the leader is frozen");
    awaitRedisPySkips(leader);
    processes.process(leader).resume();
    awaitProxyUses(VOTERS, proxy);
  }

  private void cutOffTheLeader(Program proxy) {
    int leader = processes.awaitSettled(VOTERS);
    try (Jedis operator = processes.connect(leader)) {
      without(leader, ALL).forEach(id -> operator.sendCommand(ClientPorts.SYNOD, "CUT", "" + id));
      awaitProgress("the leader is cut off");
      awaitProxyUses(without(leader, VOTERS), proxy);
      operator.sendCommand(ClientPorts.SYNOD, "HEAL");
    }
  }

  private static List<Integer> without(int id, List<Integer> ids) {
    return ids.stream().filter(other -> other != id).toList();
  }

  // ---------------------------------------------------------------- checks

  private void awaitProgress(String when) {
    atMember.awaitProgress(when);
    atProxy.awaitProgress(when);
    atMember.assertUndisturbed();
  }

  private void awaitProxyUses(List<Integer> ids, Program proxy) {
    Await.until("HAProxy uses only " + ids, () -> reachedByProxy().equals(ids), proxy::lastLines);
  }

  /** The replicas that new connections reach in two rounds; empty if a connection fails. */
  private List<Integer> reachedByProxy() {
    Set<Integer> reached = new TreeSet<>();
    for (int i = 0; i < 2 * VOTERS.size(); i++) {
      try (Jedis jedis = new Jedis(url(proxyPort))) {
        reached.add(Integer.valueOf(jedis.clusterMyId()));
      } catch (JedisException notYet) {
        return List.of();
      }
    }
    return List.copyOf(reached);
  }

  /** With {@code sentinel_kwargs}, the sentinels get no timeout but the one that it names. */
  private void awaitRedisPySkips(int frozen) throws IOException {
    String advice = quote("(?<=sentinel_kwargs=)\\{.*?}");
    String script =
        """
        import sys
        from redis import Sentinel
        from redis.backoff import NoBackoff
        from redis.retry import Retry
        advice, password, *ports = sys.argv[1:]
        addresses = [("127.0.0.1", int(port)) for port in ports] * 10
        options = dict(eval(advice), password=password)
        Sentinel(addresses, sentinel_kwargs=options).discover_master("synod")
        """;
    Programs.run(
        directory,
        Programs.PYTHON,
        "-c",
        script,
        advice,
        PASSWORD,
        "" + processes.clientPort(frozen),
        "" + processes.clientPort(MEMBER));
  }

  /** A client for Cluster finds only the voters, and the member at which it begins. */
  private void assertMemberIsHidden() {
    for (int id : ALL) {
      List<?> followers = (List<?>) processes.call(id, "SENTINEL", "REPLICAS", "synod");
      assertEquals(VOTERS.size() - 1, followers.size(), "at replica " + id);
    }
    assertFalse(foundByLettuceAt(1).contains(MEMBER));
    assertTrue(foundByLettuceAt(MEMBER).stream().anyMatch(VOTERS::contains));
  }

  private List<Integer> foundByLettuceAt(int id) {
    try (var client = RedisClusterClient.create(url(processes.clientPort(id)).toString())) {
      return CountingPrograms.retry(client::getPartitions).stream()
          .map(node -> Integer.valueOf(node.getNodeId()))
          .toList();
    }
  }
}

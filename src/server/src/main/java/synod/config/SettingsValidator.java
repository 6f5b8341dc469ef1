package synod.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigOrigin;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import synod.config.Settings.Member;
import synod.paxos.ReplicaId;

/**
 * Checks the rules between keys. It skips a rule if one of its keys has a problem already, since it
 * would only report that problem twice.
 */
final class SettingsValidator {
  private static final long QUEUED_VALUE = 1 << 20;
  private static final int MAX_PORT = 65_535;

  private final Settings settings;
  private final BadSettings.Problems problems;
  private final Config config;

  SettingsValidator(Settings settings, BadSettings.Problems problems, Config config) {
    this.settings = settings;
    this.problems = problems;
    this.config = config;
  }

  void validate(SettingsReader.Use use) {
    uniqueReplicas();
    quorums();
    times();
    sizes();
    protection(use == SettingsReader.Use.REPLICA && settings.server().password().isEmpty());
  }

  private void uniqueReplicas() {
    Set<ReplicaId> ids = new TreeSet<>();
    Set<String> addresses = new TreeSet<>();
    for (int i = 0; i < settings.replicas().size(); i++) {
      Member member = settings.replicas().get(i);
      String path = "replicas[" + i + "].";
      unique(path + "id", ids.add(member.id()), "an id that no other replica has");
      String address = member.host() + ":";
      String allowed = "a port that nothing else on " + Redaction.value(member.host()) + " has";
      unique(path + "artery-port", addresses.add(address + member.arteryPort()), allowed);
      unique(path + "link-port", addresses.add(address + member.linkPort()), allowed);
      unique(path + "client-port", addresses.add(address + member.clientPort()), allowed);
      uniqueListeners(path, member);
    }
    settings.replicas().forEach(member -> sentinelPort(member, addresses));
  }

  /** Replicas in containers may all listen at the same address, so each is checked alone. */
  private void uniqueListeners(String path, Member member) {
    if (Stream.of("artery-port", "link-port", "client-port")
        .anyMatch(k -> problems.has(path + k))) {
      return;
    }
    Listen at = member.listen();
    String allowed = "a port at which this replica listens for nothing else";
    unique(path + "listen.link-port", at.linkPort() != at.arteryPort(), allowed);
    unique(path + "listen.client-port", !isForReplicas(at, at.clientPort()), allowed);
  }

  private static boolean isForReplicas(Listen at, int port) {
    return port == at.arteryPort() || port == at.linkPort();
  }

  private void sentinelPort(Member member, Set<String> addresses) {
    String key = "discovery.sentinel-port-offset";
    int offset = settings.discovery().sentinelPortOffset();
    if (offset == 0 || problems.has(key)) {
      return;
    }
    Listen at = member.listen();
    int port = at.clientPort() + offset;
    int highest = Math.max(port, member.announced().sentinelPort(offset));
    boolean isAtItsHost =
        at.clientHost().equals(member.host()) && at.clientPort() == member.clientPort();
    if (highest > MAX_PORT
        || isForReplicas(at, port)
        || (isAtItsHost && !addresses.add(member.host() + ":" + port))) {
      problems.add(
          config.getValue(key),
          key,
          String.format(
              Locale.ROOT,
              "= %d gives replica %s the port %d",
              offset,
              member.id(),
              highest > MAX_PORT ? highest : port),
          "an offset that leads to a port up to 65535 that nothing else on the host has");
    }
  }

  /** Only certificates protect the ports for replicas. A password protects that for clients too. */
  private void protection(boolean lacksPassword) {
    if (settings.security().insecure() || settings.security().certificates().isPresent()) {
      return;
    }
    for (int i = 0; i < settings.replicas().size(); i++) {
      Member member = settings.replicas().get(i);
      Listen at = member.listen();
      String path = "replicas[" + i + "].";
      if (!HostAddress.isLoopback(at.host())) {
        String key = at.host().equals(member.host()) ? "host" : "listen.host";
        unprotected(path + key, at.host() + " without tls.certificates", "");
        return;
      }
      if (!HostAddress.isLoopback(at.clientHost()) && lacksPassword) {
        unprotected(
            path + "listen.client-host",
            at.clientHost() + " without a password or tls.certificates",
            "clients.requirepass, or ");
        return;
      }
    }
  }

  private void unprotected(String key, String found, String alsoAllowed) {
    if (!problems.has(key)) {
      problems.add(
          config.getValue("replicas"),
          key,
          "= " + found,
          "127.0.0.1, or "
              + alsoAllowed
              + "certificates ('"
              + System.getProperty("synod.called", "run-cluster.sh")
              + " certificates' makes them), or insecure = true, with which everybody who reaches"
              + " the ports reads and changes everything");
    }
  }

  private void unique(String key, boolean fresh, String allowed) {
    if (!fresh && !problems.has(key)) {
      String found = "= " + settings.effective().get(key) + " is taken";
      problems.add(config.getValue("replicas"), key, found, allowed);
    }
  }

  private void quorums() {
    int replicas = settings.replicas().size();
    rule(
        settings.quorums().meet(Math.max(1, replicas)) || problems.has("replicas"),
        "quorums.phase1",
        "quorums.phase2",
        "together more than the " + replicas + " replicas, so that the two quorums overlap");
  }

  private void times() {
    Settings.Liveness live = settings.liveness();
    rule(
        atMost(live.tick(), live.keepAlive()),
        "liveness.tick",
        "liveness.keep-alive",
        "a tick no longer than keep-alive, which it drives");
    rule(
        atMost(live.tick(), live.heartbeat()),
        "liveness.tick",
        "liveness.heartbeat",
        "a tick no longer than the heartbeat, which it drives");
    rule(
        atMost(live.keepAlive().multipliedBy(3), live.suspect()),
        "liveness.suspect",
        "liveness.keep-alive",
        "at least three times keep-alive, or one lost message would start an election");
    rule(
        atMost(live.suspect(), live.leaderTimeout()),
        "liveness.leader-timeout",
        "liveness.suspect",
        "no less than suspect, or a leader would step down before it is suspected");
    rule(
        atMost(settings.proposing().retransmit().multipliedBy(2), live.leaderTimeout()),
        "liveness.leader-timeout",
        "proposer.retransmit",
        "at least twice retransmit, or one lost message would end a leadership");
    rule(
        atMost(settings.proposing().patience(), settings.proposing().retransmit()),
        "proposer.patience",
        "proposer.retransmit",
        "no more than retransmit, after which the leader asks all replicas anyway");
    rule(
        atMost(settings.ring().pingInterval().multipliedBy(2), live.suspect()),
        "ring.ping-interval",
        "liveness.suspect",
        "at most half of suspect, or a running replica would seem unreachable");
    rule(
        atMost(settings.ring().hopTimeout(), live.suspect()),
        "ring.hop-timeout",
        "liveness.suspect",
        "no more than suspect, or one hop would outlast the election timeout");
    rule(
        atMost(settings.gateway().retry(), settings.gateway().commandTimeout()),
        "gateway.retry",
        "gateway.command-timeout",
        "a retry before the command times out");
  }

  private void sizes() {
    // Each queue takes one larger value when it has room at all.
    long largest =
        settings.server().maxKey() + Math.min(settings.server().maxValue(), QUEUED_VALUE);
    room("proposer.max-waiting", settings.proposing().maxWaiting() >= largest);
    room("gateway.max-pending", settings.gateway().maxPending() >= largest);
    room("clients.max-in-flight", settings.server().maxInFlight() >= largest);
    long request = settings.server().maxInFlight();
    roomForARequest("clients.max-memory", settings.server().maxMemory() >= request);
    roomForARequest("links.max-queue", settings.links().maxQueue() >= request);
    roomForARequest("links.max-mailbox", settings.links().maxMailbox() >= request);
    rule(
        settings.links().maxMessage() >= settings.proposing().maxBatch(),
        "links.max-message",
        "proposer.max-batch",
        "no less than max-batch, or no batch of that size would arrive");
    roomForARequest("links.max-message", settings.links().maxMessage() >= request);
  }

  private void roomForARequest(String key, boolean fits) {
    rule(fits, key, "clients.max-in-flight", "enough for the requests of one connection");
  }

  private void room(String key, boolean fits) {
    rule(fits, key, "clients.max-value", "enough for a key and a value of that size, or of 1 MiB");
  }

  private void rule(boolean holds, String key, String other, String allowed) {
    if (!holds && !problems.has(key) && !problems.has(other)) {
      String found =
          "= "
              + settings.effective().get(key)
              + " with "
              + other
              + " = "
              + settings.effective().get(other);
      problems.add(origin(key, other), key, found, allowed);
    }
  }

  private ConfigOrigin origin(String key, String other) {
    String given = config.hasPath(key) ? key : other;
    return config.hasPath(given) ? config.getValue(given).origin() : config.origin();
  }

  private static boolean atMost(Duration shorter, Duration longer) {
    return shorter.compareTo(longer) <= 0;
  }
}

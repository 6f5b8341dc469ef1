package synod;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import synod.diagnostics.RoleName;
import synod.diagnostics.Status;
import synod.paxos.ReplicaId;
import synod.replica.api.Diagnostics;
import synod.replica.api.Replica;
import synod.replica.api.ReplicatedStore;
import synod.store.log.Outcome;
import synod.transport.EventLoop;

/**
 * Tells a service manager when this replica is ready, and in a line who leads.
 *
 * <p>A replica is ready when the store serves through it and it votes: then the next one may be
 * restarted. It is ready as well if the store does not serve after a timeout. The others may run on
 * machines that start later, and a start that waits for them would hold up this machine.
 */
final class ServiceReport {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /**
   * The timeout while another replica leads: the next one must not restart before this one is back.
   */
  private static final Duration CATCH_UP = Duration.ofMinutes(10);

  private final Diagnostics replica;
  private final ReplicatedStore data;
  private final EventLoop loop;
  private final Consumer<List<String>> manager;
  private final Duration timeout;
  private final long begun;

  // Only the thread of the loop uses these.
  private boolean isServing;
  private boolean isReady;
  private boolean hasEnded;
  private String told = "";

  private ServiceReport(
      Replica replica, EventLoop loop, Consumer<List<String>> manager, Duration timeout) {
    this.replica = replica;
    this.data = replica;
    this.loop = loop;
    this.manager = manager;
    this.timeout = timeout;
    this.begun = loop.now();
  }

  static ServiceReport begin(
      Replica replica, EventLoop loop, Consumer<List<String>> manager, Duration timeout) {
    ServiceReport report = new ServiceReport(replica, loop, manager, timeout);
    loop.run(report::ask);
    loop.run(report::tell);
    return report;
  }

  /** Tells why the replica ends. It says nothing more after that. */
  void end(String why) {
    loop.run(() -> {
      hasEnded = true;
      manager.accept(List.of("STOPPING=1", "STATUS=" + why));
    });
  }

  /** A read is answered once a quorum has confirmed the leader, and this replica has caught up. */
  private void ask() {
    data.read(outcome ->
        loop.run(() -> {
          isServing = outcome instanceof Outcome.Done;
          if (isServing) {
            report();
          } else {
            later(this::ask);
          }
        }));
  }

  private void tell() {
    report();
    later(this::tell);
  }

  private void later(Runnable task) {
    if (!hasEnded) {
      loop.after(INTERVAL, task);
    }
  }

  private void report() {
    List<String> news = new ArrayList<>();
    Status status = replica.status();
    if (!isReady && ((isServing && votesOrLearns(status)) || hasTimedOut(status))) {
      isReady = true;
      news.add("READY=1");
    }
    String text = describe(status);
    if (!text.equals(told)) {
      told = text;
      news.add("STATUS=" + text);
    }
    if (!news.isEmpty() && !hasEnded) {
      manager.accept(news);
    }
  }

  private boolean hasTimedOut(Status status) {
    boolean catchesUp =
        !isServing
            && voters().contains(replica.self())
            && status.leader().filter(leader -> !leader.equals(status.self())).isPresent();
    return loop.now() - begun > TimeUnit.NANOSECONDS.convert(catchesUp ? CATCH_UP : timeout);
  }

  private boolean votesOrLearns(Status status) {
    return state(status, RoleName.ACCEPTOR).equals("voting") || !voters().contains(replica.self());
  }

  private List<ReplicaId> voters() {
    return replica.members().voters().replicas();
  }

  private static String state(Status status, RoleName name) {
    return status.roles().stream()
        .filter(role -> role.name() == name)
        .map(Status.Role::state)
        .findFirst()
        .orElse("");
  }

  private String describe(Status status) {
    Optional<ReplicaId> leader = status.leader();
    // A replica that starts takes itself for the leader until it has heard of one.
    boolean leads =
        leader.equals(Optional.of(status.self()))
            && state(status, RoleName.PROPOSER).equals("leading");
    if (leads) {
      return "leads";
    }
    if (leader.isPresent() && !leader.get().equals(status.self())) {
      return "follows replica " + leader.get() + ", which leads";
    }
    long others = voters().stream().filter(id -> !id.equals(status.self())).count();
    long reached =
        status.ring().stream()
            .filter(peer -> peer.reachable() && !peer.id().equals(status.self()))
            .filter(peer -> voters().contains(peer.id()))
            .count();
    String reach = ", and this one reaches " + reached + " of the " + others + " others";
    return "does not serve: no replica leads" + (others == 0 ? "" : reach);
  }
}

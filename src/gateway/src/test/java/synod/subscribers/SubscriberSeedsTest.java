package synod.subscribers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.log.Outcome;

/**
 * Clients come and go at three replicas. Reports are late, refused or of unknown outcome, replicas
 * crash or are cut off, and the commands that end their counts are late as well.
 */
final class SubscriberSeedsTest {
  private static final List<Topic> TOPICS =
      List.of(
          topic(Topic.Kind.CHANNEL, "a"),
          topic(Topic.Kind.CHANNEL, "b"),
          topic(Topic.Kind.PATTERN, "a*"),
          topic(Topic.Kind.SHARD, "a"),
          // Two of these fill a report.
          topic(Topic.Kind.CHANNEL, "c".repeat(40_000)),
          topic(Topic.Kind.CHANNEL, "d".repeat(40_000)));

  private static final Outcome UNKNOWN = new Outcome.Unknown(1, 1, "no answer");

  private final StateMachineFixture state = new StateMachineFixture();
  private final List<Host> hosts = List.of(new Host(1), new Host(2), new Host(3));
  private final Absences absences = new Absences();
  private final List<Command> lateEnds = new ArrayList<>();
  private long now;

  private record Client(Topic topic, long change) {}

  /** A replica with its clients, and its reports in flight. */
  private final class Host {
    private final ReplicaId id;
    private final List<Client> clients = new ArrayList<>();
    private Reporter reporter;
    private final Deque<Reporter.Report> sent = new ArrayDeque<>();
    private final Deque<Runnable> outcomes = new ArrayDeque<>();
    private boolean isReached = true;

    /** Its counts were ended, and it has not looked at its state since. */
    private boolean isWrittenOff;

    Host(int number) {
      id = new ReplicaId(number);
      reporter = new Reporter(id);
    }

    long count(Topic topic) {
      return clients.stream().filter(client -> client.topic().equals(topic)).count();
    }

    void subscribe(Topic topic) {
      reporter.set(topic, count(topic) + 1);
      clients.add(new Client(topic, reporter.lastChange()));
    }

    void unsubscribe(int client) {
      Topic topic = clients.remove(client).topic();
      reporter.set(topic, count(topic));
    }

    void crash() {
      clients.clear();
      reporter = new Reporter(id);
      sent.clear();
      outcomes.clear();
    }

    /**
     * Sends, applies or answers a report. {@code fault} 0 loses it, 1 loses its answer, and 2 has
     * its answer overtake the earlier ones.
     */
    void advance(int fault) {
      if (!outcomes.isEmpty() && (sent.isEmpty() || fault > 4)) {
        outcomes.remove().run();
      } else if (!sent.isEmpty()) {
        Reporter.Report report = sent.remove();
        Outcome done = fault == 0 ? UNKNOWN : new Outcome.Done(state.applyOne(report.command()));
        Runnable answer = () -> reporter.ended(report, fault == 1 ? UNKNOWN : done);
        if (fault == 2) {
          outcomes.addFirst(answer);
        } else {
          outcomes.addLast(answer);
        }
      } else {
        var next = reporter.next(state.machine().registrations().getOrDefault(id, 0L));
        next.ifPresent(sent::add);
        isWrittenOff &= next.filter(report -> report.command().registration() != 0).isPresent();
      }
    }

    long confirmed(Topic topic) {
      return clients.stream()
          .filter(client -> !isWrittenOff && client.topic().equals(topic))
          .filter(client -> reporter.hasReported(client.change()))
          .count();
    }
  }

  private static Topic topic(Topic.Kind kind, String name) {
    return new Topic(kind, Bytes.utf8(name));
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, 12);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void confirmedSubscribersAreCountedAndInTheEndOnlyThese(int seed) {
    Random random = new Random(seed);
    for (int step = 0; step < 600; step++) {
      step(hosts.get(random.nextInt(hosts.size())), random);
      for (Topic topic : TOPICS) {
        long confirmed = hosts.stream().mapToLong(host -> host.confirmed(topic)).sum();
        assertTrue(counted(topic) >= confirmed, "step " + step);
      }
    }

    Host dead = hosts.get(0);
    dead.crash();
    hosts.forEach(host -> host.isReached = host != dead);
    for (int round = 0; round < 80; round++) {
      pass(500);
      while (!lateEnds.isEmpty()) {
        end(0);
      }
      hosts.stream().filter(host -> host != dead).forEach(host -> host.advance(-1));
    }

    for (Topic topic : TOPICS) {
      assertEquals(hosts.stream().mapToLong(host -> host.count(topic)).sum(), counted(topic));
    }
    long ofA = counted(TOPICS.get(0)) + counted(TOPICS.get(2));
    assertEquals(new Reply.Int(ofA), state.call("publish a x"));
    assertTrue(state.machine().audit().isUsable());
  }

  private void step(Host host, Random random) {
    int choice = random.nextInt(100);
    if (choice < 20) {
      host.subscribe(TOPICS.get(random.nextInt(TOPICS.size())));
    } else if (choice < 35 && !host.clients.isEmpty()) {
      host.unsubscribe(random.nextInt(host.clients.size()));
    } else if (choice < 45) {
      host.reporter.nextAtOnce().ifPresent(host.sent::add);
    } else if (choice < 88) {
      host.advance(random.nextInt(8));
    } else if (choice < 89) {
      host.crash();
    } else if (choice < 92) {
      host.isReached = !host.isReached;
    } else if (choice < 97) {
      pass(random.nextInt(2000));
    } else if (!lateEnds.isEmpty()) {
      end(random.nextInt(lateEnds.size()));
    }
  }

  private void pass(long ms) {
    now += ms;
    lateEnds.addAll(
        absences.check(
            now, state.machine().registrations(), id -> hosts.get(id.number() - 1).isReached));
  }

  private void end(int index) {
    var end = (Command.Subscribers) lateEnds.remove(index);
    long stored = state.machine().registrations().getOrDefault(end.replica(), 0L);
    hosts.get(end.replica().number() - 1).isWrittenOff |= stored == end.registration();
    state.applyOne(end);
  }

  private long counted(Topic topic) {
    return state.machine().inspect(0, database -> database.subscribers().count(topic));
  }

  @Test
  void clientsThatComeAndGoWithoutAQuorumLeaveNothingBehind() {
    Host host = hosts.get(0);
    for (int i = 0; i < 1000; i++) {
      host.subscribe(topic(Topic.Kind.CHANNEL, "c" + i));
      host.advance(0);
      host.unsubscribe(0);
    }

    assertTrue(host.reporter.size() <= 2, "entries: " + host.reporter.size());
  }
}

package synod.store.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Answer.SessionAnswer.Reason;
import synod.store.log.AnswerCodec;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.SessionId;

/**
 * Runs several sessions of clients over several gateways whose messages are lost, duplicated,
 * delayed and reordered, and compares the answers with a simple model. Each number of a session
 * increments a key of its own, so a second effect is visible (I9). {@code -Dsessions.seed=N} runs
 * one seed.
 */
@Tag("slow")
class SessionSeedsTest {
  private static final int SEEDS = 300;
  private static final int STEPS = 400;

  @Test
  void everyNumberTakesEffectOnceAndKeepsItsOutcome() {
    int only = Integer.getInteger("sessions.seed", -1);
    int repeats = 0;
    for (int seed = Math.max(only, 0); seed < (only < 0 ? SEEDS : only + 1); seed++) {
      repeats += run(seed);
    }
    assertEquals(true, only >= 0 || repeats > SEEDS, "hardly a command came twice: " + repeats);
  }

  private static int run(int seed) {
    Run run = new Run(seed);
    try {
      for (int i = 0; i < STEPS; i++) {
        run.step();
      }
      run.compare();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("seed " + seed, e);
    }
    return run.model.repeats;
  }

  /** The commands of one gateway, in order. Each may arrive at any time and more than once. */
  private record Sender(long session, List<Command> sent) {}

  private static final class Run {
    private final SplittableRandom random;
    private final SessionFixture log = new SessionFixture();
    private final ReferenceModel model = new ReferenceModel();
    private final List<Sender> gateways = new ArrayList<>();

    Run(int seed) {
      random = new SplittableRandom(seed);
      for (int replica = 1; replica <= 3; replica++) {
        gateways.add(
            new Sender(new SessionId(new ReplicaId(replica), 1).value(), new ArrayList<>()));
      }
    }

    void step() {
      if (random.nextInt(40) == 0) {
        log.reopen();
      }
      long passed =
          random.nextInt(60) == 0 ? SessionFixture.LIMITS.timeoutMs() : random.nextInt(20);
      log.advance(passed);
      model.time += passed;
      Sender from = gateways.get(random.nextInt(gateways.size()));
      from.sent().add(request());
      int last = from.sent().size();
      boolean inTime = random.nextInt(3) > 0;
      int number = inTime ? Math.min(model.next(from), last) : 1 + random.nextInt(last);
      deliver(from, number);
    }

    private SessionRequest request() {
      long session = 1L + random.nextInt(Math.max(1, (int) model.opened));
      long number = 1L + random.nextInt(8);
      return switch (random.nextInt(20)) {
        case 0, 1, 2 -> new SessionRequest.Open(SessionFixture.LIMITS);
        case 3 -> new SessionRequest.Close(session);
        case 4 -> new SessionRequest.Resume(session);
        case 5, 6, 7 -> new SessionRequest.GetOutcome(session, number);
        default -> {
          long below = random.nextInt(8) == 0 ? random.nextInt((int) number) : 0;
          Command add = SessionFixture.increment(session + "/" + number);
          yield new SessionRequest.Execute(
              new Command.Numbered(new CommandId(session, number, below), add));
        }
      };
    }

    private void deliver(Sender from, int number) {
      Command command = from.sent().get(number - 1);
      CommandId id = new CommandId(from.session(), number, 0);

      List<CommandResult> replies = log.apply(id, command);

      Optional<Answer> expected = model.apply(from, number, command);
      assertEquals(expected, replies.stream().map(r -> AnswerCodec.decode(r.answer())).findFirst());
    }

    void compare() {
      model.effects.forEach(key -> assertEquals(1, log.count(key), key));
      assertEquals(model.effects.size(), log.machine().summary().keys());
      assertEquals(log.machine().audit().counted(), log.machine().summary());
    }
  }

  /** A complete history, by session and number. */
  private static final class ReferenceModel {
    private final TreeMap<Long, Long> deadlines = new TreeMap<>();
    private final TreeMap<String, Answer> outcomes = new TreeMap<>();
    private final TreeMap<Long, Long> below = new TreeMap<>();
    private final TreeMap<Long, Long> above = new TreeMap<>();
    private final TreeSet<String> effects = new TreeSet<>();
    private final TreeMap<Long, List<Answer>> carried = new TreeMap<>();
    private long opened;
    private long time = 1;
    private int repeats;

    int next(Sender gateway) {
      return 1 + carried.getOrDefault(gateway.session(), List.of()).size();
    }

    Optional<Answer> apply(Sender from, int number, Command command) {
      List<Answer> before = carried.computeIfAbsent(from.session(), s -> new ArrayList<>());
      deadlines.values().removeIf(deadline -> deadline < time);
      if (number > before.size() + 1) {
        return Optional.empty();
      }
      if (number == before.size() + 1) {
        before.add(answer((SessionRequest) command));
      }
      return Optional.of(before.get(number - 1));
    }

    private Answer answer(SessionRequest request) {
      if (request instanceof SessionRequest.Open) {
        if (deadlines.size() == SessionFixture.LIMITS.maxSessions()) {
          deadlines.values().remove(Collections.min(deadlines.values()));
        }
        return alive(++opened);
      }
      if (request instanceof SessionRequest.Close close) {
        deadlines.remove(close.session());
        return Answers.OK;
      }
      if (request instanceof SessionRequest.Resume resume) {
        return lives(resume.session()) ? alive(resume.session()) : expired();
      }
      if (request instanceof SessionRequest.GetOutcome question) {
        return lives(question.session()) ? outcome(question) : expired();
      }
      CommandId id = ((SessionRequest.Execute) request).numbered().id();
      return lives(id.session()) ? once(id) : expired();
    }

    private boolean lives(long session) {
      return deadlines.containsKey(session);
    }

    private static Answer expired() {
      return SessionFixture.refusal(Reason.EXPIRED);
    }

    private Answer alive(long session) {
      used(session);
      long next = Math.max(1, Math.max(below(session), above.getOrDefault(session, 1L)));
      return new SessionAnswer.Alive(session, SessionFixture.LIMITS.timeoutMs(), next);
    }

    private void used(long session) {
      deadlines.put(session, time + SessionFixture.LIMITS.timeoutMs());
    }

    private long below(long session) {
      return below.getOrDefault(session, 0L);
    }

    private Answer outcome(SessionRequest.GetOutcome asked) {
      used(asked.session());
      String name = asked.session() + "/" + asked.number();
      if (asked.number() < below(asked.session())) {
        return SessionFixture.refusal(Reason.FORGOTTEN);
      }
      outcomes.computeIfAbsent(name, n -> known(asked, SessionFixture.refusal(Reason.SEALED)));
      Answer outcome = outcomes.getOrDefault(name, expired());
      return outcome instanceof Answer.Replied ? SessionFixture.applied(outcome) : outcome;
    }

    private Answer known(SessionRequest.GetOutcome number, Answer outcome) {
      above.merge(number.session(), number.number() + 1, Math::max);
      return outcome;
    }

    private Answer once(CommandId id) {
      used(id.session());
      below.merge(id.session(), id.answeredBelow(), Math::max);
      String name = id.session() + "/" + id.number();
      if (id.number() < below(id.session())) {
        return SessionFixture.refusal(Reason.FORGOTTEN);
      }
      if (outcomes.containsKey(name)) {
        repeats++;
      } else {
        effects.add(name);
        outcomes.put(
            name,
            known(new SessionRequest.GetOutcome(id.session(), id.number()), Answers.integer(1)));
      }
      return outcomes.getOrDefault(name, expired());
    }
  }
}

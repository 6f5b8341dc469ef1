package synod.tools.sim.spec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.spec.SpecTrace.Step;

/**
 * Writes messages as steps of a {@link SpecTrace}, and ballots, slots and batches as values of
 * TLA+. Batches become numbers, those without commands negative ones. Rounds and slots are counted
 * from those that the world begins with, since the integers of TLC have 32 bits.
 */
final class SpecValues {
  private final WorldSettings settings;
  private final Map<Batch, Integer> batches = new HashMap<>();

  SpecValues(WorldSettings settings) {
    this.settings = settings;
  }

  long slot(long slot) {
    return slot - settings.get(Knob.SLOT);
  }

  String ballot(Ballot ballot) {
    boolean promised = settings.is(Knob.VOTED) && settings.get(Knob.ROUND) > 0;
    long before = promised ? settings.get(Knob.ROUND) - 1 : 0;
    long round = ballot.equals(Ballot.NONE) ? 0 : ballot.round() - before;
    return "<<" + round + ", " + ballot.replica() + ">>";
  }

  int value(Batch batch) {
    int number = batches.computeIfAbsent(batch, none -> batches.size() + 1);
    return batch.noOp() ? -number : number;
  }

  String accepted(Stream<Acceptance> all) {
    return all.map(
            a -> "<<" + slot(a.slot()) + ", " + ballot(a.ballot()) + ", " + value(a.batch()) + ">>")
        .collect(set());
  }

  static Collector<CharSequence, ?, String> set() {
    return Collectors.joining(", ", "{", "}");
  }

  // ---------------------------------------------------------------- messages

  /** The steps that a message shows; none if the specification does not know the message. */
  List<Step> steps(int self, Message message) {
    if (message instanceof Message.Prepare prepare) {
      return List.of(Step.of("prepare", self).with("b", ballot(prepare.ballot())));
    } else if (message instanceof Message.Promise promise) {
      return List.of(promise(self, promise));
    } else if (message instanceof Message.Rejected rejected) {
      return List.of(
          Step.of("rejected", self)
              .with("b", ballot(rejected.ballot()))
              .with("p", ballot(rejected.promised())));
    } else if (message instanceof Message.Accept accept) {
      return List.of(
          step("chosen", self, accept.ballot(), accept.chosen()),
          step("accept", self, accept.ballot(), accept.slot()).with("v", value(accept.batch())));
    } else if (message instanceof Message.Accepted accepted) {
      return List.of(step("accepted", self, accepted.ballot(), accepted.slot()));
    } else if (message instanceof Message.SlotChosen counted) {
      return List.of(step("counted", self, counted.ballot(), counted.slot()));
    } else if (message instanceof Message.Chosen chosen) {
      return List.of(step("chosen", self, chosen.ballot(), chosen.chosen()));
    } else if (message instanceof Message.Learned learned) {
      return learned(self, learned);
    }
    return List.of();
  }

  private Step step(String kind, int self, Ballot ballot, long slot) {
    return Step.of(kind, self).with("b", ballot(ballot)).with("s", slot(slot));
  }

  private Step promise(int self, Message.Promise promise) {
    return Step.of("promise", self)
        .with("b", ballot(promise.ballot()))
        .with("from", slot(promise.from()))
        .with("next", promise.next() == 0 ? 0 : slot(promise.next()))
        .with("acc", accepted(promise.accepted().stream()))
        .with("t", slot(promise.truncated()));
  }

  private List<Step> learned(int self, Message.Learned learned) {
    List<Step> steps = new ArrayList<>();
    long slot = learned.from();
    for (Batch batch : learned.batches()) {
      steps.add(Step.of("learned", self).with("s", slot(slot)).with("v", value(batch)));
      slot++;
    }
    return steps;
  }
}

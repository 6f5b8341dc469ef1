package synod.tools.console.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.tools.console.FakeReplica.items;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;
import synod.tools.console.remote.Address;

final class StoreComparisonTest extends ConsoleFixture {

  /** The answers of a replica that remembers some slots, with other hashes from one slot on. */
  private record Answers(int first, int last, int differsFrom, boolean sound) {
    private static final int NEVER = Integer.MAX_VALUE;

    static Answers of(int first, int last) {
      return new Answers(first, last, NEVER, true);
    }

    String answer(List<String> arguments) {
      return switch (arguments.get(1)) {
        case "HASH" -> items(IntStream.rangeClosed(first, last).mapToObj(this::hashes).toList());
        case "LOG" -> items(List.of(arguments.get(2) + " 1000 1 " + batch(arguments.get(2))));
        default -> items(List.of("sound", sound ? "yes" : "no", "told", "a b", "counted", "a c"));
      };
    }

    private String hashes(int slot) {
      return slot + (slot < differsFrom ? " 00aa " : " 00bb ") + slot + " 00dd";
    }

    private String batch(String slot) {
      return Integer.parseInt(slot) < differsFrom ? "put a=1" : "put a=2";
    }
  }

  private boolean verify(Answers... answers) throws IOException {
    List<FakeReplica> replicas = new ArrayList<>();
    List<Address> addresses = new ArrayList<>();
    for (Answers one : answers) {
      FakeReplica replica = new FakeReplica(one::answer);
      replicas.add(replica);
      addresses.add(replica.address(replicas.size()));
    }
    addresses.add(FakeReplica.closed(9));
    try {
      return commands(addresses.toArray(Address[]::new)).run("verify");
    } finally {
      replicas.forEach(FakeReplica::close);
    }
  }

  private void assertPrinted(String expected) {
    String text = output() + "\n";
    assertTrue(text.contains(expected), text);
  }

  @Test
  void comparesReplicasAtTheirCommonSlots() throws IOException {
    assertTrue(verify(Answers.of(1, 20), Answers.of(5, 30)), this::output);

    assertPrinted("equal: slots 5 to 20 at 2 replicas");
    assertPrinted("no answer: replica 9");
    assertPrinted("replica 2 has read its whole store");
  }

  @Test
  void printsTheFirstDifferentSlotWithItsBatches() throws IOException {
    assertFalse(verify(Answers.of(1, 20), new Answers(3, 19, 12, true), Answers.of(1, 20)));

    assertPrinted("the stores DIFFER from slot 12 on");
    assertPrinted("put a=1");
    assertPrinted("put a=2");
  }

  @Test
  void saysIfTheOldestCommonSlotDiffers() throws IOException {
    assertFalse(verify(Answers.of(1, 20), new Answers(3, 19, 1, true)));

    assertPrinted("an earlier one may differ too");
  }

  @Test
  void namesAReplicaWhoseStoreDoesNotMatchItsHash() throws IOException {
    assertFalse(verify(Answers.of(1, 20), new Answers(1, 20, Answers.NEVER, false)));

    assertPrinted("equal: slots 1 to 20");
    assertPrinted("the store of replica 2 does not match its hash");
  }

  @Test
  void namesAReplicaThatHasNothing() throws IOException {
    assertFalse(verify(Answers.of(1, 20), Answers.of(1, 0)));

    assertPrinted("equal: slots 1 to 20 at 1 replicas");
    assertPrinted("replica 2 has nothing yet");
  }

  @Test
  void failsIfNoReplicaAnswers() throws IOException {
    assertFalse(verify());

    assertPrinted("no replica answers");
  }
}

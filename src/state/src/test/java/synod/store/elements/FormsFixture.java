package synod.store.elements;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.store.Audit;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.tables.FrozenLeaves;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/** A state machine, and the checks that the tests of this package share. */
abstract class FormsFixture {
  /** The end of a script that exceeds its memory, and so is undone. */
  static final String FAIL = " string.rep('x', 2^30)";

  final StateMachineFixture state = new StateMachineFixture();

  static List<Bytes> bytes(List<String> words) {
    return words.stream().map(Bytes::utf8).toList();
  }

  static Command command(List<String> words) {
    return new Command.Call(bytes(words), StateMachineFixture.LIMITS);
  }

  static Command script(String text) {
    return command(List.of("eval", text, "0"));
  }

  static Command transaction(List<List<String>> requests) {
    return new Command.Transaction(
        List.of(), requests.stream().map(FormsFixture::bytes).toList(), StateMachineFixture.LIMITS);
  }

  /** After these requests, its replies exceed their limit. */
  static Command failingTransaction(List<List<String>> requests) {
    List<List<String>> all = new ArrayList<>(requests);
    all.add(List.of("setrange", "large", "90000", "x"));
    all.addAll(Collections.nCopies(100, List.of("get", "large")));
    return transaction(all);
  }

  List<String> call(Object... words) {
    return flat(state.call(bytes(Model.flat(List.of(words)))));
  }

  static List<String> flat(Answer answer) {
    return answer instanceof Answer.Refused refused
        ? List.of(refused.reason())
        : flat(((Answer.Replied) answer).reply());
  }

  /** All strings and numbers in a reply. It does a slow read now. */
  static List<String> flat(Reply reply) {
    if (reply instanceof Reply.Slow slow) {
      return flat(slow.read().get());
    } else if (reply instanceof Reply.Array array) {
      return flat(array.items());
    } else if (reply instanceof Reply.Members members) {
      return flat(members.items());
    } else if (reply instanceof Reply.Pairs pairs) {
      return flat(pairs.flat());
    } else if (reply instanceof Reply.Tuples tuples) {
      return flat(tuples.flat());
    } else if (reply instanceof Reply.ByKey byKey) {
      return flat(byKey.flat());
    } else if (reply instanceof Reply.Real real) {
      return List.of(Double.toString(real.value()));
    }
    boolean isNil = reply instanceof Reply.Nil || reply instanceof Reply.NoArray;
    return List.of(isNil ? Model.NIL : StateMachineFixture.shown(reply));
  }

  private static List<String> flat(List<Reply> replies) {
    List<String> all = new ArrayList<>();
    replies.forEach(reply -> all.addAll(flat(reply)));
    return all;
  }

  long records(Table table) {
    return state.store.tables().size(table);
  }

  /** Continues with the state as a snapshot has it. A snapshot shows no change after its start. */
  void throughSnapshot(Runnable meanwhile) {
    Audit before = state.machine().audit();
    assertTrue(before.isConsistent(), before::toString);
    Tables copy = new Tables();
    try (FrozenLeaves leaves = state.store.tables().leaves()) {
      meanwhile.run();
      leaves.forEach(copy::put);
    }
    assertEquals(before, Audit.of(copy));
    state.reopen();
  }

  /** Deletes the keys one by one, since a flush would hide the records that no key refers to. */
  void assertNothingStays() {
    call("keys", "*").forEach(key -> call("del", key));
    for (int slots = 0; slots < 1000 && records(Table.GARBAGE) > 0; slots++) {
      state.noOp();
    }
    for (Table table : List.of(Table.ELEMENTS, Table.ORDER, Table.RUNS, Table.GARBAGE)) {
      assertEquals(0, records(table), table.name());
    }
    assertTrue(state.machine().audit().isConsistent());
  }
}

package synod.tools.console.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import synod.tools.console.FakeReplica;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.shell.ConsoleCommand;

final class StoreWriterTest {

  @Test
  void repeatsOnlyTheGroupThatWasNotAnswered() throws IOException, ConsoleCommand.Failed {
    AtomicBoolean isBroken = new AtomicBoolean();
    try (FakeReplica replica =
            new FakeReplica(
                arguments ->
                    arguments.equals(List.of("DUMP", "b")) && !isBroken.getAndSet(true)
                        ? ""
                        : "+" + String.join(" ", arguments) + "\r\n");
        StoreWriter store = new StoreWriter(new ClusterClient(List.of(replica.address(1))))) {
      List<List<String>> commands = new ArrayList<>();
      for (String key : List.of("a", "b", "c")) {
        commands.add(List.of("PEXPIRETIME", key));
        commands.add(List.of("DUMP", key));
      }
      List<String> groups = new ArrayList<>();

      store.callGroups(
          2,
          commands,
          replies -> groups.add(replies.get(0).display() + ", " + replies.get(1).display()));

      assertEquals(
          List.of("PEXPIRETIME a, DUMP a", "PEXPIRETIME b, DUMP b", "PEXPIRETIME c, DUMP c"),
          groups);
      assertEquals(1, replica.requests().stream().filter(List.of("DUMP", "a")::equals).count());
    }
  }
}

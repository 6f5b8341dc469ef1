package synod.tools.console.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;
import synod.tools.console.remote.Address;
import synod.tools.load.LoadPlan;

final class BenchCommandTest extends ConsoleFixture {

  @ParameterizedTest
  @CsvSource({
    "PUT, 0.30, 4, 4.0, disk", // of 4 ms, the disk takes 3
    "GET, 0.30, 0, 0.4, network", // a get needs no disk
    "PUT, 0.30, 0, 9.0, processor", // most of the time is neither
    "PUT, 0.95, 0, 4.0, processor",
    "PUT, 0.30, 5, 4.0, host",
    "PUT, 0.95, 40, 9.0, host",
  })
  void namesWhatHoldsTheStoreBack(
      LoadPlan.Kind kind, double busy, int stolen, double medianMs, String limit) {
    BenchCommand.Use use = new BenchCommand.Use(busy, stolen);

    assertEquals(limit, new BenchCommand.Machine(3, 0.1, 2).limit(kind, use, medianMs));
  }

  private static String answer(List<String> arguments) {
    return switch (arguments.get(0)) {
      case "PING" -> "+PONG\r\n";
      case "GET" -> "$1\r\nx\r\n";
      case "DEL" -> ":1\r\n";
      default -> "+OK\r\n";
    };
  }

  @Tag("full")
  @Tag("tools")
  @Test
  void printsTheMachineAndTheStore() throws IOException {
    try (FakeReplica replica = new FakeReplica(BenchCommandTest::answer)) {
      assertTrue(commands(replica.address(1)).run("bench 1"), this::output);

      String table = output().replaceAll("[0-9.]+", "N").replaceAll(" +", " ");
      assertTrue(table.contains("disk N N a synced write in target"), this::output);
      assertTrue(table.contains("put, N clients N N N N N "), this::output);
      assertEquals("DEL", replica.requests().getLast().get(0));
    }
  }

  @Test
  void namesItsKeysIfTheStoreRefusesThem() throws IOException {
    try (FakeReplica replica =
        new FakeReplica(
            arguments -> arguments.get(0).equals("MSET") ? "-OOM full\r\n" : answer(arguments))) {
      assertFalse(commands(replica.address(1)).run("bench 1"));

      assertTrue(output().contains("OOM full; the keys synod:load:* may remain"), this::output);
    }
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, true", "127.0.1.1, true", "192.0.2.1, false"})
  void knowsTheAddressesOfThisMachine(String host, boolean isHere) {
    assertEquals(isHere, new Address(1, host, 7001).isOnThisMachine());
  }

  @Test
  void refusesWhatIsNoTime() {
    assertFalse(commands(new Address(1, "127.0.0.1", 1)).run("bench soon"));
    assertTrue(output().contains("seconds: a whole number from 1 to 3600"), this::output);
  }
}

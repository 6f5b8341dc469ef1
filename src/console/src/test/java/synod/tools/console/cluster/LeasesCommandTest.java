package synod.tools.console.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.tools.console.ConsoleFixture;
import synod.tools.console.FakeReplica;

final class LeasesCommandTest extends ConsoleFixture {
  private static FakeReplica replying(String reply) throws IOException {
    return new FakeReplica(arguments -> arguments.contains("LEASES") ? reply : "+OK\r\n");
  }

  @Test
  void showsWhatEachReplicaSays() throws IOException {
    String fields = "*6\r\n+leases\r\n+on\r\n+lease_ms\r\n+61\r\n+lease_reads\r\n+7\r\n";
    try (FakeReplica leader = replying(fields);
        FakeReplica old = replying("-ERR unknown subcommand\r\n")) {
      assertTrue(commands(leader.address(1), old.address(2), FakeReplica.closed(3)).run("leases"));

      assertEquals(
          List.of(
              "id leases lease left reads under a lease",
              "1 on 61 ms 7",
              "2 - - ERR unknown subcommand",
              "3 - - no answer"),
          outputLines().stream().map(line -> line.strip().replaceAll(" +", " ")).toList());
    }
  }

  @Test
  void namesTheRiskWhenItTurnsLeasesOn() throws IOException {
    try (FakeReplica replica = replying("+OK\r\n")) {
      assertTrue(commands(replica.address(1)).run("leases on"), this::output);

      assertTrue(replica.requests().contains(List.of("SYNOD", "LEASES", "ON")));
      assertTrue(output().contains("frozen virtual machine"), this::output);
    }
  }

  @Test
  void sendsNoOtherChoice() throws IOException {
    try (FakeReplica replica = replying("+OK\r\n")) {
      assertFalse(commands(replica.address(1)).run("leases maybe"));

      assertEquals(
          List.of("error: 'maybe' is unknown here; usage: leases [on|off]"), outputLines());
      assertEquals(List.of(), replica.requests());
    }
  }
}

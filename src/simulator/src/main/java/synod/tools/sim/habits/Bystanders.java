package synod.tools.sim.habits;

import java.util.ArrayList;
import java.util.List;
import synod.commands.Reply;
import synod.tools.sim.world.SimulatedReplica;

/**
 * Operators kill and pause clients, while a client at each replica counts. Those keep their
 * connections, and get each reply in order and without an error.
 */
final class Bystanders {
  private static final String NAME = "worker";

  private final Program program;
  private final List<BlockingClient> clients = new ArrayList<>();
  private final List<String> keys = new ArrayList<>();
  private int sent;
  private int received;

  private Bystanders(Program program) {
    this.program = program;
    for (SimulatedReplica replica : program.world().replicas()) {
      clients.add(named("bystander", program.connect(replica)));
      keys.add(program.key("count" + replica.self()));
    }
  }

  private static BlockingClient named(String name, BlockingClient client) {
    client.ok("CLIENT", "SETNAME", name);
    return client;
  }

  static void ofKills(Program program) {
    Bystanders others = new Bystanders(program);
    BlockingClient worker = named(NAME, program.connectElsewhere());
    List<BlockingClient> callers = program.connect(program.between(100, 140));
    program.connect().ok("CLIENT", "PAUSE", "500", "ALL"); // the kills start together at its end
    int meant = program.between(0, callers.size() - 1);
    for (int i = 0; i < callers.size(); i++) {
      callers.get(i).send("CLIENT", "KILL", "NAME", i == meant ? NAME : "nobody");
    }
    others.count();
    worker.expectClose();
    BlockingClient again = named(NAME, program.connectElsewhere());
    callers.forEach(BlockingClient::reply);
    again.send("CLIENT", "GETNAME");
    again.expect(NAME);
    others.count();
    others.check();
  }

  static void ofPauses(Program program) {
    Bystanders others = new Bystanders(program);
    BlockingClient operator = program.connect();
    for (int round = 0; round < 4; round++) {
      operator.send("CLIENT", "PAUSE", "" + (1 << program.between(0, 8)), "WRITE");
      for (int step = 0; step < 10; step++) {
        others.count();
        program.pass(program.between(0, 40_000));
      }
      operator.expect(Reply.OK);
      if (program.between(0, 1) == 0) {
        operator.ok("CLIENT", "UNPAUSE");
      }
      others.check();
    }
  }

  private void count() {
    for (int more = program.between(1, 3); more > 0; more--, sent++) {
      for (int i = 0; i < clients.size(); i++) {
        clients.get(i).send("INCR", keys.get(i));
        clients.get(i).send("GET", keys.get(i));
      }
    }
  }

  private void check() {
    while (received < sent) {
      received++;
      for (BlockingClient client : clients) {
        client.expect(received);
        client.expect("" + received);
      }
    }
  }
}

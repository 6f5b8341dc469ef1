package synod.tools.console.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/**
 * The commands that cut and heal the links between replicas. Each end of a cut link drops the
 * messages of both directions, until it is healed or its process ends. Clients are not affected.
 * {@code heal} also ends {@link SlowDiskCommand}.
 */
public record LinkCommands(ClusterClient client, Screen screen) {
  private static final int TIMEOUT_MS = 2000;
  private static final int BOTH = 2;

  public List<ConsoleCommand> all() {
    return List.of(
        new ConsoleCommand(
            "cut",
            List.of("REPLICA", "REPLICA"),
            "drop all messages between two replicas",
            this::cut),
        new ConsoleCommand(
            "isolate", List.of("REPLICA"), "cut a replica off from all others", this::partition),
        new ConsoleCommand(
            "partition",
            List.of("REPLICA..."),
            "cut these replicas off from the others",
            this::partition),
        new ConsoleCommand(
            "heal",
            List.of("[REPLICA REPLICA]"),
            "undo all cuts and slow disks, or one cut",
            this::heal));
  }

  private record Link(Address one, Address other) {
    @Override
    public String toString() {
      return one.id() + " and " + other.id();
    }
  }

  private Link link(List<String> ends) throws ConsoleCommand.Failed {
    Link link = new Link(client.find(ends.get(0)), client.find(ends.get(1)));
    if (link.one().equals(link.other())) {
      throw new ConsoleCommand.Failed("a link has two ends: name two replicas");
    }
    return link;
  }

  private void cut(List<String> arguments) throws ConsoleCommand.Failed {
    Link link = link(arguments);
    Set<Integer> silent = new TreeSet<>();
    tellBothEnds("CUT", link, silent);
    if (!silent.isEmpty()) {
      throw new ConsoleCommand.Failed(
          "replica "
              + ReplicaFields.joined(silent)
              + " does not answer; only the other end drops messages, if any");
    }
    screen.print("ok: no message passes between " + link + "; 'heal' ends that");
  }

  private void partition(List<String> arguments) throws ConsoleCommand.Failed {
    List<Address> named = new ArrayList<>();
    for (String argument : arguments) {
      named.add(client.find(argument));
    }
    List<Address> side = client.replicas().stream().filter(named::contains).toList();
    List<Address> others = client.replicas().stream().filter(one -> !side.contains(one)).toList();
    if (others.isEmpty()) {
      throw new ConsoleCommand.Failed(
          "no replica is left for the other side: name only the replicas of one side");
    }
    Set<Integer> silent = new TreeSet<>();
    for (Address one : side) {
      for (Address other : others) {
        tellBothEnds("CUT", new Link(one, other), silent);
      }
    }
    // One end suffices to cut a link.
    if (side.stream().map(Address::id).anyMatch(silent::contains)
        && others.stream().map(Address::id).anyMatch(silent::contains)) {
      throw new ConsoleCommand.Failed(
          silent.size() == client.replicas().size()
              ? ClusterClient.NO_REPLICA
              : "replicas "
                  + ReplicaFields.joined(silent)
                  + " do not answer, so the partition lacks the links between them; the other"
                  + " links are cut");
    }
    screen.print(
        "ok: no message passes between "
            + ids(side)
            + " and "
            + ids(others)
            + "; 'heal' ends that");
  }

  private static String ids(List<Address> replicas) {
    return ReplicaFields.replicas(replicas.stream().map(Address::id).toList());
  }

  private void heal(List<String> arguments) throws ConsoleCommand.Failed {
    Set<Integer> silent = new TreeSet<>();
    if (arguments.isEmpty()) {
      Map<Integer, RespReply> before = Poll.ask(client.replicas(), TIMEOUT_MS, "SYNOD", "STATUS");
      for (Address replica : client.replicas()) {
        tell(replica, silent, "SYNOD", "HEAL");
      }
      printUndone(before);
      printHealed(silent, client.replicas().size(), "ok: no link is cut");
    } else {
      Link link = link(arguments);
      tellBothEnds("HEAL", link, silent);
      printHealed(silent, BOTH, "ok: " + link + " are connected");
    }
  }

  /** Names the faults in the statuses by the commands that cause them. */
  private void printUndone(Map<Integer, RespReply> statuses) {
    Set<String> undone = new TreeSet<>();
    statuses.forEach((id, reply) -> {
      ReplicaFields status = new ReplicaFields(id, reply.fields());
      if (!status.text("cut").isEmpty()) {
        for (int peer : status.ids("cut")) {
          undone.add("cut " + Math.min(id, peer) + " " + Math.max(id, peer));
        }
      }
      if (status.number("sync_delay_ms") > 0) {
        undone.add("slow " + id + " " + status.number("sync_delay_ms"));
      }
    });
    if (!undone.isEmpty()) {
      screen.print("undone: " + String.join(", ", undone));
    }
  }

  /** A dead process has no cut links. A silent one may be paused, and keeps its own. */
  private void printHealed(Set<Integer> silent, int asked, String done)
      throws ConsoleCommand.Failed {
    if (silent.size() == asked) {
      throw new ConsoleCommand.Failed(ClusterClient.NO_REPLICA);
    }
    List<Integer> paused = new ArrayList<>();
    for (int id : silent) {
      if (!Poll.reasonForSilence(client.find(String.valueOf(id))).equals("down")) {
        paused.add(id);
      }
    }
    if (!paused.isEmpty()) {
      throw new ConsoleCommand.Failed(
          String.format(
              Locale.ROOT,
              "the others are healed, but replica %s does not answer and keeps its cuts:"
                  + " 'resume %s', then 'heal' again",
              ReplicaFields.joined(paused),
              paused.get(0)));
    }
    screen.print(done);
  }

  private static void tellBothEnds(String action, Link link, Set<Integer> silent)
      throws ConsoleCommand.Failed {
    tell(link.one(), silent, "SYNOD", action, String.valueOf(link.other().id()));
    tell(link.other(), silent, "SYNOD", action, String.valueOf(link.one().id()));
  }

  /** Adds a replica that does not answer to {@code silent}, and does not wait for it again. */
  private static void tell(Address replica, Set<Integer> silent, String... arguments)
      throws ConsoleCommand.Failed {
    if (!silent.contains(replica.id())
        && Poll.ask(replica, TIMEOUT_MS, arguments).orFail() instanceof RespReply.Nil) {
      silent.add(replica.id());
    }
  }
}

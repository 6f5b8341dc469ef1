package synod.tools.console.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.MemberFields;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;
import synod.tools.console.shell.TextTable;

/** The commands that show and change the members of the cluster. */
public final class MemberCommands {
  static final String DRY_RUN = "DRYRUN";

  private static final String NEWCOMER = "newcomer.";

  private static final String HELP =
      """
      member add ID HOST ARTERY-PORT LINK-PORT CLIENT-PORT   a replica that has learned (join) votes
      member remove ID...                                    these replicas leave
      member replace ID...                                   these go on with a new disk or machine
      member move ID HOST ARTERY-PORT LINK-PORT CLIENT-PORT  a member has another address
      member set ID...                                       the whole new list, all in one step
      member list                                            the members, and where they are
      A list may name several members, and a new one with its address as in 'add'.
      'leader' stands for the ID of the replica that leads.
      After a member, in 'add', 'move' and 'set':
        voter                               it votes
        non-voting                          it serves clients, but does not vote
        priority N                          a higher one wins an election among equals
        announce HOST PORT [sentinel PORT]  clients find it at another address
      At the end, in this order:
        quorums PHASE1 PHASE2               how many voters an election and a write need
        dryrun                              only tell what would change\
      """;

  private final ClusterClient client;
  private final Screen screen;

  public MemberCommands(ClusterClient client, Screen screen) {
    this.client = client;
    this.screen = screen;
  }

  public List<ConsoleCommand> all() {
    return List.of(
        new ConsoleCommand(
            "members", List.of(), "the members, and where they are", arguments -> members()),
        new ConsoleCommand(
            "member",
            List.of("[list | (add ID | remove|replace|move|set REPLICA) [REPLICA|WORD...]]"),
            "change the members; 'member' alone explains it",
            this::member),
        new ConsoleCommand(
            "quorums",
            List.of("PHASE1", "PHASE2", "[dryrun]"),
            "how many replicas an election and a write need",
            this::quorums));
  }

  // ---------------------------------------------------------------- members

  private void members() throws ConsoleCommand.Failed {
    ReplicaFields answer = client.members();
    TextTable table =
        new TextTable(
            "id", "role", "reached", "host", "artery", "link", "client", "priority", "disk");
    for (String name : MemberFields.memberNames(answer)) {
      ReplicaFields member = MemberFields.parts(answer.text(name));
      List<String> row = new ArrayList<>(List.of(name.substring(MemberFields.MEMBER.length())));
      row.add(role(member) + (member.text("leads").equals("yes") ? " *" : ""));
      Stream.of("reached", "host", "artery", "link", "client", "priority", "disk")
          .forEach(column -> row.add(member.text(column)));
      table.add(row);
    }
    screen.print(table);
    for (String name : MemberFields.memberNames(answer)) {
      MemberFields.announced(answer, name, client.access())
          .ifPresent(at -> screen.print("clients find " + at));
    }
    screen.print(
        String.format(
            Locale.ROOT,
            "epoch %s from slot %s; quorums of %s",
            answer.text("epoch"),
            answer.text("first_slot"),
            answer.text("quorums").replace(" ", " and ")));
    newcomers(answer);
  }

  /** Programs keep the name that replicas of all versions send. */
  private String role(ReplicaFields member) {
    String role = member.text("role");
    return role.equals("learner") && !screen.isJson() ? "non-voting" : role;
  }

  /** With the command that makes each a member. */
  private void newcomers(ReplicaFields answer) {
    answer
        .fields()
        .forEach((name, line) -> {
          if (name.startsWith(NEWCOMER)) {
            ReplicaFields at = MemberFields.parts(line);
            screen.print(
                String.format(
                    Locale.ROOT,
                    "a newcomer learns: 'member add %s %s %s %s %s' makes it a member",
                    name.substring(NEWCOMER.length()),
                    at.text("host"),
                    at.text("artery"),
                    at.text("link"),
                    at.text("client")));
          }
        });
  }

  // ---------------------------------------------------------------- changes

  private void member(List<String> arguments) throws ConsoleCommand.Failed {
    if (arguments.isEmpty()) {
      HELP.lines().forEach(screen::print);
    } else if (arguments.get(0).equalsIgnoreCase("list")) {
      members();
    } else if (MemberIds.isId(arguments.get(1))) {
      change("MEMBER", MemberIds.resolve(arguments, client));
    } else {
      throw new ConsoleCommand.Failed(
          "usage: member CHANGE ID..., with an id first; 'member' alone explains it");
    }
  }

  private void quorums(List<String> arguments) throws ConsoleCommand.Failed {
    if (!String.join(" ", arguments).matches("(?i)[0-9]+ [0-9]+( " + DRY_RUN + ")?")) {
      throw new ConsoleCommand.Failed(
          "usage: quorums PHASE1 PHASE2 [dryrun], such as 'quorums 4 2'");
    }
    change("QUORUMS", arguments);
  }

  /** First tells what the change does, then makes it. */
  private void change(String command, List<String> arguments) throws ConsoleCommand.Failed {
    boolean isDryRun = arguments.getLast().equalsIgnoreCase(DRY_RUN);
    List<String> request = new ArrayList<>(List.of("SYNOD", command));
    request.addAll(isDryRun ? arguments.subList(0, arguments.size() - 1) : arguments);
    EpochChange change = new EpochChange(client, screen, request);
    if (isDryRun) {
      change.explain();
    } else {
      change.explainAndMake();
      screen.print("ok: this is in force");
    }
  }
}

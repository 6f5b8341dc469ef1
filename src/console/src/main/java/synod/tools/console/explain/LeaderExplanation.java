package synod.tools.console.explain;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.shell.Screen;
import synod.tools.top.Problem;
import synod.tools.top.ReplicaStatus;

/** Explains why a replica leads, or why none does and what to do. */
final class LeaderExplanation {
  /** A disk hangs if a sync takes this long. */
  private static final long HUNG_DISK_MICROS = 500_000;

  private final List<Integer> replicas;
  private final List<Integer> voters;
  private final List<ReplicaFields> answers;
  private final ReplicaStatus.Quorums quorums;
  private final ReplicaFields.Refusals refusals;
  private final List<String> lines = new ArrayList<>();

  private LeaderExplanation(List<Integer> replicas, List<ReplicaFields> answers) {
    this.replicas = replicas;
    this.answers = answers;
    this.voters = replicas.stream().filter(id -> !isNonVoting(id, answers)).toList();
    this.quorums =
        ReplicaStatus.Quorums.of(
            answers.stream().map(answer -> answer.text("quorums")).toList(), replicas.size());
    this.refusals = new ReplicaFields.Refusals(answers);
  }

  /** For a replica that does not answer, the others tell. */
  private static boolean isNonVoting(int id, List<ReplicaFields> answers) {
    return answers.stream()
        .filter(answer -> answer.id() == id)
        .findFirst()
        .map(own -> own.text("acceptor").equals("learning"))
        .orElseGet(() -> answers.stream().anyMatch(other -> other.ids("learners").contains(id)));
  }

  /**
   * Returns the explanation.
   *
   * @param replicas all configured replicas
   * @param answers of those that answered
   */
  static List<String> lines(List<Integer> replicas, List<ReplicaFields> answers) {
    LeaderExplanation explanation = new LeaderExplanation(replicas, answers);
    Optional<ReplicaFields> leader = explanation.leader();
    leader.ifPresentOrElse(explanation::addLeader, explanation::addNoLeader);
    explanation.addProblems();
    if (leader.isEmpty()) {
      explanation.addFailedElections();
    }
    explanation.addAdvice(leader.isPresent());
    return explanation.lines;
  }

  /** The replica with the highest ballot among those that lead and reach a phase-2 quorum. */
  private Optional<ReplicaFields> leader() {
    return answers.stream()
        .filter(answer -> answer.text("leader").equals(String.valueOf(answer.id())))
        .filter(answer -> answer.text("proposer").equals("leading"))
        .filter(answer -> reachedVoters(answer) >= quorums.serve())
        .max(Comparator.comparingLong(answer -> answer.round("led.ballot")));
  }

  /**
   * Counts only replicas that answered the console too: a leader notices a dead peer some time
   * later.
   */
  private long reachedVoters(ReplicaFields answer) {
    return answer.ids("reached").stream()
        .filter(this::hasAnswered)
        .filter(voters::contains)
        .count();
  }

  private boolean hasAnswered(int id) {
    return answers.stream().anyMatch(answer -> answer.id() == id);
  }

  private List<Integer> silent() {
    return replicas.stream().filter(id -> !hasAnswered(id)).toList();
  }

  private long voting() {
    return answers.stream()
        .filter(answer -> answer.text("acceptor").equals("voting") && !hasHungDisk(answer))
        .count();
  }

  /** They vote again only after new slots, which need a leader. */
  private boolean tooManyRepair() {
    long repairing =
        answers.stream().filter(answer -> answer.text("acceptor").equals("repairing")).count();
    return repairing > voters.size() - quorums.elect();
  }

  private static boolean hasHungDisk(ReplicaFields answer) {
    return answer.number("disk_us") >= HUNG_DISK_MICROS;
  }

  // ---------------------------------------------------------------- with a leader

  private void addLeader(ReplicaFields leader) {
    lines.add(
        String.format(
            Locale.ROOT,
            "replica %d leads at ballot %s since %s",
            leader.id(),
            leader.text("led.ballot"),
            leader.time("last.led.at")));
    lines.addAll(LeadershipOrigin.lines(leader, answers));
    lines.addAll(LeadershipOrigin.phase1(leader));
    lines.addAll(LeadershipOrigin.staysSlow(leader));
    List<Integer> followers =
        answers.stream()
            .filter(answer -> answer.text("leader").equals(String.valueOf(leader.id())))
            .map(ReplicaFields::id)
            .toList();
    lines.add("  followed  by " + ReplicaFields.replicas(followers));
    if (voting() < quorums.elect()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "  after it  nobody: %d of %d replicas answer with a disk that may vote, %d are needed"
                  + " to elect another",
              voting(),
              voters.size(),
              quorums.elect()));
    }
  }

  // ---------------------------------------------------------------- without a leader

  private void addNoLeader() {
    if (answers.isEmpty()) {
      lines.add("nobody leads: no replica answers");
      return;
    }
    lines.add("nobody leads");
    if (voting() >= quorums.elect() && together() < quorums.elect()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "  quorum    none: %d of %d replicas reach each other, %d are needed",
              together(),
              voters.size(),
              quorums.elect()));
      return;
    }
    String format =
        voting() < quorums.elect()
            ? "  quorum    none: %d of %d replicas answer with a disk that may vote, %d are needed"
            : "  quorum    %d of %d replicas could make one, %d are needed: an election follows";
    lines.add(String.format(Locale.ROOT, format, voting(), voters.size(), quorums.elect()));
  }

  /** The most replicas that one of them could ask for a promise, itself included. */
  private long together() {
    return answers.stream()
        .mapToLong(candidate ->
            answers.stream()
                .filter(peer -> peer.text("acceptor").equals("voting") && !hasHungDisk(peer))
                .filter(peer -> peer.id() == candidate.id() || hears(candidate, peer.id()))
                .count())
        .max()
        .orElse(0);
  }

  private static boolean hears(ReplicaFields replica, int peer) {
    return replica.ids("reached").contains(peer) && !replica.ids("cut").contains(peer);
  }

  /** The links that the console has cut, such as {@code 1-3 2-3}. */
  private String cutLinks() {
    return ReplicaStatus.cutLinks(
        answers.stream()
            .collect(Collectors.toMap(ReplicaFields::id, answer -> answer.text("cut"))));
  }

  private void addFailedElections() {
    for (ReplicaFields answer : answers) {
      for (String kind : List.of("electionaborted", "hopskipped", "stooddown", "rejected")) {
        String field = "last." + kind;
        if (answer.has(field + ".at")) {
          lines.add(
              String.format(
                  Locale.ROOT,
                  "  tried     %s %d: %s",
                  answer.time(field + ".at"),
                  answer.id(),
                  answer.text(field + ".text")));
        }
      }
    }
  }

  // ---------------------------------------------------------------- problems and remedies

  private void addProblems() {
    if (!silent().isEmpty() && !answers.isEmpty()) {
      lines.add("  silent    " + ReplicaFields.replicas(silent()));
    }
    refusals.lines().forEach(line -> lines.add("  refused   " + line));
    if (!cutLinks().isEmpty()) {
      lines.add("  cut       " + cutLinks() + ", by command");
    }
    Map<Integer, ReplicaStatus> statuses = new TreeMap<>();
    answers.forEach(answer -> statuses.put(answer.id(), ReplicaStatus.up(answer.fields(), 0)));
    Problem.of(statuses)
        .forEach(problem ->
            lines.add(
                String.format(
                    Locale.ROOT,
                    "  %-9s replica %d: %s",
                    problem.kind(),
                    problem.replica(),
                    problem.text())));
    for (ReplicaFields answer : answers) {
      if (hasHungDisk(answer)) {
        lines.add(
            String.format(
                Locale.ROOT,
                "  disk      replica %d has waited for its disk for %s",
                answer.id(),
                Screen.duration(answer.number("disk_us"))));
      }
      if (!List.of("voting", "learning").contains(answer.text("acceptor"))) {
        lines.add(
            String.format(
                Locale.ROOT,
                "  no vote   replica %d: its acceptor is %s",
                answer.id(),
                answer.text("acceptor")));
      }
      if (!unreachedPeers(answer).isEmpty()) {
        lines.add(
            String.format(
                Locale.ROOT,
                "  link      replica %d does not hear %s, which answers here",
                answer.id(),
                ReplicaFields.replicas(unreachedPeers(answer))));
      }
    }
  }

  /** The peers that answered the console but do not reach this replica. */
  private List<Integer> unreachedPeers(ReplicaFields answer) {
    List<Integer> reached = answer.ids("reached");
    return replicas.stream()
        .filter(id -> hasAnswered(id) && !reached.contains(id))
        .filter(id -> !refusals.separate(answer.id(), id))
        .filter(id -> !answer.ids("cut").contains(id))
        .toList();
  }

  private void addAdvice(boolean hasLeader) {
    List<String> advice = new ArrayList<>();
    if (!cutLinks().isEmpty()) {
      advice.add("heal");
    }
    if (!silent().isEmpty()) {
      String commands =
          silent().stream().map(id -> "start " + id).collect(Collectors.joining(", "));
      advice.add(
          commands
              + (hasLeader ? "" : "; if a process is up, it hangs or its port cannot be reached"));
    }
    if (!refusals.lines().isEmpty()) {
      advice.add("remove the cause that 'refused' names (docs/operate/troubleshooting.md)");
    }
    answers.stream()
        .filter(LeaderExplanation::hasHungDisk)
        .forEach(answer -> advice.add("look at the disk of replica " + answer.id()));
    for (ReplicaFields answer : answers) {
      if (answer.text("acceptor").equals("quarantined")) {
        advice.add("'member replace " + answer.id() + "' if its disk is lost for good");
      }
      if (!unreachedPeers(answer).isEmpty()) {
        advice.add(
            String.format(
                Locale.ROOT,
                "look at the network between replica %d and %s",
                answer.id(),
                ReplicaFields.replicas(unreachedPeers(answer))));
      }
    }
    if (tooManyRepair()) {
      advice.add(
          "restore a backup of the replica with the highest 'applied' in 'status': too many repair"
              + " their state to elect a leader (docs/operate/recovery.md#an-empty-directory)");
    }
    if (!hasLeader && advice.isEmpty()) {
      advice.add("wait a second and retry; 'elect' starts an election by hand");
    }
    advice.forEach(line -> lines.add("  do        " + line));
  }
}

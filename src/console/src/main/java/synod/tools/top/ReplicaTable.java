package synod.tools.top;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The table with one row for each replica, and the chart of all puts. */
record ReplicaTable(
    List<WatchedReplica> replicas,
    Optional<Integer> leader,
    ViewLine.Symbols symbols,
    View.Moment now) {
  private static final int ID = 2;
  private static final int PROCESS = 5;
  private static final int CLUSTER = 12;
  private static final int ROLES = 21;
  private static final int ROLE_WIDTH = 3;
  private static final int BALLOT = 34;
  private static final int PROMISED = 41;
  private static final int CHOSEN_END = 56;
  private static final int APPLIED_END = 64;
  private static final int SLOT_WIDTH = 7;
  private static final int LAG = 65;
  private static final int LAG_WIDTH = 4;
  private static final int RATE_END = 74;
  private static final int CHART = 75;
  private static final int THOUSAND = 1000;
  private static final int LABEL_WIDTH = 8;
  private static final int RATE_WIDTH = 10;

  List<ViewLine> lines(int selected) {
    List<ViewLine> lines = new ArrayList<>();
    lines.add(head());
    long chosen = up().mapToLong(r -> r.lastAnswer().number("chosen")).max().orElse(0);
    replicas.forEach(replica -> lines.add(row(replica, selected, chosen)));
    return lines;
  }

  private static ViewLine head() {
    ViewLine line = new ViewLine().padTo(ID).add("id", ViewLine.Style.FAINT).padTo(PROCESS);
    line.add("proc", ViewLine.Style.FAINT)
        .padTo(CLUSTER)
        .add("cluster", ViewLine.Style.FAINT)
        .padTo(ROLES);
    for (String role : WatchedReplica.ROLES) {
      String initial = role.substring(0, 1).toUpperCase(Locale.ROOT);
      line.add(padded(initial, ROLE_WIDTH), ViewLine.Style.FAINT);
    }
    return line.padTo(BALLOT)
        .add("ballot", ViewLine.Style.FAINT)
        .padTo(PROMISED)
        .add("promised", ViewLine.Style.FAINT)
        .addEndingAt(CHOSEN_END, "chosen", ViewLine.Style.FAINT)
        .addEndingAt(APPLIED_END, "applied", ViewLine.Style.FAINT)
        .padTo(LAG)
        .add("lag", ViewLine.Style.FAINT)
        .padTo(RATE_END - LAG_WIDTH)
        .add("puts/s", ViewLine.Style.FAINT);
  }

  private ViewLine row(WatchedReplica replica, int selected, long chosen) {
    boolean leads = leader.filter(id -> id == replica.id()).isPresent();
    ViewLine line =
        new ViewLine().add(replica.id() == selected ? "> " : "  ", ViewLine.Style.STRONG);
    line.add(replica.id() + (leads ? symbols.leader : ""), ViewLine.Style.STRONG).padTo(PROCESS);
    if (!replica.isUp()) {
      String word = replica.wasAsked() ? replica.presence().name().toLowerCase(Locale.ROOT) : "?";
      return line.add(word, ViewLine.Style.BAD)
          .padTo(CLUSTER)
          .add(cluster(replica), ViewLine.Style.BAD);
    }
    boolean isFull = !replica.lastAnswer().field("full").isEmpty();
    line.add(isFull ? "r/o" : "up", isFull ? ViewLine.Style.BAD : ViewLine.Style.GOOD)
        .padTo(CLUSTER)
        .add(cluster(replica))
        .padTo(ROLES);
    WatchedReplica.ROLES.forEach(role -> addRole(line, replica, role));
    addSlots(line, replica.lastAnswer());
    long lag = lag(replica.lastAnswer(), chosen);
    line.padTo(LAG).add(lagBar(lag), lag > 0 ? ViewLine.Style.BAD : ViewLine.Style.FAINT);
    line.addEndingAt(RATE_END, shortened(replica.rate()), ViewLine.Style.PLAIN).padTo(CHART);
    return line.add(chart(replica.rates(), now.width() - CHART - 1), ViewLine.Style.GOOD);
  }

  private void addSlots(ViewLine line, ReplicaStatus status) {
    line.padTo(BALLOT)
        .add(status.field("ballot"))
        .padTo(PROMISED)
        .add(status.field("promised"))
        .addEndingAt(CHOSEN_END, shortened(status.number("chosen")), ViewLine.Style.PLAIN)
        .addEndingAt(APPLIED_END, shortened(status.number("applied")), ViewLine.Style.PLAIN);
  }

  /** Its state in Akka Cluster as another replica sees it, and how many of the others reach it. */
  private String cluster(WatchedReplica replica) {
    List<WatchedReplica> others = up().filter(other -> other.id() != replica.id()).toList();
    if (others.isEmpty()) {
      return "";
    }
    long reaching = others.stream().filter(o -> o.lastAnswer().reaches(replica.id())).count();
    String member = others.get(0).lastAnswer().memberState(replica.id());
    if (replica.isUp() && List.of("down", "removed").contains(member)) {
      // That is the state of its previous process. Akka admits the new one only when all other
      // members are reachable.
      member = "joining";
    }
    String word =
        switch (member) {
          case "unreachable" -> "lost";
          case "absent", "" -> "-";
          default ->
              member.length() > ROLE_WIDTH + 1 ? member.substring(0, ROLE_WIDTH + 1) : member;
        };
    return word + " " + reaching + "/" + others.size();
  }

  private Stream<WatchedReplica> up() {
    return replicas.stream().filter(WatchedReplica::isUp);
  }

  /** Adds the symbol for the state of a role, and the number of its restarts. */
  private void addRole(ViewLine line, WatchedReplica replica, String role) {
    int restarts = replica.lastAnswer().restarts(role);
    String count = restarts == 0 ? "" : String.valueOf(Math.min(restarts, 9));
    String state = replica.lastAnswer().roleState(role);
    if (replica.hasJustCrashed(role, now.nowNs()) || state.equals("crashed")) {
      line.add(padded(symbols.crashed + count, ROLE_WIDTH), ViewLine.Style.HIGHLIGHTED);
    } else {
      line.add(padded(symbol(state) + count, ROLE_WIDTH), ViewLine.Style.GOOD);
    }
  }

  private String symbol(String state) {
    return switch (state) {
      case "leading", "voting", "following", "ready" -> symbols.working;
      case "idle", "learning" -> symbols.idle;
      default -> symbols.busy;
    };
  }

  /** The replicas answer at different moments, so the slots of one second are no lag. */
  private static long lag(ReplicaStatus status, long chosen) {
    long slots = chosen - status.number("applied");
    return slots > status.number("slots_per_second") ? slots : 0;
  }

  /** One block for each digit of the lag. */
  private String lagBar(long lag) {
    int length = lag == 0 ? 0 : Math.min(LAG_WIDTH, String.valueOf(lag).length());
    return length == 0 ? "." : symbols.bar.repeat(length);
  }

  /** The chart of all puts. Each replica applies every put, so the fastest one has the rate. */
  ViewLine puts() {
    int length = replicas.stream().mapToInt(r -> r.rates().size()).max().orElse(0);
    List<Double> rates = new ArrayList<>();
    for (int back = length; back > 0; back--) {
      int ago = back;
      rates.add(replicas.stream().mapToDouble(r -> rate(r.rates(), ago)).max().orElse(0));
    }
    double last = rates.isEmpty() ? 0 : rates.getLast();
    int room = now.width() - LABEL_WIDTH - RATE_WIDTH - 1;
    return new ViewLine()
        .add("puts/s  ", ViewLine.Style.FAINT)
        .add(chart(rates, room), ViewLine.Style.GOOD)
        .add("  " + shortened(last));
  }

  private static double rate(List<Double> rates, int ago) {
    return ago > rates.size() ? 0 : rates.get(rates.size() - ago);
  }

  private String chart(List<Double> rates, int width) {
    double highest = rates.isEmpty() ? 1 : Math.max(1, Collections.max(rates));
    StringBuilder text = new StringBuilder();
    for (double rate : rates.subList(Math.max(0, rates.size() - width), rates.size())) {
      text.append(symbols.chartLevel(rate, highest));
    }
    return text.toString();
  }

  private static String shortened(double rate) {
    return rate < 10.0 * THOUSAND
        ? String.valueOf(Math.round(rate))
        : Math.round(rate / THOUSAND) + "k";
  }

  /** Keeps the last digits: they move, and differ between replicas. A restore skips many slots. */
  private String shortened(long slot) {
    String digits = String.valueOf(slot);
    return digits.length() <= SLOT_WIDTH
        ? digits
        : symbols.omitted
            + digits.substring(digits.length() - SLOT_WIDTH + symbols.omitted.length());
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }
}

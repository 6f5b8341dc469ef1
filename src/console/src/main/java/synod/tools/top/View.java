package synod.tools.top;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import synod.diagnostics.Fact;

/** The live view of all replicas. Thread-safe. */
public final class View {
  /** The smallest screen on which the view fits. */
  public static final int MIN_WIDTH = 80;

  public static final int MIN_HEIGHT = 24;

  private static final int MAX_PROBLEM_LINES = 4;
  private static final int MAX_MESSAGE_LINES = 3;

  private final TreeMap<Integer, WatchedReplica> replicas = new TreeMap<>();
  private final ViewLine.Symbols symbols;
  private final EventLog events = new EventLog();
  private final RingView ring;
  private int selected;
  private String message = "";
  private boolean showsHelp;

  /**
   * When and on which screen the view is drawn.
   *
   * @param time the time of day as text
   * @param nowNs the monotonic clock
   */
  public record Moment(int width, int height, String time, long nowNs) {}

  /** Begins without any status. {@code ids}: the replicas in the order of the ring. */
  public View(List<Integer> ids, ViewLine.Symbols symbols) {
    this.ring = new RingView(ids);
    this.symbols = symbols;
    ids.forEach(id -> replicas.put(id, new WatchedReplica(id)));
    this.selected = ids.get(0);
  }

  // ---------------------------------------------------------------- input

  /** The members have changed: shows these replicas, in the order of the ring. */
  public synchronized void follow(List<Integer> ids) {
    replicas.keySet().retainAll(ids);
    ids.forEach(id -> replicas.computeIfAbsent(id, WatchedReplica::new));
    ring.follow(ids);
    selected = replicas.containsKey(selected) ? selected : ids.get(0);
  }

  /** Takes the result of polling a replica. {@code time}: the time of day as text. */
  public synchronized void update(int id, ReplicaStatus status, String time) {
    if (!replicas.containsKey(id)) {
      return; // it has left while it was asked
    }
    WatchedReplica replica = replica(id);
    ReplicaStatus.Presence before = replica.presence();
    boolean first = !replica.wasAsked();
    replica.update(status);
    if (!first && before != status.presence()) {
      events.add(time, id, describe(status.presence()));
    }
  }

  private static String describe(ReplicaStatus.Presence presence) {
    return switch (presence) {
      case UP -> "answers again";
      case DOWN -> "its process is GONE: nothing listens on its port";
      case SILENT -> "does not answer: it is paused, or hangs";
      case FULL -> "accepts no more clients";
      case FORBIDDEN -> "shows nothing to this client";
    };
  }

  /** Takes an event that a replica reports. */
  public synchronized void handle(int id, Fact.Happened event, Moment at) {
    ring.handle(id, event, at.nowNs());
    if (event.kind().equals("RoleCrashed") && replicas.containsKey(id)) {
      replica(id).roleCrashed(event.role(), at.nowNs());
    }
    events.add(at.time(), id, event);
  }

  /** Selects the replica on which the keys act. Ignores an unknown one. */
  public synchronized void select(int id) {
    selected = replicas.containsKey(id) ? id : selected;
  }

  /** Moves the selection up or down, and round at the ends. */
  public synchronized void moveSelection(int by) {
    List<Integer> ids = List.copyOf(replicas.keySet());
    selected = ids.get(Math.floorMod(ids.indexOf(selected) + by, ids.size()));
  }

  /** Replaces the message at the bottom. */
  public synchronized void showMessage(String text) {
    message = text;
  }

  public synchronized void toggleHelp() {
    showsHelp = !showsHelp;
  }

  // ---------------------------------------------------------------- queries

  public synchronized int selected() {
    return selected;
  }

  /** Whether a replica runs but does not answer, as after {@code pause}. */
  public synchronized boolean isSilent(int id) {
    return replicas.containsKey(id) && replica(id).presence() == ReplicaStatus.Presence.SILENT;
  }

  /** Whether one of the two replicas reports that the link between them is cut. */
  public synchronized boolean isCut(int one, int other) {
    return List.of(cutLinks().split(" ", -1)).contains(ReplicaStatus.link(one, other));
  }

  /** Whether each replica was polled at least so many times. */
  public synchronized boolean wasPolled(int times) {
    return replicas.values().stream().allMatch(replica -> replica.rates().size() >= times);
  }

  // ---------------------------------------------------------------- output

  /** The whole screen, from the top. */
  public synchronized List<ViewLine> lines(Moment now) {
    if (now.width() < MIN_WIDTH || now.height() < MIN_HEIGHT) {
      return List.of(
          new ViewLine()
              .add(
                  String.format(
                      Locale.ROOT,
                      "%dx%d is too small: %dx%d, please (q quits)",
                      now.width(),
                      now.height(),
                      MIN_WIDTH,
                      MIN_HEIGHT)));
    }
    List<ViewLine> lines = new ArrayList<>(stateLines(now));
    List<ViewLine> bottom = new ArrayList<>(messageLines(now.width()));
    bottom.addAll(keys());
    int end = now.height() - bottom.size();
    List<ViewLine> text = showsHelp ? help() : eventLines(end - lines.size(), now.width());
    for (int i = 0; lines.size() < end; i++) {
      lines.add(i < text.size() ? text.get(i) : new ViewLine());
    }
    lines.addAll(bottom);
    return List.copyOf(lines);
  }

  private List<ViewLine> messageLines(int width) {
    return ViewLine.wrapped(new ViewLine(), message, ViewLine.Style.STRONG, width - 1).stream()
        .limit(MAX_MESSAGE_LINES)
        .toList();
  }

  /** The upper part: the state of the store, without events and keys. */
  public synchronized List<ViewLine> stateLines(Moment now) {
    ServiceState service = ServiceState.of(replicas.values(), ring.token(now.nowNs()));
    ReplicaTable table =
        new ReplicaTable(List.copyOf(replicas.values()), service.leader(), symbols, now);
    List<ViewLine> lines = new ArrayList<>();
    lines.add(
        new ViewLine()
            .add("Synod  ", ViewLine.Style.STRONG)
            .add(service.headline(), service.serves() ? ViewLine.Style.GOOD : ViewLine.Style.BAD)
            .addEndingAt(now.width() - 1, now.time(), ViewLine.Style.FAINT));
    lines.add(new ViewLine().add("       ").add(service.reason()));
    lines.add(new ViewLine());
    lines.addAll(table.lines(selected));
    lines.add(new ViewLine());
    lines.add(ring.line(replicas, service.leader(), now.nowNs(), symbols));
    lines.add(linksLine());
    lines.addAll(problemLines(now.width()));
    lines.add(table.puts());
    lines.add(new ViewLine());
    return lines;
  }

  /** What is wrong with replicas that answer. Leaves room for the events. */
  private List<ViewLine> problemLines(int width) {
    Map<Integer, ReplicaStatus> statuses = WatchedReplica.statuses(replicas.values());
    Bottlenecks bottlenecks = new Bottlenecks(statuses, new Verdict(statuses, Set.of()));
    List<ViewLine> lines = new ArrayList<>();
    bottlenecks.sentence().ifPresent(text -> lines.addAll(problem("limit   ", text, width)));
    for (List<Problem> problems : List.of(Problem.of(statuses), bottlenecks.problems())) {
      for (Problem one : problems) {
        String label = String.format(Locale.ROOT, "%-8s%d  ", one.kind(), one.replica());
        lines.addAll(problem(label, one.text(), width));
      }
    }
    return lines.stream().limit(MAX_PROBLEM_LINES).toList();
  }

  private static List<ViewLine> problem(String label, String text, int width) {
    return ViewLine.wrapped(
        new ViewLine().add(label, ViewLine.Style.BAD), text, ViewLine.Style.PLAIN, width - 1);
  }

  private ViewLine linksLine() {
    String links = cutLinks();
    return links.isEmpty()
        ? new ViewLine().add("links   ", ViewLine.Style.FAINT).add("none is cut")
        : new ViewLine()
            .add("cut     ", ViewLine.Style.BAD)
            .add(links, ViewLine.Style.BAD)
            .add("   (h heals all)");
  }

  private String cutLinks() {
    Map<Integer, String> fields = new TreeMap<>();
    replicas.forEach((id, r) -> fields.put(id, r.isUp() ? r.lastAnswer().field("cut") : ""));
    return ReplicaStatus.cutLinks(fields);
  }

  /** As many of the latest events as fit, each with its whole text. */
  private List<ViewLine> eventLines(int count, int width) {
    List<ViewLine> lines = new ArrayList<>();
    List<EventLog.Entry> latest = events.last(count - 1);
    for (int i = latest.size() - 1; i >= 0; i--) {
      EventLog.Entry entry = latest.get(i);
      ViewLine begin =
          new ViewLine()
              .add(entry.time() + "  ", ViewLine.Style.FAINT)
              .add(entry.reporters(), ViewLine.Style.STRONG)
              .add("  ");
      List<ViewLine> event = ViewLine.wrapped(begin, entry.text(), ViewLine.Style.PLAIN, width - 1);
      if (!lines.isEmpty() && lines.size() + event.size() >= count) {
        break;
      }
      lines.addAll(0, event);
    }
    lines.add(0, new ViewLine().add("what happened", ViewLine.Style.FAINT));
    return lines;
  }

  private List<ViewLine> keys() {
    return Stream.of(
            "replica "
                + selected
                + ":  k+y kill  s start  z pause/resume  c+p/a/l/e crash  x+1-9 cut/heal",
            "1-9 or arrows select   h heal all  t elect  o load on/off  ? help  q quit")
        .map(text -> new ViewLine().add(text, ViewLine.Style.FAINT))
        .toList();
  }

  private List<ViewLine> help() {
    return Stream.of(
            "A put is done once a quorum of acceptors has it on disk. "
                + symbols.leader
                + " leads.",
            String.format(
                Locale.ROOT,
                "P proposer A acceptor L learner E elector +restarts: %s on %s idle %s busy %s"
                    + " crash",
                symbols.working,
                symbols.idle,
                symbols.busy,
                symbols.crashed),
            "cluster: state in Akka Cluster, and how many others reach it. lag: its digits.",
            "ballot: that of the leader. promised: the acceptor refuses lower ballots.",
            "A silent leader is suspected; a token [2] goes round, and names the next one.",
            "down: no process; silent: it does not answer. Press ? to go back.")
        .map(text -> new ViewLine().add(text))
        .toList();
  }

  private WatchedReplica replica(int id) {
    WatchedReplica replica = replicas.get(id);
    if (replica == null) {
      throw new IllegalArgumentException("there is no replica " + id);
    }
    return replica;
  }
}

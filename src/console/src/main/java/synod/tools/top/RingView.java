package synod.tools.top;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.diagnostics.Fact;

/** The ring with the election token. The token's last hop comes from the events of the electors. */
final class RingView {
  private static final long TOKEN_SHOWN_NS = TimeUnit.SECONDS.toNanos(3);

  private List<Integer> order;
  private Optional<Hop> lastHop = Optional.empty();

  /** One step of a token. {@code closed}: the token is back at its initiator. */
  record Hop(long round, int initiator, int from, int to, boolean closed, long atNs) {
    private boolean isOfSameToken(Hop other) {
      return round == other.round && initiator == other.initiator;
    }

    private String text() {
      String prefix = "round " + round + ": ";
      if (closed) {
        return prefix + "replica " + to + " has closed the ring";
      }
      return from == to
          ? prefix + "replica " + initiator + " starts a token"
          : prefix + "the token goes from " + from + " to " + to;
    }
  }

  RingView(List<Integer> order) {
    this.order = List.copyOf(order);
  }

  void follow(List<Integer> members) {
    order = List.copyOf(members);
  }

  /** Follows the token. Ignores late copies of a token that has closed the ring. */
  void handle(int replica, Fact.Happened event, long nowNs) {
    long round = event.number("round");
    int initiator = (int) event.number("initiator");
    switch (event.kind()) {
      case "TokenStarted" ->
          lastHop = Optional.of(new Hop(round, replica, replica, replica, false, nowNs));
      case "TokenForwarded" -> {
        Hop next = new Hop(round, initiator, replica, (int) event.number("to"), false, nowNs);
        boolean isLate = lastHop.filter(hop -> hop.closed() && hop.isOfSameToken(next)).isPresent();
        lastHop = isLate ? lastHop : Optional.of(next);
      }
      case "RingClosed" ->
          lastHop = Optional.of(new Hop(round, initiator, replica, replica, true, nowNs));
      default -> {}
    }
  }

  /** The last hop, for some seconds after it. */
  Optional<Hop> token(long nowNs) {
    return lastHop.filter(hop -> nowNs - hop.atNs() < TOKEN_SHOWN_NS);
  }

  /**
   * The replicas in the order of the ring. Square brackets mark the holder of the token, round
   * brackets a replica that does not answer.
   */
  ViewLine line(
      Map<Integer, WatchedReplica> replicas,
      Optional<Integer> leader,
      long nowNs,
      ViewLine.Symbols symbols) {
    Optional<Hop> hop = token(nowNs);
    ViewLine line = new ViewLine().add("ring    ", ViewLine.Style.FAINT);
    for (int id : order) {
      boolean holdsToken = hop.filter(h -> h.to() == id).isPresent();
      boolean isUp = Optional.ofNullable(replicas.get(id)).filter(WatchedReplica::isUp).isPresent();
      String name = id + (leader.filter(l -> l == id).isPresent() ? symbols.leader : "");
      line.add(
          holdsToken ? "[" + name + "]" : isUp ? name : "(" + name + ")", style(holdsToken, isUp));
      line.add(" > ", ViewLine.Style.FAINT);
    }
    line.add(String.valueOf(order.get(0)), ViewLine.Style.FAINT);
    hop.ifPresent(h -> line.add("   " + h.text(), ViewLine.Style.HIGHLIGHTED));
    return line;
  }

  private static ViewLine.Style style(boolean holdsToken, boolean isUp) {
    return holdsToken
        ? ViewLine.Style.HIGHLIGHTED
        : isUp ? ViewLine.Style.PLAIN : ViewLine.Style.BAD;
  }
}

package synod.tools.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.tools.svg.Point;
import synod.tools.svg.Svg;

/**
 * Draws the lanes behind the arrows, with the names of the replicas. A lane shows where its replica
 * led, and where its process was dead.
 */
final class LaneBackground {
  private final Lanes lanes;
  private final double top;

  /** Where each leader began to lead. */
  private final TreeMap<Integer, Double> leads = new TreeMap<>();

  /** Where each dead process ended. */
  private final TreeMap<Integer, Double> dead = new TreeMap<>();

  /** Replicas of which the trace has shown whether they lead. */
  private final TreeSet<Integer> known = new TreeSet<>();

  private final List<Stretch> stretches = new ArrayList<>();

  private record Stretch(int replica, double from, double to, String kind) {}

  LaneBackground(Lanes lanes, double top) {
    this.lanes = lanes;
    this.top = top;
  }

  void add(Entry entry, double y) {
    int replica = entry.replica();
    if (entry.fact() instanceof Fact.Happened happened) {
      add(replica, happened.kind(), happened.role(), y);
    } else if (entry.fact() instanceof Fact.Sent sent
        && sent.said().kind().equals("accept")
        && !known.contains(replica)) {
      leadsFromTheTop(replica);
    }
  }

  /** The replica was elected before the trace began. */
  void leadsFromTheTop(int replica) {
    leads.putIfAbsent(replica, top);
    known.add(replica);
  }

  private void add(int replica, String name, String role, double y) {
    switch (name) {
      case "Led" -> leads.put(replica, y);
      case "StoodDown" -> end(leads, replica, y, "leads");
      case "RoleCrashed" -> {
        if (role.equals("proposer")) {
          end(leads, replica, y, "leads");
        }
      }
      case "Ended" -> {
        end(leads, replica, y, "leads");
        dead.put(replica, y);
      }
      case "Began" -> {
        dead.putIfAbsent(replica, top);
        end(dead, replica, y, "dead");
      }
      default -> {}
    }
    if (role.equals("proposer") || role.equals("process")) {
      known.add(replica);
    }
  }

  private void end(Map<Integer, Double> since, int replica, double y, String kind) {
    Double from = since.remove(replica);
    if (from != null) {
      stretches.add(new Stretch(replica, from, y, kind));
    }
  }

  boolean showsALeader() {
    return !leads.isEmpty() || stretches.stream().anyMatch(one -> one.kind().equals("leads"));
  }

  void draw(Svg svg, double bottom) {
    List.copyOf(leads.keySet()).forEach(replica -> end(leads, replica, bottom, "leads"));
    List.copyOf(dead.keySet()).forEach(replica -> end(dead, replica, bottom, "dead"));
    for (int replica : lanes.replicas()) {
      box(svg, new Stretch(replica, top, bottom, "lane"));
    }
    stretches.stream()
        .filter(stretch -> stretch.kind().equals("leads"))
        .forEach(stretch -> box(svg, stretch));
    for (int replica : lanes.replicas()) {
      for (String role : lanes.roles()) {
        double x = lanes.x(replica, role);
        svg.line(new Point(x, top), new Point(x, bottom), "role");
      }
    }
    stretches.stream()
        .filter(stretch -> stretch.kind().equals("dead"))
        .forEach(stretch -> box(svg, stretch));
  }

  private void box(Svg svg, Stretch stretch) {
    svg.box(
        new Point(lanes.left(stretch.replica()), stretch.from()),
        new Point(lanes.right(stretch.replica()), stretch.to()),
        stretch.kind());
  }

  /** Draws the names of the replicas on this baseline. */
  void drawNames(Svg svg, double y) {
    for (int replica : lanes.replicas()) {
      svg.text(new Point(lanes.middle(replica), y), "replica " + replica, "name");
    }
  }

  /** Draws the names of the roles above their lines. */
  void drawRoles(Svg svg, double y) {
    for (int replica : lanes.replicas()) {
      for (String role : lanes.roles()) {
        svg.uprightText(new Point(lanes.x(replica, role) + 3, y), role, "role");
      }
    }
  }
}

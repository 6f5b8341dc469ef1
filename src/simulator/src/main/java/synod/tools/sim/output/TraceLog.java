package synod.tools.sim.output;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;

/** Collects what machines and clients do in a run, as the entries that diagrams are drawn from. */
public final class TraceLog {
  /** The machine under which the clients stand. */
  public static final int CLIENTS = 0;

  private final LongSupplier clock;
  private final List<Entry> entries = new ArrayList<>();
  private final TreeMap<Integer, Long> places = new TreeMap<>();

  public TraceLog(LongSupplier clock) {
    this.clock = clock;
  }

  public void add(int machine, Fact fact) {
    long place = places.merge(machine, 1L, Long::sum);
    entries.add(new Entry(machine, place, clock.getAsLong(), fact));
  }

  /** {@code number} is a slot or a transaction; 0 if the event is about none. */
  public void addEvent(int machine, String role, String name, long number, String text) {
    add(machine, new Fact.Happened(role, name, "", number, text));
  }

  int size() {
    return entries.size();
  }

  public List<Entry> entries() {
    return List.copyOf(entries);
  }
}

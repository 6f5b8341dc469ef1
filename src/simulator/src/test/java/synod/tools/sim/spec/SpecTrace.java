package synod.tools.sim.spec;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import synod.tools.sim.world.SimulatedReplica;

/**
 * The trace of a run, for {@code Trace.tla}: what its replicas wrote, synced, sent and applied.
 *
 * @param promised whether all disks begin with a promise, and a ballot of their own, of round 1
 * @param faults how many processes and roles crashed
 */
public record SpecTrace(
    long seed,
    int replicas,
    int phase1,
    int phase2,
    boolean promised,
    long faults,
    List<Step> steps) {

  /** One event: its kind, and its fields as TLA+ values. The field {@code r} is the replica. */
  public record Step(String kind, Map<String, String> fields) {
    public Step {
      fields = new LinkedHashMap<>(fields);
    }

    static Step of(String kind, SimulatedReplica at) {
      return of(kind, at.self().number());
    }

    static Step of(String kind, int replica) {
      return new Step(kind, Map.of()).with("r", replica);
    }

    /** The same step with this field, in place of an earlier value. */
    public Step with(String field, Object value) {
      Map<String, String> more = new LinkedHashMap<>(fields);
      more.put(field, String.valueOf(value));
      return new Step(kind, more);
    }

    public String get(String field) {
      return fields.getOrDefault(field, "");
    }

    @Override
    public String toString() {
      return fields.entrySet().stream()
          .map(field -> ", " + field.getKey() + " |-> " + field.getValue())
          .collect(Collectors.joining("", "[e |-> \"" + kind + "\"", "]"));
    }
  }

  public SpecTrace with(List<Step> others) {
    return new SpecTrace(seed, replicas, phase1, phase2, promised, faults, others);
  }

  /** TLC can check traces of the same group together. */
  public String group() {
    return replicas + "/" + phase1 + "/" + phase2;
  }
}

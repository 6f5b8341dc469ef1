package synod.tools.sim.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import synod.base.Invariant;
import synod.store.log.Command.SessionRequest;
import synod.tools.check.CheckResult;
import synod.tools.check.Checker;
import synod.tools.check.KeyValues;
import synod.tools.check.Operation;
import synod.tools.sim.net.ClientNetwork;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.World;

/** The clients of a {@link World}, and the history of their requests and answers. */
public final class SimulatedClients {
  /** Begins the unique part of each value that a client writes. */
  static final String MARK = "|";

  /** See {@link KeyRange}. */
  private static final int MAX_UNKNOWN = 8;

  /** Pipelines have keys of their own, since the checker has to search all of these together. */
  private static final int FIRST_PIPELINED_KEY = 10_000;

  private final ClientNetwork network;
  private final World world;
  private final SlotOrderCheck slotOrder;
  private final List<SimulatedClient> clients = new ArrayList<>();
  private final List<PipeliningClient> pipelining = new ArrayList<>();
  private final KeyRange keys;

  /** A broken connection leaves several unknown outcomes at once, so these keys change sooner. */
  private final KeyRange pipelinedKeys = new KeyRange(FIRST_PIPELINED_KEY, 2, 3);

  private final List<Operation> history = new ArrayList<>();
  private final TreeSet<String> served = new TreeSet<>();
  private final SimulatedClient reader;
  private int answered;
  private int outcomes;
  private int notDone;
  private long operations;
  private boolean isDispersed;

  public SimulatedClients(
      ClientNetwork network, SlotOrderCheck slotOrder, SplittableRandom random) {
    this.network = network;
    this.world = network.world();
    this.slotOrder = slotOrder;
    this.keys = new KeyRange(0, world.settings().number(Knob.KEYS), MAX_UNKNOWN);
    for (int i = 1; i <= world.settings().number(Knob.CLIENTS); i++) {
      clients.add(new SimulatedClient("c" + i, this, random.split()));
    }
    this.reader = new SimulatedClient("last", this, random.split());
    reader.rest();
    for (int i = 1; i <= world.settings().number(Knob.PIPELINES); i++) {
      pipelining.add(new PipeliningClient("p" + i, this, random.split()));
    }
  }

  public void start() {
    clients.forEach(SimulatedClient::pause);
    pipelining.forEach(PipeliningClient::pause);
    openCrowd();
  }

  private void openCrowd() {
    WorldSettings settings = world.settings();
    for (int i = 0; i < settings.get(Knob.CROWD) && !world.alive().isEmpty(); i++) {
      world.alive().get(0).write(new SessionRequest.Open(settings.sessions()), outcome -> {});
    }
    if (settings.is(Knob.CROWD) && !isDispersed) {
      world.timeline().in(1_500 * settings.get(Knob.SESSION_TIME), this::openCrowd);
    }
  }

  public void disperseCrowd() {
    isDispersed = true;
  }

  public ClientNetwork network() {
    return network;
  }

  SlotOrderCheck slotOrder() {
    return slotOrder;
  }

  void log(Supplier<String> line) {
    world.log(line);
  }

  long nextNumber() {
    return ++operations;
  }

  void record(Operation operation) {
    record(operation, keys);
  }

  void record(Operation operation, KeyRange among) {
    history.add(operation);
    if (operation.answer().isEmpty()) {
      among.countUnknown();
    }
  }

  KeyRange pipelinedKeys() {
    return pipelinedKeys;
  }

  /** The first of the keys in use. */
  int firstKey() {
    return keys.first();
  }

  void succeeded(String name) {
    served.add(name);
    answered++;
  }

  /** An unknown outcome turned out to be done. */
  void foundDone() {
    outcomes++;
  }

  /** An unknown outcome turned out to be not done. */
  void foundNotDone() {
    notDone++;
  }

  public int answered() {
    return answered;
  }

  public int outcomes() {
    return outcomes;
  }

  public int notDone() {
    return notDone;
  }

  // ---------------------------------------------------------------- the end

  /** Starts to count the clients that get an answer. */
  public void countServed() {
    served.clear();
  }

  public boolean allServed() {
    return served.size() >= clients.size() + pipelining.size();
  }

  public void rest() {
    disperseCrowd();
    clients.forEach(SimulatedClient::rest);
    pipelining.forEach(PipeliningClient::rest);
  }

  public boolean allIdle() {
    return clients.stream().allMatch(SimulatedClient::isIdle)
        && pipelining.stream().allMatch(PipeliningClient::isIdle)
        && reader.isIdle();
  }

  /** All keys that were in use. */
  public List<String> keys() {
    List<String> used = new ArrayList<>(keys.used());
    if (!pipelining.isEmpty()) {
      used.addAll(pipelinedKeys.used());
    }
    return used;
  }

  public void readLast(String key) {
    reader.send(SimulatedRequest.read(key));
  }

  /**
   * I10: searches for an order of all requests that explains every answer, and keeps the order of
   * each connection.
   */
  public void check() {
    CheckResult verdict = new Checker<>(new KeyValues()).check(history);
    Invariant.check(verdict instanceof CheckResult.Linearizable, "I10: %s", verdict);
  }
}

package synod.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import synod.base.Bytes;
import synod.commands.Reply.Array;
import synod.commands.Reply.Bulk;
import synod.server.SimulatedFixture;
import synod.store.StoreReader;
import synod.store.log.Command.CallLimits;
import synod.tools.sim.machine.ClientMachine;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/**
 * The whole Java client on a simulated machine, and three simulated replicas. {@code join()} lets
 * simulated time pass.
 */
abstract class ClientFixture extends SimulatedFixture {
  static final Duration TIME_TO_LIVE = Duration.ofSeconds(6);
  static final Duration TIMEOUT = Duration.ofSeconds(6);

  final List<String> events = new ArrayList<>();
  private final List<ClientMachine> machines = new ArrayList<>();
  private final List<String> requests = new ArrayList<>();

  /** The machine of {@link #client}. */
  ClientMachine local;

  SynodClient client;

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas().with(Knob.TICK, 50);
  }

  @Override
  public void startAnew(WorldSettings settings) {
    killMachines();
    super.startAnew(settings);
    local = newMachine();
    refuse(request -> false, "");
    client = local.newClient(clientSettings());
  }

  @AfterEach
  void killMachines() {
    machines.forEach(ClientMachine::kill);
  }

  /** Exactly so much time passes. */
  @Override
  public void pass(long ms) {
    world.timeline().run(world.timeline().now() + 1_000 * ms);
  }

  ClientSettings clientSettings() {
    return ClientMachine.settingsFor(world.settings().replicas()).withTimeout(TIMEOUT);
  }

  ClientMachine newMachine() {
    int number = machines.size();
    machines.add(new ClientMachine(network(), "app" + number, new SplittableRandom(number)));
    return machines.get(number);
  }

  /**
   * The requests of {@link #client} that match get this error. Their words are joined by spaces.
   */
  void refuse(Predicate<String> matches, String error) {
    local.intercept(words -> {
      String request = String.join(" ", words);
      requests.add(request);
      return matches.test(request) ? Optional.of(error) : Optional.empty();
    });
  }

  /** The requests of {@link #client} so far that contain the text. */
  List<String> sent(String text) {
    return requests.stream().filter(request -> request.contains(text)).toList();
  }

  /** Takes the lock {@code l}. Its loss is one of the {@link #events}. */
  HeldLock acquired() {
    CompletableFuture<HeldLock> result = client.lock("l", TIME_TO_LIVE).acquire();
    pass(200);
    HeldLock held = result.getNow(null);
    held.onLost(() -> events.add("lost"));
    return held;
  }

  /** The state of the leader. */
  StoreReader store() {
    return world.leader().orElseThrow().state().reader();
  }

  /** All keys of the store, sorted. */
  List<String> keys() {
    var reply = (Array) store().read(List.of(Bytes.utf8("keys"), Bytes.utf8("*")), CallLimits.NONE);
    return reply.items().stream().map(key -> ((Bulk) key).bytes().utf8()).sorted().toList();
  }
}

package synod.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import synod.client.RespSocket.Failure;
import synod.client.RespSocket.Push;

/**
 * What clients see of a cluster: replicas that can be silent, slow or break connections, and behind
 * them one store with locks and sessions.
 */
final class ScriptedStore {
  static final List<String> REPLICAS = List.of("one:1", "two:1", "three:1");

  /** How long a request or an answer travels, in ms. */
  int slowest = 3;

  /** Of so many answers, one is lost with its connection; 0 for none. */
  int loses;

  /** What replicas say of the members. The first versions did not know the question. */
  Object members = new Failure("ERR unknown subcommand");

  /** The replicas that refuse connections. */
  final Set<String> gone = new HashSet<>();

  /** How often clients have asked for the members. */
  int questions;

  private final World world;
  private final Map<String, Long> silentUntil = new HashMap<>();
  private final Map<Long, Session> sessions = new HashMap<>();
  private final Map<String, Grant> locks = new TreeMap<>();
  private final Map<String, List<Link>> watchers = new HashMap<>();
  private String connected = "";
  private long version;
  private int attempts;

  private static final class Session {
    final Map<Long, Object> answers = new HashMap<>();
    long acked;
  }

  record Grant(String owner, long token, long until) {}

  ScriptedStore(World world) {
    this.world = world;
  }

  /** The replica reads nothing for so long, and then what has arrived meanwhile. */
  void silence(String replica, long nanos) {
    silentUntil.merge(replica, world.now() + nanos, Math::max);
  }

  /** Who has a lock at this moment. */
  Optional<Grant> holder(String name) {
    return Optional.ofNullable(locks.get(name)).filter(grant -> grant.until() > world.now());
  }

  /** Another application has the lock from now on. */
  void give(String name, long nanos) {
    grant(name, new Grant("another", ++version, world.now() + nanos));
  }

  /** The lock goes from one owner to the next, and those that wait hear of it too late. */
  void handOver(String name, long nanos) {
    give(name, nanos);
    tellWatchers(name);
  }

  /** How many requests for locks have come. */
  int attempts() {
    return attempts;
  }

  List<String> heldLocks() {
    return locks.keySet().stream().filter(name -> holder(name).isPresent()).toList();
  }

  /** The replica to which a client has connected last. */
  String connected() {
    return connected;
  }

  // ---------------------------------------------------------------- connections

  ReplicaConnection connect(SimulatedMachine machine, String replica) throws ConnectException {
    if (gone.contains(replica)) {
      throw new ConnectException("connection refused");
    }
    connected = replica;
    return new Link(machine, replica);
  }

  /** Both directions keep the order. */
  private final class Link implements ReplicaConnection {
    private final SimulatedMachine machine;
    private final String replica;
    private final Deque<Object> arrived = new ArrayDeque<>();
    private long lastRequest;
    private long lastAnswer;
    private boolean isBroken;
    private Runnable reader = () -> {};

    Link(SimulatedMachine machine, String replica) {
      this.machine = machine;
      this.replica = replica;
    }

    @Override
    public void send(List<byte[]> arguments) {
      List<String> request =
          arguments.stream().map(argument -> new String(argument, UTF_8)).toList();
      lastRequest = Math.max(lastRequest, world.now() + world.between(0, slowest));
      world.after(lastRequest - world.now(), () -> arrive(request));
    }

    /** Also if the client has closed the connection by now. */
    private void arrive(List<String> request) {
      long wait = silentUntil.getOrDefault(replica, 0L) - world.now();
      if (wait > 0) {
        world.after(wait, () -> arrive(request));
      } else {
        answer(execute(this, request));
      }
    }

    void answer(Object reply) {
      boolean isLost = loses > 0 && world.oneIn(loses);
      lastAnswer = Math.max(lastAnswer, world.now() + world.between(0, slowest));
      world.after(lastAnswer - world.now(), () -> deliver(reply, isLost));
    }

    private void deliver(Object reply, boolean isLost) {
      isBroken |= isLost;
      if (!isBroken) {
        arrived.add(reply);
      }
      machine.after(0, reader);
    }

    @Override
    public Object read(int ms) throws IOException {
      World.Strand thread = (World.Strand) Thread.currentThread();
      long end = machine.monotonicTime() + World.ms(ms);
      while (arrived.isEmpty() && !isBroken) {
        if (machine.monotonicTime() >= end) {
          throw new SocketTimeoutException();
        }
        reader = thread.alarm();
        machine.after(end - machine.monotonicTime(), reader);
        thread.park();
      }
      if (arrived.isEmpty()) {
        throw new IOException("connection reset");
      }
      return arrived.remove();
    }

    @Override
    public void close() {
      isBroken = true;
    }
  }

  // ---------------------------------------------------------------- the store

  private Object execute(Link link, List<String> arguments) {
    String name = arguments.get(0).equals("SYNOD") ? arguments.get(1) : arguments.get(0);
    return switch (name) {
      case "HELLO" -> List.of();
      case "MEMBERS" -> {
        questions++;
        yield members(link.replica);
      }
      case "VERSION" -> List.of(0L, RespSocket.NIL);
      case "SESSION" -> session(arguments);
      case "DO" -> once(arguments);
      case "MGET" -> owners(arguments.subList(1, arguments.size()));
      case "WATCH", "UNWATCH" ->
          watch(link, name, arguments.get(arguments.get(2).equals("PREFIX") ? 3 : 2));
      default -> throw new IllegalArgumentException(arguments.toString());
    };
  }

  /** Replicas have their addresses as ids. */
  private Object members(String replica) {
    if (!(members instanceof List<?> fields)) {
      return members;
    }
    List<Object> all = new ArrayList<>(fields);
    all.add("self".getBytes(UTF_8));
    all.add(replica.getBytes(UTF_8));
    return all;
  }

  /** From now on, these replicas are the members, each {@code host:port}. */
  void setMembers(long epoch, String... replicas) {
    members = MemberListTest.reply(epoch, replicas);
  }

  private Object session(List<String> arguments) {
    if (arguments.get(2).equals("OPEN")) {
      sessions.put(++version, new Session());
      return version;
    }
    return "OK".getBytes(UTF_8);
  }

  /** {@code SYNOD DO session number ACKED below command}. */
  private Object once(List<String> arguments) {
    Session session = Objects.requireNonNull(sessions.get(Long.parseLong(arguments.get(2))));
    long number = Long.parseLong(arguments.get(3));
    session.acked = Math.max(session.acked, Long.parseLong(arguments.get(5)));
    Object first = session.answers.get(number);
    if (first == null && number < session.acked) {
      return new Failure("FORGOTTEN it was given up");
    }
    Object reply = first == null ? command(arguments.subList(7, arguments.size())) : first;
    session.answers.put(number, reply);
    return reply;
  }

  /** {@code LOCK, RENEW or UNLOCK, name, owner, PX, ms}. */
  private Object command(List<String> arguments) {
    String name = arguments.get(1);
    String owner = arguments.get(2);
    attempts += arguments.get(0).equals("LOCK") ? 1 : 0;
    Optional<Grant> holder = holder(name);
    boolean isOwner = holder.filter(grant -> grant.owner().equals(owner)).isPresent();
    if (arguments.get(0).equals("UNLOCK")) {
      if (isOwner) {
        locks.remove(name);
        tellWatchers(name);
      }
      return isOwner ? 1L : 0L;
    }
    if (isOwner || (holder.isEmpty() && arguments.get(0).equals("LOCK"))) {
      long token = isOwner ? holder.get().token() : ++version;
      grant(
          name, new Grant(owner, token, world.now() + World.ms(Long.parseLong(arguments.get(4)))));
      return token;
    }
    return arguments.get(0).equals("LOCK")
        ? List.of(
            holder.get().owner().getBytes(UTF_8),
            (holder.get().until() - world.now()) / World.ms(1))
        : RespSocket.NIL;
  }

  private void grant(String name, Grant grant) {
    locks.put(name, grant);
    world.after(
        grant.until() - world.now(),
        () -> {
          if (locks.remove(name, grant)) {
            tellWatchers(name);
          }
        });
  }

  private List<Object> owners(List<String> names) {
    List<Object> owners = new ArrayList<>();
    names.forEach(
        name ->
            owners.add(
                holder(name).<Object>map(g -> g.owner().getBytes(UTF_8)).orElse(RespSocket.NIL)));
    return owners;
  }

  private Object watch(Link link, String kind, String key) {
    List<Link> links = watchers.computeIfAbsent(key, k -> new ArrayList<>());
    links.remove(link);
    if (kind.equals("WATCH")) {
      links.add(link);
    }
    return push(kind.toLowerCase(Locale.ROOT), key);
  }

  private void tellWatchers(String name) {
    version++;
    watchers.forEach(
        (key, links) -> {
          if (name.startsWith(key)) {
            links.forEach(link -> link.answer(push("gone", name)));
          }
        });
  }

  private Push push(String kind, String key) {
    return new Push(List.of(kind.getBytes(UTF_8), key.getBytes(UTF_8), version));
  }
}

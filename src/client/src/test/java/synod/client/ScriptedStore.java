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
import java.util.LinkedHashMap;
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
 * them one store with locks, their queues and sessions.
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

  /** False for a store below level 10. */
  boolean hasQueues = true;

  /** How many locks and waiters have expired. */
  int expiries;

  private final World world;
  private final Map<String, Map<String, Long>> queues = new TreeMap<>();
  private final List<Change> history = new ArrayList<>();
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

  private record Change(String name, long version, Push message) {}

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
    tellWatchers(name, "gone", ++version);
  }

  /** The other application releases the lock. */
  void release(String name) {
    locks.remove(name);
    ended(name);
  }

  /** The time of the store leaps past the expiry of a lock and of all its waiters. */
  void expireAll(String name) {
    queue(name).clear();
    release(name);
  }

  /** The owners in the queue of a lock, in their order. */
  List<String> waiters(String name) {
    return List.copyOf(queue(name).keySet());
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
    private final List<Push> afterAnswer = new ArrayList<>();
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
        afterAnswer.forEach(this::answer);
        afterAnswer.clear();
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
      case "WATCH", "UNWATCH" -> watch(link, arguments);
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

  /** {@code LOCK, RENEW or UNLOCK, name, owner, PX, ms, WAIT}. */
  private Object command(List<String> arguments) {
    String name = arguments.get(1);
    String owner = arguments.get(2);
    boolean waits = arguments.size() > 5;
    attempts += arguments.get(0).equals("LOCK") ? 1 : 0;
    if (waits && !hasQueues) {
      return new Failure("ERR wrong number of arguments for 'synod|lock' command");
    }
    expire(name);
    Optional<Grant> holder = holder(name);
    boolean isOwner = holder.filter(grant -> grant.owner().equals(owner)).isPresent();
    if (arguments.get(0).equals("UNLOCK")) {
      queue(name).remove(owner);
      if (isOwner) {
        release(name);
      }
      return isOwner ? 1L : 0L;
    }
    long until = world.now() + World.ms(Long.parseLong(arguments.get(4)));
    version++;
    if (isOwner || (holder.isEmpty() && arguments.get(0).equals("LOCK"))) {
      long token = isOwner ? holder.get().token() : version;
      grant(name, new Grant(owner, token, until));
      tellWatchers(name, "set", version);
      return token;
    }
    if (arguments.get(0).equals("RENEW")) {
      return RespSocket.NIL;
    }
    byte[] other = holder.get().owner().getBytes(UTF_8);
    long left = (holder.get().until() - world.now()) / World.ms(1);
    if (!waits) {
      return List.of(other, left);
    }
    queue(name).put(owner, until);
    return List.of(other, left, waiters(name).indexOf(owner) + 1L, version);
  }

  private void grant(String name, Grant grant) {
    locks.put(name, grant);
    world.after(grant.until() - world.now(), () -> expire(name));
  }

  private void expire(String name) {
    if (locks.containsKey(name) && holder(name).isEmpty()) {
      expiries++;
      release(name);
    }
  }

  /** The living waiters, each with its expiry. */
  private Map<String, Long> queue(String name) {
    Map<String, Long> queue = queues.computeIfAbsent(name, any -> new LinkedHashMap<>());
    expiries += queue.values().removeIf(until -> until <= world.now()) ? 1 : 0;
    return queue;
  }

  private void ended(String name) {
    tellWatchers(name, "gone", ++version);
    for (String first : waiters(name).stream().limit(1).toList()) {
      grant(name, new Grant(first, ++version, queue(name).remove(first)));
      tellWatchers(name, "set", version);
    }
  }

  private List<Object> owners(List<String> names) {
    List<Object> owners = new ArrayList<>();
    names.forEach(
        name ->
            owners.add(
                holder(name).<Object>map(g -> g.owner().getBytes(UTF_8)).orElse(RespSocket.NIL)));
    return owners;
  }

  /** {@code SYNOD, WATCH or UNWATCH, [PREFIX], key, [FROM, version]}. */
  private Object watch(Link link, List<String> arguments) {
    String kind = arguments.get(1);
    int at = arguments.get(2).equals("PREFIX") ? 3 : 2;
    String key = arguments.get(at);
    long from = arguments.size() > at + 1 ? Long.parseLong(arguments.get(at + 2)) : version + 1;
    List<Link> links = watchers.computeIfAbsent(key, k -> new ArrayList<>());
    links.remove(link);
    if (kind.equals("WATCH")) {
      links.add(link);
      history.stream()
          .filter(change -> change.version() >= from && change.name().startsWith(key))
          .forEach(change -> link.afterAnswer.add(change.message()));
    }
    byte[] answer = kind.toLowerCase(Locale.ROOT).getBytes(UTF_8);
    return new Push(List.of(answer, key.getBytes(UTF_8), from));
  }

  private void tellWatchers(String name, String kind, long at) {
    List<Object> items = new ArrayList<>(List.of(kind.getBytes(UTF_8), name.getBytes(UTF_8), at));
    if (kind.equals("set")) {
      items.add(locks.get(name).owner().getBytes(UTF_8));
    }
    history.add(new Change(name, at, new Push(items)));
    watchers.forEach(
        (key, links) -> {
          if (name.startsWith(key)) {
            links.forEach(link -> link.answer(new Push(items)));
          }
        });
  }
}

package synod.tools.console.remote;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import synod.client.ErrorCode;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.top.ReplicaStatus;

/** Sends the same request to all replicas at once, each on a connection of its own. */
public final class Poll {
  public static final List<String> STATUS = List.of("SYNOD", "STATUS");

  private static final int ADMISSION_MS = 1000;
  private static final int GREETING_MS = 300;
  private static final Executor EXECUTOR = task -> Daemon.start("poll", task);

  private Poll() {}

  /** Returns the replies by replica, without those that did not answer in time. */
  public static Map<Integer, RespReply> ask(
      List<Address> replicas, int timeoutMs, String... arguments) {
    Map<Integer, RespReply> replies =
        callEach(replicas, replica -> ask(replica, timeoutMs, arguments));
    replies.values().removeIf(RespReply.Nil.class::isInstance);
    return replies;
  }

  /** The same for addresses of which several may have one id. */
  static List<RespReply> askEach(List<Address> addresses, int timeoutMs, String... arguments) {
    return inParallel(addresses, address -> ask(address, timeoutMs, arguments));
  }

  /** Asks one replica. Returns {@link RespReply.Nil} if it does not answer in time. */
  public static RespReply ask(Address replica, int timeoutMs, String... arguments) {
    try (RespConnection connection = new RespConnection(replica, timeoutMs)) {
      return connection.call(List.of(arguments));
    } catch (IOException e) {
      return new RespReply.Nil();
    }
  }

  /** Returns the status of every replica, also of those that do not answer. */
  public static Map<Integer, ReplicaStatus> status(List<Address> replicas, int timeoutMs) {
    return callEach(replicas, replica -> status(replica, timeoutMs));
  }

  /** Fails with the reason if a replica refuses this console, and none lets it in. */
  public static void requireAdmission(List<Address> replicas) throws ConsoleCommand.Failed {
    Collection<ReplicaStatus> all = status(replicas, ADMISSION_MS).values();
    Optional<String> refusal =
        all.stream().map(ReplicaStatus::reason).filter(reason -> !reason.isEmpty()).findFirst();
    if (refusal.isPresent()
        && all.stream().noneMatch(status -> status.presence() == ReplicaStatus.Presence.UP)) {
      throw new ConsoleCommand.Failed(refusal.get());
    }
  }

  private static ReplicaStatus status(Address replica, int timeoutMs) {
    try (RespConnection connection = new RespConnection(replica, timeoutMs)) {
      return toStatus(connection.call(STATUS));
    } catch (IOException e) {
      return e.getCause() instanceof SSLException && saysItIsFull(replica)
          ? ReplicaStatus.withoutAnswer(ReplicaStatus.Presence.FULL, System.nanoTime())
          : toStatus(e);
    }
  }

  /** Finds out why a replica did not answer. */
  public static String reasonForSilence(Address replica) {
    try (RespConnection connection = new RespConnection(replica, ADMISSION_MS)) {
      return connection.call(List.of("PING")) instanceof RespReply.Failure failure
          ? failure.message()
          : "it did not answer in time, but answers now";
    } catch (ConnectException e) {
      return "down";
    } catch (IOException e) {
      return Advice.on(e);
    }
  }

  /** A full replica says so before any handshake, which TLS takes for garbage. Sends nothing. */
  private static boolean saysItIsFull(Address replica) {
    Address plain = new Address(replica.id(), replica.host(), replica.port());
    try (RespConnection connection = new RespConnection(plain, GREETING_MS)) {
      return connection.read().is(ErrorCode.MAX_CLIENTS);
    } catch (IOException e) {
      return false;
    }
  }

  /** Converts the reply to {@link #STATUS}. */
  public static ReplicaStatus toStatus(RespReply reply) {
    long now = System.nanoTime();
    if (reply.is(ErrorCode.MAX_CLIENTS)) {
      return ReplicaStatus.withoutAnswer(ReplicaStatus.Presence.FULL, now);
    }
    if (reply instanceof RespReply.Failure failure) {
      return ReplicaStatus.forbidden(Advice.onRefusal(failure), now);
    }
    return reply.fields().isEmpty()
        ? ReplicaStatus.withoutAnswer(ReplicaStatus.Presence.SILENT, now)
        : ReplicaStatus.up(reply.fields(), now);
  }

  /**
   * Distinguishes a dead process from a silent one. The process is dead if the connection is
   * refused or closed. After a timeout it may be paused, hang, or be behind a broken network: the
   * system accepts connections for a paused process too.
   */
  public static ReplicaStatus toStatus(IOException e) {
    Optional<String> refusal = Advice.onRefusal(e);
    if (refusal.isPresent()) {
      return ReplicaStatus.forbidden(refusal.get(), System.nanoTime());
    }
    boolean dead =
        e instanceof EOFException
            || (e instanceof SocketException && !(e instanceof NoRouteToHostException));
    return ReplicaStatus.withoutAnswer(
        dead ? ReplicaStatus.Presence.DOWN : ReplicaStatus.Presence.SILENT, System.nanoTime());
  }

  private static <T> Map<Integer, T> callEach(List<Address> replicas, Function<Address, T> call) {
    List<T> results = inParallel(replicas, call);
    Map<Integer, T> byReplica = new TreeMap<>();
    for (int i = 0; i < replicas.size(); i++) {
      byReplica.put(replicas.get(i).id(), results.get(i));
    }
    return byReplica;
  }

  private static <T> List<T> inParallel(List<Address> replicas, Function<Address, T> call) {
    List<CompletableFuture<T>> results =
        replicas.stream()
            .map(replica -> CompletableFuture.supplyAsync(() -> call.apply(replica), EXECUTOR))
            .toList();
    return results.stream().map(CompletableFuture::join).toList();
  }
}

package synod.tools.console.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.client.Access;
import synod.client.ErrorCode;
import synod.tools.console.remote.Address;
import synod.tools.console.remote.ClusterClient;
import synod.tools.console.remote.FieldLine;
import synod.tools.console.remote.Poll;
import synod.tools.console.remote.ReplicaFields;
import synod.tools.console.remote.RespConnection;
import synod.tools.console.remote.RespReply;
import synod.tools.console.shell.Await;
import synod.tools.console.shell.ConsoleCommand;
import synod.tools.console.shell.Screen;

/**
 * Asks the cluster for other members, quorums or another level of the log.
 *
 * <ul>
 *   <li>A replica that cannot make the change says {@code ELSEWHERE}, and the next one is asked.
 *   <li>A replica says {@code TRYAGAIN} after a second and a half if a member that it needs is
 *       silent. One that has just been started is silent for longer, so the request is repeated.
 *   <li>A change of members names the epoch for which it was explained. It is refused if the change
 *       of another operator comes in between.
 *   <li>Such a change gets {@code ERR} if a voter is slow to answer, as during an election. So it
 *       is sent a second time.
 *   <li>All these refusals mean that nothing has changed. No other request is repeated, so no
 *       change is made twice.
 * </ul>
 */
final class EpochChange {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long PAUSE_MS = 100;

  private static final int QUESTION_TIMEOUT_MS = 3000;

  /** Longer than a replica works on a change. */
  private static final int CHANGE_TIMEOUT_MS = 30_000;

  private static final String EPOCH = "EPOCH";

  private final ClusterClient client;
  private final Screen screen;
  private final List<String> request;
  private final Duration timeout;

  /** The request with the epoch for which it was explained; empty before that. */
  private Optional<List<String>> explained = Optional.empty();

  EpochChange(ClusterClient client, Screen screen, List<String> request) {
    this(client, screen, request, TIMEOUT);
  }

  EpochChange(ClusterClient client, Screen screen, List<String> request, Duration timeout) {
    this.timeout = timeout;
    this.client = client;
    this.screen = screen;
    this.request = List.copyOf(request);
  }

  /** Prints what the change would do. */
  void explain() throws ConsoleCommand.Failed {
    atAnyMember(this::explainAt);
  }

  /** Prints what the change does, and returns when exactly that is in force. */
  void explainAndMake() throws ConsoleCommand.Failed {
    atAnyMember(replica -> {
      RespReply plan = explained.isPresent() ? new RespReply.Nil() : explainAt(replica);
      return explained.isPresent() ? makeAt(replica, explained.get()) : plan;
    });
  }

  /** Returns when the change is in force. */
  void make() throws ConsoleCommand.Failed {
    atAnyMember(replica -> makeAt(replica, request));
  }

  /** The same through this replica alone. */
  void make(Address replica) throws ConsoleCommand.Failed {
    atFirstThatCan(List.of(replica), one -> makeAt(one, request));
  }

  /** Returns {@link RespReply.Nil} if the replica cannot be reached. */
  private interface Step {
    RespReply at(Address replica) throws ConsoleCommand.Failed;
  }

  private void atAnyMember(Step step) throws ConsoleCommand.Failed {
    client.replicas();
    atFirstThatCan(client.candidates(), step);
  }

  private void atFirstThatCan(List<Address> replicas, Step step) throws ConsoleCommand.Failed {
    String reason =
        replicas.size() == 1 ? replicas.get(0) + " gave no answer" : ClusterClient.NO_REPLICA;
    for (Address replica : replicas) {
      RespReply reply = step.at(replica);
      if (reply instanceof RespReply.Failure failure) {
        reason = failure.is(ErrorCode.UNKNOWN) ? unknown(failure) : failure.message();
        if (!failure.is(ErrorCode.ELSEWHERE)) {
          break;
        }
      } else if (!(reply instanceof RespReply.Nil)) {
        return;
      }
    }
    throw new ConsoleCommand.Failed(reason);
  }

  private static String unknown(RespReply.Failure failure) {
    return FieldLine.parse(failure.detail(), "epoch")
        .map(line -> "the outcome is unknown: " + line.rest())
        .orElse(failure.message());
  }

  // ---------------------------------------------------------------- at one replica

  private RespReply explainAt(Address replica) {
    RespReply members = ask(replica, List.of("SYNOD", "MEMBERS"));
    if (members instanceof RespReply.Nil) {
      return members;
    }
    List<String> guarded = withEpoch(new ReplicaFields(replica.id(), members.fields()));
    List<String> dryRun = new ArrayList<>(guarded);
    dryRun.add(MemberCommands.DRY_RUN);
    RespReply plan = ask(replica, dryRun);
    if (plan instanceof RespReply.Items lines) {
      lines.items().forEach(line -> screen.print(line.text()));
      explained = Optional.of(guarded);
    }
    return plan;
  }

  private List<String> withEpoch(ReplicaFields members) {
    List<String> guarded = new ArrayList<>(request);
    boolean isTyped = request.stream().anyMatch(EPOCH::equalsIgnoreCase);
    if (members.has("epoch") && !isTyped) {
      long epoch = Math.max(0, Math.max(members.number("epoch"), client.epoch()));
      guarded.addAll(List.of(EPOCH, String.valueOf(epoch)));
    }
    return guarded;
  }

  private static RespReply ask(Address replica, List<String> arguments) {
    return Poll.ask(replica, QUESTION_TIMEOUT_MS, arguments.toArray(String[]::new));
  }

  private RespReply makeAt(Address replica, List<String> arguments) throws ConsoleCommand.Failed {
    client.forgetMembers();
    Await await = new Await(timeout, PAUSE_MS);
    RespReply first = sendWhileUnready(replica, arguments, await);
    if (first.is(ErrorCode.ERR) && arguments.contains(EPOCH) && await.pause()) {
      RespReply second = sendWhileUnready(replica, arguments, await);
      return second.is(ErrorCode.ERR) ? first : second;
    }
    return first;
  }

  private RespReply sendWhileUnready(Address replica, List<String> arguments, Await await)
      throws ConsoleCommand.Failed {
    RespReply reply = sendOnce(replica, arguments);
    if (reply instanceof RespReply.Failure failure && failure.is(ErrorCode.TRYAGAIN)) {
      screen.print("trying for up to " + timeout.toSeconds() + " s: " + failure.detail());
    }
    while (reply.is(ErrorCode.TRYAGAIN) && await.pause()) {
      reply = sendOnce(replica, arguments);
    }
    return reply;
  }

  /** A ping comes first, because the system accepts connections for a paused process too. */
  private static RespReply sendOnce(Address replica, List<String> arguments)
      throws ConsoleCommand.Failed {
    boolean isSent = false;
    try (RespConnection connection = new RespConnection(replica, QUESTION_TIMEOUT_MS)) {
      if (connection.call(List.of("PING")) instanceof RespReply.Failure refused) {
        return refused;
      }
      connection.setTimeout(CHANGE_TIMEOUT_MS);
      isSent = true;
      return connection.call(arguments);
    } catch (IOException e) {
      if (isSent) {
        throw new ConsoleCommand.Failed(
            "the outcome is unknown: "
                + replica
                + " gave no answer. The change may still come: erase nothing, and look at the"
                + " members");
      }
      return e instanceof Access.RefusedException
          ? new RespReply.Failure(String.valueOf(e.getMessage()))
          : new RespReply.Nil();
    }
  }
}

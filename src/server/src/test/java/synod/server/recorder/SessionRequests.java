package synod.server.recorder;

import java.util.List;
import java.util.Locale;
import synod.base.Bytes;
import synod.store.log.Caller;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Numbered;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandId;
import synod.store.log.Fingerprint;

/** Makes the requests of one line {@code sessions}: see {@code recorder/README.txt}. */
final class SessionRequests {
  private static final SessionRequest.Limits LIMITS = new SessionRequest.Limits(100_000, 1000);

  /** The replica whose gateway the word {@code gateway} names. */
  private static final int ASKED = 1;

  private final GrowingLog log;
  private final int replica;
  private final CallLimits limits;
  private final Caller caller;

  SessionRequests(GrowingLog log, int replica, CallLimits limits, String scope) {
    this.log = log;
    this.replica = replica;
    this.limits = limits;
    this.caller =
        scope.equals("unchecked")
            ? Caller.UNCHECKED
            : new Caller(
                Caller.hash(limits.user()), Caller.Scope.valueOf(scope.toUpperCase(Locale.ROOT)));
  }

  /** A gateway gives up a command under the id of that command. */
  Numbered numbered(List<Bytes> words) {
    if (words.getFirst().utf8().equals("giveup")) {
      CommandId next = log.nextId(ASKED);
      CommandId id = new CommandId(next.session(), number(words), next.answeredBelow());
      return new Numbered(id, new SessionRequest.GiveUp(LIMITS));
    }
    return log.number(replica, request(words));
  }

  private SessionRequest request(List<Bytes> words) {
    return switch (words.getFirst().utf8()) {
      case "open" -> new SessionRequest.Open(LIMITS, caller);
      case "resume" -> new SessionRequest.Resume(session(words), caller);
      case "close" -> new SessionRequest.Close(session(words), caller);
      case "outcome" -> new SessionRequest.GetOutcome(session(words), number(words), caller);
      case "do" -> execute(words);
      case "refuse" -> SessionRequest.Refuse.of(execute(words), "OOM no room");
      default -> throw new IllegalArgumentException("no request for sessions: " + words);
    };
  }

  private SessionRequest.Execute execute(List<Bytes> words) {
    CommandId id = new CommandId(session(words), number(words), 1);
    List<Bytes> call = words.subList(3, words.size());
    if (call.getFirst().utf8().equals("after")) {
      id = id.withAfter(Long.parseLong(call.get(1).utf8()));
      call = call.subList(2, call.size());
    }
    if (!call.getFirst().utf8().equals("multi")) {
      return new SessionRequest.Execute(
          new Numbered(id, new Command.Call(call, limits)), caller, 0);
    }
    List<Bytes> queued = call.subList(1, call.size());
    long hash = Fingerprint.ofTransaction(limits.database(), Fingerprint.ofQueued(0, queued));
    Command transaction = new Command.Transaction(List.of(), List.of(queued), limits);
    return new SessionRequest.Execute(
        new Numbered(id, transaction), caller, caller.isKnown() ? hash : 0);
  }

  private long session(List<Bytes> words) {
    return isOfGateway(words) ? log.nextId(ASKED).session() : Long.parseLong(words.get(1).utf8());
  }

  private long number(List<Bytes> words) {
    long number = Long.parseLong(words.get(2).utf8());
    return isOfGateway(words) ? log.nextId(ASKED).number() + number : number;
  }

  private static boolean isOfGateway(List<Bytes> words) {
    return words.get(1).utf8().equals("gateway");
  }
}

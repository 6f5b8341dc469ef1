package synod.store.log;

import java.util.List;
import synod.base.Bytes;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.MalformedException;
import synod.store.log.Command.SessionRequest;

/**
 * Encodes and decodes session requests. The first byte tells the kind of the request.
 *
 * <pre>
 *   1 open          limits
 *   2 resume        session (8 bytes)
 *   3 close         session (8 bytes)
 *   4 execute       id of the command, its code (1 byte), its fields
 *   5 get outcome   session (8 bytes), number (varint)
 *   6 give up       limits
 *   7 refuse        id of the command, its fingerprint (8 bytes), reason
 *   8 of a user     user (8 bytes), scope (1 byte), then one of the others
 *   9 execute       fingerprint (8 bytes), then as 4
 *  10 after         {@link CommandId#after} (varint), then 4, 7 or 9; it follows the user of 8
 *   limits          timeout in ms (varint), greatest number of sessions (varint)
 * </pre>
 */
final class SessionRequestCodec {
  private static final int OPEN = 1;
  private static final int RESUME = 2;
  private static final int CLOSE = 3;
  private static final int EXECUTE = 4;
  private static final int GET_OUTCOME = 5;
  private static final int GIVE_UP = 6;
  private static final int REFUSE = 7;
  private static final int OF_USER = 8;
  private static final int EXECUTE_HASHED = 9;
  private static final int AFTER = 10;

  private static final List<Caller.Scope> SCOPES = List.of(Caller.Scope.values());

  private SessionRequestCodec() {}

  static void encode(SessionRequest request, ByteSink to) {
    Caller caller = request.caller();
    if (caller.isKnown()) {
      to.putByte(OF_USER).putLong(caller.user()).putByte(SCOPES.indexOf(caller.scope()));
    }
    switch (request) {
      case SessionRequest.Open open -> encode(open.limits(), to.putByte(OPEN));
      case SessionRequest.Resume resume -> to.putByte(RESUME).putLong(resume.session());
      case SessionRequest.Close close -> to.putByte(CLOSE).putLong(close.session());
      case SessionRequest.Execute execute -> {
        long hash = execute.fingerprint();
        encodeAfter(execute.numbered().id(), to);
        encode(
            execute.numbered(),
            hash == 0 ? to.putByte(EXECUTE) : to.putByte(EXECUTE_HASHED).putLong(hash));
      }
      case SessionRequest.GetOutcome question ->
          to.putByte(GET_OUTCOME).putLong(question.session()).varint(question.number());
      case SessionRequest.GiveUp giveUp -> encode(giveUp.limits(), to.putByte(GIVE_UP));
      case SessionRequest.Refuse refusal -> {
        encodeAfter(refusal.id(), to);
        refusal.id().encode(to.putByte(REFUSE));
        to.putLong(refusal.fingerprint()).bytes(Bytes.utf8(refusal.reason()));
      }
    }
  }

  private static void encodeAfter(CommandId id, ByteSink to) {
    if (id.after() > 0) {
      to.putByte(AFTER).varint(id.after());
    }
  }

  private static void encode(SessionRequest.Limits limits, ByteSink to) {
    to.varint(limits.timeoutMs()).varint(limits.maxSessions());
  }

  private static void encode(Command.Numbered numbered, ByteSink to) {
    numbered.id().encode(to);
    CommandCodec.encodeFields(
        numbered.command(), to.putByte(CommandCodec.code(numbered.command())));
  }

  static SessionRequest decode(ByteReader from) {
    int kind = from.readByte();
    Caller caller = Caller.UNCHECKED;
    if (kind == OF_USER) {
      caller = new Caller(from.readLong(), from.readOneOf(SCOPES));
      kind = from.readByte();
    }
    long after = 0;
    if (kind == AFTER) {
      after = from.readVarint();
      kind = from.readByte();
    }
    try {
      return switch (kind) {
        case OPEN -> new SessionRequest.Open(decodeLimits(from), caller);
        case RESUME -> new SessionRequest.Resume(from.readLong(), caller);
        case CLOSE -> new SessionRequest.Close(from.readLong(), caller);
        case EXECUTE -> new SessionRequest.Execute(decodeNumbered(from, after), caller, 0);
        case EXECUTE_HASHED -> {
          long fingerprint = from.readLong();
          yield new SessionRequest.Execute(decodeNumbered(from, after), caller, fingerprint);
        }
        case GET_OUTCOME ->
            new SessionRequest.GetOutcome(from.readLong(), from.readVarint(), caller);
        case GIVE_UP -> new SessionRequest.GiveUp(decodeLimits(from));
        case REFUSE ->
            new SessionRequest.Refuse(
                CommandId.decode(from).withAfter(after),
                from.readLong(),
                from.readBytes().utf8(),
                caller);
        default -> throw new MalformedException("unknown kind of session request: " + kind);
      };
    } catch (IllegalArgumentException e) {
      throw new MalformedException("invalid session request: " + e.getMessage());
    }
  }

  private static SessionRequest.Limits decodeLimits(ByteReader from) {
    long timeoutMs = from.readVarint();
    int maxSessions = (int) Math.min(from.readVarint(), Integer.MAX_VALUE);
    return new SessionRequest.Limits(timeoutMs, maxSessions);
  }

  /** Rejects a nested request before decoding it, so that damaged input cannot recurse deeply. */
  private static Command.Numbered decodeNumbered(ByteReader from, long after) {
    CommandId id = CommandId.decode(from).withAfter(after);
    int code = from.readByte();
    if (code == CommandCodec.SESSION) {
      throw new MalformedException("a session request contains another one");
    }
    return new Command.Numbered(id, CommandCodec.decodeFields(code, from));
  }
}

package synod.store.log;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.paxos.Epoch;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;
import synod.store.legacy.OldCommands;
import synod.store.log.Command.SessionRequest;

/**
 * Encodes and decodes commands. The payload of a batch is the concatenation of its commands. Each
 * command begins with its length, so a proposer joins and counts commands without decoding them.
 *
 * <pre>
 *   length    varint   of all bytes that follow
 *   code      1 byte   1 to 8: {@link OldCommands}, 9 session request: {@link
 *                      SessionRequestCodec}, 10 call, 11 transaction,
 *                      12 change of a user, 13 announcement, 20 subscribers: {@link CallCodec},
 *                      21 caches: {@link CacheCodec}, 22 pops: {@link TakeCodec},
 *                      23 setting: its name and its value, 24 clients: {@link ClientsCodec}
 *   id                 see {@link CommandId#encode}
 *   fields             see the class of the code
 * </pre>
 *
 * Codes stand in logs on disk. A code is never used for another command or another layout.
 */
public final class CommandCodec {
  static final int SESSION = 9;
  private static final int CALL = 10;
  private static final int TRANSACTION = 11;
  private static final int CHANGE_OF_USER = 12;
  private static final int ANNOUNCE = 13;
  private static final int SUBSCRIBERS = 20;
  private static final int CACHES = 21;
  private static final int POPS = 22;
  private static final int SETTING = 23;
  private static final int CLIENTS = 24;

  private CommandCodec() {}

  /**
   * A command that is ready to be encoded.
   *
   * @param fields see {@link CommandCodec#size(Command)}, which passes over all arguments
   */
  public record Measured(CommandId id, Command command, int fields) {
    /** Its bytes in a payload. */
    public int size() {
      int length = length();
      return Math.addExact(ByteWriter.varintSize(length), length);
    }

    private int length() {
      int code = 1;
      int number = ByteWriter.varintSize(id.number());
      int unanswered = ByteWriter.varintSize(id.number() - id.answeredBelow());
      return Math.addExact(code + Long.BYTES + number + unanswered, fields);
    }

    private void encode(ByteWriter to) {
      to.varint(length()).putByte(code(command));
      id.encode(to);
      encodeFields(command, to);
    }
  }

  public static Bytes encode(CommandId id, Command command) {
    Measured measured = new Measured(id, command, size(command));
    ByteWriter to = new ByteWriter(measured.size());
    measured.encode(to);
    return to.done();
  }

  /** Encodes a payload. {@code size} is the sum of {@link Measured#size}. */
  public static Bytes encode(List<Measured> commands, int size) {
    ByteWriter to = new ByteWriter(size);
    for (int i = 0; i < commands.size(); i++) {
      commands.get(i).encode(to);
    }
    return to.done();
  }

  /** The size of the fields of a command, in bytes. */
  public static int size(Command command) {
    ByteSink.Counter counter = new ByteSink.Counter();
    encodeFields(command, counter);
    return counter.size();
  }

  static int code(Command command) {
    return switch (command) {
      case Command.Call _ -> CALL;
      case Command.Transaction _ -> TRANSACTION;
      case Command.OldCall old -> old.encoded().code();
      case Command.Announce _ -> ANNOUNCE;
      case Command.Subscribers _ -> SUBSCRIBERS;
      case Command.OfCaches _ -> CACHES;
      case Command.OfPops _ -> POPS;
      case Command.ChangeSetting _ -> SETTING;
      case Command.OfClients _ -> CLIENTS;
      case Command.ChangeUser _ -> CHANGE_OF_USER;
      case SessionRequest _ -> SESSION;
    };
  }

  static void encodeFields(Command command, ByteSink to) {
    switch (command) {
      case Command.Call call -> CallCodec.encode(call, to);
      case Command.Transaction transaction -> CallCodec.encode(transaction, to);
      case Command.OldCall old -> to.raw(old.encoded().fields());
      case Command.ChangeUser change -> CallCodec.encode(change, to);
      case SessionRequest request -> SessionRequestCodec.encode(request, to);
      case Command.Announce announce -> CallCodec.encode(announce, to);
      case Command.Subscribers subscribers -> CallCodec.encode(subscribers, to);
      case Command.OfCaches ofCaches -> CacheCodec.encode(ofCaches, to);
      case Command.OfPops ofPops -> TakeCodec.encode(ofPops, to);
      case Command.ChangeSetting setting -> to.bytes(setting.name()).bytes(setting.value());
      case Command.OfClients ofClients -> ClientsCodec.encode(ofClients, to);
    }
  }

  /** Decodes the fields, up to the end. */
  static Command decodeFields(int code, ByteReader from) {
    if (code >= 1 && code <= OldCommands.LAST_CODE) {
      return new Command.OldCall(OldCommands.decode(code, from));
    }
    return switch (code) {
      case SESSION -> SessionRequestCodec.decode(from);
      case CALL -> CallCodec.call(from);
      case TRANSACTION -> CallCodec.transaction(from);
      case CHANGE_OF_USER -> CallCodec.changeOfUser(from);
      case SUBSCRIBERS -> CallCodec.subscribers(from);
      case CACHES -> CacheCodec.decode(from);
      case POPS -> TakeCodec.decode(from);
      case SETTING -> new Command.ChangeSetting(from.readBytes(), from.readBytes());
      case CLIENTS -> ClientsCodec.decode(from);
      case ANNOUNCE -> CallCodec.announce(from);
      default -> throw new MalformedException("unknown command code " + code);
    };
  }

  /**
   * Decodes all commands of a payload, in order. A change of the members has none.
   *
   * @throws MalformedException if the payload is damaged
   */
  public static List<Command.Numbered> decode(Bytes payload) {
    List<Command.Numbered> commands = new ArrayList<>(4);
    if (Epoch.isIn(payload)) {
      return commands;
    }
    ByteReader from = ByteReader.of(payload);
    while (!from.atEnd()) {
      commands.add(decodeNext(from));
    }
    return commands;
  }

  /** Decodes the next command of a payload. */
  static Command.Numbered decodeNext(ByteReader payload) {
    ByteReader from = payload.readPart();
    int code = from.readByte();
    CommandId id = decodeGatewayId(from);
    Command command = decodeFields(code, from);
    from.expectEnd();
    return new Command.Numbered(id, command);
  }

  /** Every command in the log comes from a gateway and carries an id of the gateway's session. */
  private static CommandId decodeGatewayId(ByteReader from) {
    CommandId id = CommandId.decode(from);
    if (!SessionId.isGateways(id.session())) {
      throw new MalformedException("session " + id.session() + " does not belong to a gateway");
    }
    return id;
  }

  /**
   * Counts the commands of a payload. Reads only their lengths.
   *
   * @throws MalformedException if the lengths do not add up
   */
  public static int count(Bytes payload) {
    if (Epoch.isIn(payload)) {
      return 0;
    }
    ByteReader from = ByteReader.of(payload);
    int count = 0;
    while (!from.atEnd()) {
      from.readPart();
      count++;
    }
    return count;
  }

  /**
   * Returns the ids of all commands in a payload, in order. Reads only the ids.
   *
   * @throws MalformedException if an id is damaged
   */
  public static List<CommandId.Range> ranges(Bytes payload) {
    List<CommandId.Range> ranges = new ArrayList<>();
    if (Epoch.isIn(payload)) {
      return ranges;
    }
    ByteReader from = ByteReader.of(payload);
    while (!from.atEnd()) {
      ByteReader command = from.readPart();
      command.readByte();
      add(decodeGatewayId(command), ranges);
    }
    return ranges;
  }

  private static void add(CommandId id, List<CommandId.Range> ranges) {
    int last = ranges.size() - 1;
    if (last >= 0 && ranges.get(last).isFollowedBy(id)) {
      ranges.set(last, ranges.get(last).extendedTo(id));
    } else {
      ranges.add(CommandId.Range.of(id));
    }
  }

  /**
   * Describes a payload in one line of about {@code width} characters: {@code put a=1, delete b}.
   * An empty payload is a {@code no-op}, a change names the {@code members}.
   *
   * @throws MalformedException if the payload is damaged
   */
  public static String describe(Bytes payload, int width) {
    return Epoch.isIn(payload) ? describeMembers(payload) : CommandText.of(payload, width);
  }

  private static String describeMembers(Bytes change) {
    try {
      return "members " + Epoch.decode(change).describe();
    } catch (IllegalArgumentException e) {
      throw new MalformedException("a damaged change of the members: " + e.getMessage());
    }
  }
}

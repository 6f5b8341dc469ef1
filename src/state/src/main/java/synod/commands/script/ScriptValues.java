package synod.commands.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Dialect;
import synod.commands.Reals;
import synod.commands.Refusal;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.commands.ScriptCredit;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/**
 * Converts replies to values of Lua and back, as Redis does (Redis documentation, "Redis Lua API
 * reference", Data type conversion). A script chooses by {@code redis.setresp(3)} whether maps,
 * sets and numbers with a point arrive as such, and booleans leave as such.
 */
@SuppressWarnings("ReferenceEquality") // there is one nil
public class ScriptValues {
  private static final int MAX_DEPTH = 128;

  private final LuaRun run;
  private final Dialect dialect;
  private final ScriptCredit credit;
  private long maxReplyBytes;
  private boolean isResp3;
  private long replyBytes;

  /** The last refusal that the script was shown. It becomes one again if the script returns it. */
  private Optional<Refusal> shown = Optional.empty();

  protected ScriptValues(LuaRun run, Database database) {
    this.dialect = database.dialect();
    this.maxReplyBytes = database.limits().maxReply();
    this.credit = database.credit();
    this.run = run;
  }

  /** {@code redis.setresp} */
  public Object useProtocol(Object[] arguments) {
    boolean valid =
        arguments.length == 1
            && arguments[0] instanceof Double version
            && (version == 2 || version == 3);
    if (!valid) {
      throw LuaException.of(Bytes.utf8("RESP version must be 2 or 3."));
    }
    isResp3 = arguments[0].equals(3.0);
    return Lua.NIL;
  }

  /** A number or a string as an argument of a command. */
  public static Bytes text(Object value, Dialect dialect) {
    if (value instanceof Double number) {
      return Bytes.utf8(dialect.text(number));
    }
    return value instanceof Bytes text ? text : Bytes.utf8(Lua.typeName(value));
  }

  // ---------------------------------------------------------------- to Lua

  LuaTable list(List<Bytes> arguments) {
    LuaTable list = new LuaTable(run, arguments.size(), 0);
    for (int i = 0; i < arguments.size(); i++) {
      list.put(i + 1.0, arguments.get(i));
    }
    return list;
  }

  LuaTable field(String name, Object value) {
    LuaTable table = new LuaTable(run, 0, 1);
    table.put(name, value);
    return table;
  }

  /** The first word is the code of the error, if there are several. */
  LuaTable errorReply(Bytes text) {
    run.allocate(2L * text.size());
    String error = text.utf8();
    String plain = error.startsWith("-") ? error.substring(1) : error;
    return field("err", Bytes.utf8(plain.contains(" ") ? plain : "ERR " + plain));
  }

  /** The text of an error that a reply or an exception carries. */
  static Optional<String> error(Object value) {
    return value instanceof LuaTable table && table.get("err") instanceof Bytes text
        ? Optional.of(text.utf8())
        : Optional.empty();
  }

  /** The reply for an error that a script returns, or that ends it at a place. */
  Reply failure(String text, String place) {
    return Stream.concat(shown.stream(), Stream.of(RefusalCode.NO_ROOM.with()))
        .filter(refusal -> refusal.forScript().equals(text))
        .findFirst()
        .map(refusal -> dialect.reply(refusal.at(place)))
        .orElseGet(() -> new Reply.Failure(text + place));
  }

  /** As {@link #toLua}, but an error ends the script unless the script catches it. */
  Object raised(Reply reply) {
    Object value = toLua(reply);
    if (reply instanceof Reply.Failure) {
      throw LuaException.of(value);
    }
    return value;
  }

  Object toLua(Reply reply) {
    if (reply instanceof Reply.Bulk bulk) {
      run.allocate(run.prices().scripts().replyBytes() + bulk.bytes().size());
      return bulk.bytes();
    }
    if (reply instanceof Reply.Int integer) {
      return (double) integer.value();
    }
    if (reply instanceof Reply.Nil || reply instanceof Reply.NoArray) {
      return isResp3 ? Lua.NIL : false;
    }
    if (reply instanceof Reply.Simple status) {
      return field("ok", Bytes.utf8(status.text()));
    }
    if (reply instanceof Reply.Failure error) {
      shown = error.refusal().or(() -> shown);
      return field("err", Bytes.utf8(error.refusal().map(Refusal::forScript).orElse(error.text())));
    }
    if (reply instanceof Reply.RealText real) {
      return isResp3
          ? field("double", Reals.parse(real.digits()).orElseThrow())
          : toLua(new Reply.Bulk(real.digits()));
    }
    if (reply instanceof Reply.Real real) {
      run.charge(isResp3 ? 0 : Reals.costOf(real.value()));
      return isResp3 ? field("double", real.value()) : Bytes.utf8(dialect.text(real.value()));
    }
    return reply instanceof Reply.Verbatim text ? verbatim(text) : aggregate(reply);
  }

  private Object verbatim(Reply.Verbatim text) {
    run.allocate(run.prices().scripts().replyBytes() + text.text().size());
    if (!isResp3) {
      return text.text();
    }
    LuaTable parts = field("format", text.format());
    parts.put("string", text.text());
    return field("verbatim_string", parts);
  }

  private Object aggregate(Reply reply) {
    if (reply instanceof Reply.Array array) {
      return tableOf(array.items());
    }
    if (reply instanceof Reply.Members members) {
      return isResp3 ? field("set", set(members.items())) : tableOf(members.items());
    }
    if (reply instanceof Reply.Pairs pairs) {
      return isResp3 ? field("map", map(pairs.flat())) : tableOf(pairs.flat());
    }
    if (reply instanceof Reply.ByKey values) {
      return isResp3 ? field("map", map(values.flat())) : pairs(values.flat());
    }
    if (reply instanceof Reply.Tuples tuples) {
      return isResp3 ? pairs(tuples.flat()) : tableOf(tuples.flat());
    }
    throw new IllegalArgumentException("not a reply of a command in the log: " + reply);
  }

  private LuaTable tableOf(List<Reply> items) {
    run.charge((long) run.prices().scripts().replyItem() * items.size());
    LuaTable table = new LuaTable(run, items.size(), 0);
    for (int i = 0; i < items.size(); i++) {
      table.put(i + 1.0, toLua(items.get(i)));
    }
    return table;
  }

  private LuaTable set(List<Reply> items) {
    run.charge((long) run.prices().scripts().replyItem() * items.size());
    LuaTable table = new LuaTable(run, 0, items.size());
    items.forEach(item -> table.put(toLua(item), true));
    return table;
  }

  private LuaTable map(List<Reply> flat) {
    run.charge((long) run.prices().scripts().replyItem() * flat.size());
    LuaTable table = new LuaTable(run, 0, flat.size() / 2);
    for (int i = 0; i < flat.size(); i += 2) {
      table.put(toLua(flat.get(i)), toLua(flat.get(i + 1)));
    }
    return table;
  }

  private LuaTable pairs(List<Reply> flat) {
    run.charge((long) run.prices().scripts().replyItem() * flat.size());
    LuaTable table = new LuaTable(run, flat.size() / 2, 0);
    for (int i = 0; i < flat.size(); i += 2) {
      table.put((double) (i / 2 + 1), tableOf(flat.subList(i, i + 2)));
    }
    return table;
  }

  // ---------------------------------------------------------------- from Lua

  /** Converts the result of a script. Throws a {@link CommandError} if it is too large. */
  Reply toReply(Object value) {
    return toReply(value, 0);
  }

  private Reply toReply(Object value, int depth) {
    if (depth > MAX_DEPTH) {
      throw CommandError.of("the script's reply is nested too deeply");
    }
    count(value instanceof Bytes text ? text.size() : 0);
    if (value instanceof Bytes text) {
      return new Reply.Bulk(text);
    }
    if (value instanceof Double number) {
      return new Reply.Int(Lua.integer(number));
    }
    if (value instanceof LuaTable table) {
      return toReply(table, depth + 1);
    }
    return value instanceof Boolean flag ? ofBoolean(flag) : Reply.NIL;
  }

  protected Reply ofBoolean(boolean flag) {
    if (isResp3) {
      return new Reply.Bool(flag);
    }
    return flag ? new Reply.Int(1) : Reply.NIL;
  }

  private void count(int bytes) {
    replyBytes += run.prices().scripts().replyBytes() + bytes;
    if (replyBytes > maxReplyBytes) {
      maxReplyBytes += credit.lendForReply(replyBytes - maxReplyBytes);
    }
    if (replyBytes > maxReplyBytes) {
      throw RefusalCode.SCRIPT_REPLY.error(maxReplyBytes);
    }
  }

  /** Counts a status or an error. */
  protected void countLine(int size) {
    count(size);
  }

  private Reply toReply(LuaTable table, int depth) {
    Optional<String> error = error(table);
    if (error.isPresent()) {
      countLine(error.get().length());
      return failure(error.get(), "");
    }
    if (table.get("ok") instanceof Bytes status) {
      countLine(status.size());
      return new Reply.Simple(status.utf8().replace('\r', ' ').replace('\n', ' '));
    }
    if (table.get("double") instanceof Double number) {
      return new Reply.Real(number);
    }
    return typed(table).orElseGet(() -> aggregate(table, depth));
  }

  /** A big number or a verbatim string. */
  protected Optional<Reply> typed(LuaTable table) {
    if (table.get("big_number") instanceof Bytes digits) {
      count(digits.size());
      return Optional.of(new Reply.BigNumber(oneLine(digits)));
    }
    if (table.get("verbatim_string") instanceof LuaTable verbatim
        && verbatim.get("format") instanceof Bytes format
        && verbatim.get("string") instanceof Bytes text) {
      count(text.size());
      byte[] three = {' ', ' ', ' '};
      System.arraycopy(format.array(), 0, three, 0, Math.min(three.length, format.size()));
      return Optional.of(new Reply.Verbatim(Bytes.of(three), text));
    }
    return Optional.empty();
  }

  /** The end of a line would end the reply. */
  private static Bytes oneLine(Bytes text) {
    byte[] line = text.array().clone();
    for (int i = 0; i < line.length; i++) {
      line[i] = line[i] == '\r' || line[i] == '\n' ? (byte) ' ' : line[i];
    }
    return Bytes.of(line);
  }

  private Reply aggregate(LuaTable table, int depth) {
    if (table.get("map") instanceof LuaTable map) {
      return new Reply.Pairs(entries(map, true, depth));
    }
    if (table.get("set") instanceof LuaTable set) {
      return new Reply.Members(entries(set, false, depth));
    }
    return new Reply.Array(list(table, depth));
  }

  private List<Reply> entries(LuaTable table, boolean withValues, int depth) {
    List<Reply> flat = new ArrayList<>();
    table.forEach((key, value) -> {
      flat.add(toReply(key, depth));
      if (withValues) {
        flat.add(toReply(value, depth));
      }
    });
    return flat;
  }

  /** A list ends before its first nil. */
  private List<Reply> list(LuaTable table, int depth) {
    List<Reply> items = new ArrayList<>();
    for (double i = 1; table.get(i) != Lua.NIL; i++) {
      items.add(toReply(table.get(i), depth));
    }
    return items;
  }
}

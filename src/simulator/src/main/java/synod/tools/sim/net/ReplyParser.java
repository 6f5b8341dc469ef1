package synod.tools.sim.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Reply;

/** Finds the replies in the bytes of a server, in RESP2 or RESP3. I35: it takes nothing else. */
final class ReplyParser {
  private final ByteBuf unread = Unpooled.buffer(0);
  private final Deque<Aggregate> open = new ArrayDeque<>();

  private record Aggregate(char type, int size, List<Reply> items) {
    Reply whole() {
      return switch (type) {
        case '%' -> new Reply.Pairs(items);
        case '~' -> new Reply.Members(items);
        case '>' -> new Reply.Message(items);
        default -> new Reply.Array(items);
      };
    }
  }

  void add(byte[] bytes) {
    unread.discardSomeReadBytes().writeBytes(bytes);
  }

  /** Empty if no further reply has arrived whole. */
  Optional<Reply> next() {
    for (int before = -1; unread.readerIndex() != before; ) {
      before = unread.readerIndex();
      Optional<Reply> whole = nextItem().flatMap(this::fill);
      if (whole.isPresent()) {
        return whole;
      }
    }
    return Optional.empty();
  }

  /** Adds an item to the open aggregates. Returns the reply that ends with it. */
  private Optional<Reply> fill(Reply item) {
    Reply last = item;
    while (!open.isEmpty()) {
      open.element().items().add(last);
      if (open.element().items().size() < open.element().size()) {
        return Optional.empty();
      }
      last = open.pop().whole();
    }
    return Optional.of(last);
  }

  /** Empty if its bytes have not arrived, or if an aggregate begins. */
  private Optional<Reply> nextItem() {
    int length = unread.bytesBefore((byte) '\n');
    if (length < 0) {
      return Optional.empty();
    }
    String line = unread.toString(unread.readerIndex(), length, UTF_8);
    Invariant.check(length >= 2 && line.endsWith("\r"), "I35: no line of RESP: %s", line);
    char type = line.charAt(0);
    String text = line.substring(1, line.length() - 1);
    if ((type == '$' || type == '=') && !text.equals("-1")) {
      return string(length + 1, Integer.parseInt(text));
    }
    unread.skipBytes(length + 1);
    return switch (type) {
      case '*', '~', '>' -> begin(type, Integer.parseInt(text));
      case '%' -> begin(type, 2 * Integer.parseInt(text));
      default -> Optional.of(scalar(type, text));
    };
  }

  private Optional<Reply> string(int header, int size) {
    if (unread.readableBytes() < header + size + 2) {
      return Optional.empty();
    }
    byte[] content = new byte[size];
    unread.skipBytes(header).readBytes(content);
    Invariant.check(
        unread.readShort() == ('\r' << 8 | '\n'), "I35: a string of %s bytes goes on", size);
    return Optional.of(new Reply.Bulk(Bytes.of(content)));
  }

  private Optional<Reply> begin(char type, int size) {
    Aggregate next = new Aggregate(type, size, new ArrayList<>());
    if (size <= 0) {
      return Optional.of(size < 0 ? Reply.NO_ARRAY : next.whole());
    }
    open.push(next);
    return Optional.empty();
  }

  private static Reply scalar(char type, String text) {
    Invariant.check("+-:$_,(#".indexOf(type) >= 0, "I35: no type of RESP: %s", type + text);
    return switch (type) {
      case '+' -> new Reply.Simple(text);
      case '-' -> new Reply.Failure(text);
      case ':' -> new Reply.Int(Long.parseLong(text));
      case '$', '_' -> Reply.NIL;
      case '#' -> new Reply.Bool(text.equals("t"));
      default -> Reply.text(text);
    };
  }
}

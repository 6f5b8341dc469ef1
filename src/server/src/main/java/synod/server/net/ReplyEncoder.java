package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.AbstractList;
import java.util.List;
import synod.base.Bytes;
import synod.commands.EncodedStrings;
import synod.commands.Reals;
import synod.commands.Reply;

/**
 * Encodes replies in RESP2 or RESP3. The encoder of netty-codec-redis supports RESP2 only, and
 * allocates a buffer for every piece of a reply.
 */
final class ReplyEncoder {
  static final int CRLF = '\r' << 8 | '\n';
  private static final int MAX_SHORT_NUMBER = 99_999;
  private static final byte[] OK = {'+', 'O', 'K', '\r', '\n'};

  private ReplyEncoder() {}

  static void write(ByteBuf out, Reply reply, int protocol) {
    switch (reply) {
      case Reply.Simple simple -> {
        if (simple.text().equals("OK")) {
          out.writeBytes(OK);
        } else {
          line(out, '+', simple.text());
        }
      }
      case Reply.Bulk bulk -> string(out, bulk.bytes());
      case Reply.Verbatim verbatim -> {
        beginVerbatim(out, verbatim, protocol);
        out.writeBytes(verbatim.text().array()).writeShort(CRLF);
      }
      case Reply.Nil _ -> ByteBufUtil.writeAscii(out, protocol == 3 ? "_\r\n" : "$-1\r\n");
      case Reply.NoArray _ -> ByteBufUtil.writeAscii(out, protocol == 3 ? "_\r\n" : "*-1\r\n");
      case Reply.Int integer -> line(out, ':', integer.value());
      case Reply.Failure failure -> line(out, '-', oneLine(failure.text()));
      case Reply.Real real -> number(out, ',', Bytes.utf8(Reals.text(real.value())), protocol);
      case Reply.RealText real -> number(out, ',', real.digits(), protocol);
      case Reply.Deferred deferred -> write(out, deferred.read().get(), protocol);
      case Reply.Bool bool -> {
        boolean value = bool.value();
        ByteBufUtil.writeAscii(
            out, protocol == 3 ? value ? "#t\r\n" : "#f\r\n" : value ? ":1\r\n" : ":0\r\n");
      }
      case Reply.BigNumber number -> number(out, '(', number.digits(), protocol);
      default -> writeAll(out, begin(out, reply, protocol), protocol);
    }
  }

  private static void writeAll(ByteBuf out, List<Reply> items, int protocol) {
    if (items instanceof EncodedStrings strings) {
      out.writeBytes(strings.encoded().array(), 0, strings.encoded().size());
    } else {
      for (Reply item : items) {
        write(out, item, protocol);
      }
    }
  }

  /** RESP2 has no such type, and gets a string. */
  private static void number(ByteBuf out, char type, Bytes digits, int protocol) {
    if (protocol == 3) {
      out.writeByte(type).writeBytes(digits.array()).writeShort(CRLF);
    } else {
      string(out, digits);
    }
  }

  /** Writes the header of an aggregate, and returns the replies that have to follow it. */
  static List<Reply> begin(ByteBuf out, Reply reply, int protocol) {
    List<Reply> items = Reply.itemsOf(reply);
    boolean isResp3 = protocol == 3;
    if (reply instanceof Reply.Sequence) {
      return items;
    }
    if (reply instanceof Reply.Push && !isResp3) {
      return items.subList(items.size() - 1, items.size());
    }
    boolean hasPairs = isResp3 ? reply instanceof Reply.Tuples : reply instanceof Reply.ByKey;
    List<Reply> following = hasPairs ? pairs(items) : items;
    char type = isResp3 ? typeInResp3(reply) : '*';
    line(out, type, following.size() / (type == '%' ? 2 : 1));
    return following;
  }

  private static char typeInResp3(Reply reply) {
    if (reply instanceof Reply.Pairs || reply instanceof Reply.ByKey) {
      return '%';
    }
    if (reply instanceof Reply.Message || reply instanceof Reply.Push) {
      return '>';
    }
    return reply instanceof Reply.Members ? '~' : '*';
  }

  /** A view that groups the items into arrays of two. */
  private static List<Reply> pairs(List<Reply> flat) {
    return new AbstractList<>() {
      @Override
      public Reply get(int index) {
        return Reply.array(flat.get(2 * index), flat.get(2 * index + 1));
      }

      @Override
      public int size() {
        return flat.size() / 2;
      }
    };
  }

  /** Writes all that precedes the text. */
  static void beginVerbatim(ByteBuf out, Reply.Verbatim reply, int protocol) {
    Bytes text = reply.text();
    if (protocol == 3) {
      line(out, '=', reply.format().size() + 1L + text.size());
      out.writeBytes(reply.format().array()).writeByte(':');
    } else {
      line(out, '$', text.size());
    }
  }

  private static void string(ByteBuf out, Bytes bytes) {
    line(out, '$', bytes.size());
    out.writeBytes(bytes.array()).writeShort(CRLF);
  }

  /** A line with up to five digits fits in a long, which takes one write. */
  static void line(ByteBuf out, char type, long number) {
    if (number < 0 || number > MAX_SHORT_NUMBER) {
      line(out, type, Long.toString(number));
      return;
    }
    long line = CRLF;
    int bits = Short.SIZE;
    int rest = (int) number;
    do {
      line |= (long) ('0' + rest % 10) << bits;
      bits += Byte.SIZE;
      rest /= 10;
    } while (rest > 0);
    line |= (long) type << bits;
    int unused = Long.SIZE - Byte.SIZE - bits;
    out.writeLong(line << unused).writerIndex(out.writerIndex() - unused / Byte.SIZE);
  }

  private static void line(ByteBuf out, char type, String text) {
    out.writeByte(type);
    ByteBufUtil.writeUtf8(out, text);
    out.writeShort(CRLF);
  }

  /** An error may quote a request, which must not end the line and forge a reply. */
  private static String oneLine(String text) {
    return text.replace('\r', ' ').replace('\n', ' ');
  }
}

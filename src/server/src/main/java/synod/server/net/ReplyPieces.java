package synod.server.net;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import synod.commands.EncodedStrings;
import synod.commands.Listing;
import synod.commands.Reply;

/** Encodes a large reply piece by piece, as its client reads it. */
final class ReplyPieces {
  /** A reply that takes more memory is written in pieces. */
  private static final int LARGE = 2 << 20;

  private static final byte[] NOTHING = {};

  private final Deque<Iterator<Reply>> open = new ArrayDeque<>();
  private final int protocol;

  /** A long string that is partly written, and the position in it. */
  private byte[] string = NOTHING;

  private int written;

  ReplyPieces(Reply reply, int protocol) {
    this.protocol = protocol;
    open.push(List.of(reply).iterator());
  }

  static boolean isLarge(Reply reply, long memory) {
    return memory > LARGE
        || isLazy(reply)
        || (reply instanceof Reply.ByKey streams
            && streams.flat().stream().anyMatch(ReplyPieces::isLazy));
  }

  private static boolean isLazy(Reply reply) {
    return Reply.itemsOf(reply) instanceof Reply.LazyItems;
  }

  /** Fills the buffer to about {@code bytes}. Returns whether the reply is complete. */
  boolean write(ByteBuf out, int bytes) {
    while (out.readableBytes() < bytes && !open.isEmpty()) {
      if (written < string.length) {
        continueString(out, bytes);
      } else if (open.element().hasNext()) {
        begin(out, open.element().next(), bytes);
      } else {
        open.pop();
      }
    }
    return open.isEmpty();
  }

  private void begin(ByteBuf out, Reply reply, int bytes) {
    if (reply instanceof Reply.Bulk bulk && bulk.bytes().size() > bytes) {
      string = bulk.bytes().array();
      written = 0;
      ReplyEncoder.line(out, '$', string.length);
    } else if (reply instanceof Reply.Verbatim verbatim && verbatim.text().size() > bytes) {
      string = verbatim.text().array();
      written = 0;
      ReplyEncoder.beginVerbatim(out, verbatim, protocol);
    } else if (isWrittenWhole(Reply.itemsOf(reply), bytes)) {
      ReplyEncoder.write(out, reply, protocol);
    } else {
      List<Reply> items = ReplyEncoder.begin(out, reply, protocol);
      open.push(items instanceof Listing listing ? listing.pages() : items.iterator());
    }
  }

  private static boolean isWrittenWhole(List<Reply> items, int bytes) {
    return items.isEmpty()
        || (items instanceof EncodedStrings strings && strings.encoded().size() <= bytes);
  }

  private void continueString(ByteBuf out, int bytes) {
    int part = Math.min(bytes - out.readableBytes(), string.length - written);
    out.writeBytes(string, written, part);
    written += part;
    if (written == string.length) {
      out.writeShort(ReplyEncoder.CRLF);
      string = NOTHING;
    }
  }
}

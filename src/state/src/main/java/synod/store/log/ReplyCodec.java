package synod.store.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import synod.base.Bytes;
import synod.commands.Refusal;
import synod.commands.RefusalCode;
import synod.commands.Reply;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteSink;
import synod.store.encoding.MalformedException;

/**
 * Encodes and decodes replies of Redis commands.
 *
 * <pre>
 *   1 status    text            4 bulk    bytes          7 pairs     items
 *   2 error     text            5 nil                    8 set       items
 *   3 integer   8 bytes         6 array   items          9 tuples    items
 *  10 real      8 bytes         11 boolean 1 byte         12 big number bytes
 *  13 verbatim  format, bytes    14 no array               15 by key    items
 *  16 real as text  bytes   17 refusal   code, fields, place
 * </pre>
 *
 * Texts and bytes begin with their length, items with their count.
 */
public final class ReplyCodec {
  private ReplyCodec() {}

  public static void encode(Reply reply, ByteSink to) {
    switch (reply) {
      case Reply.Simple status -> to.putByte(1).bytes(Bytes.utf8(status.text()));
      case Reply.Failure error when error.refusal().isPresent() ->
          encode(error.refusal().get(), to.putByte(17));
      case Reply.Failure error -> to.putByte(2).bytes(Bytes.utf8(error.text()));
      case Reply.Int integer -> to.putByte(3).putLong(integer.value());
      case Reply.Bulk bulk -> to.putByte(4).bytes(bulk.bytes());
      case Reply.Nil _ -> to.putByte(5);
      case Reply.NoArray _ -> to.putByte(14);
      case Reply.Real real -> to.putByte(10).putLong(Double.doubleToLongBits(real.value()));
      case Reply.RealText real -> to.putByte(16).bytes(real.digits());
      case Reply.Bool bool -> to.putByte(11).putByte(bool.value() ? 1 : 0);
      case Reply.BigNumber number -> to.putByte(12).bytes(number.digits());
      case Reply.Verbatim verbatim ->
          to.putByte(13).bytes(verbatim.format()).bytes(verbatim.text());
      default -> encodeItems(reply, to);
    }
  }

  private static void encodeItems(Reply reply, ByteSink to) {
    switch (reply) {
      case Reply.Array array -> to.putByte(6).list(array.items(), ReplyCodec::encode);
      case Reply.Pairs pairs -> to.putByte(7).list(pairs.flat(), ReplyCodec::encode);
      case Reply.Members members -> to.putByte(8).list(members.items(), ReplyCodec::encode);
      case Reply.Tuples tuples -> to.putByte(9).list(tuples.flat(), ReplyCodec::encode);
      case Reply.ByKey values -> to.putByte(15).list(values.flat(), ReplyCodec::encode);
      default ->
          throw new IllegalArgumentException("not a reply of a command in the log: " + reply);
    }
  }

  /** Throws {@link MalformedException} if the bytes are damaged. */
  static Reply decode(ByteReader from) {
    int kind = from.readByte();
    return switch (kind) {
      case 1 -> new Reply.Simple(from.readBytes().utf8());
      case 2 -> new Reply.Failure(from.readBytes().utf8());
      case 3 -> new Reply.Int(from.readLong());
      case 4 -> new Reply.Bulk(from.readBytes());
      case 5 -> Reply.NIL;
      case 6 -> items(Reply.Array::new, from);
      case 7 -> items(Reply.Pairs::new, from);
      case 8 -> items(Reply.Members::new, from);
      case 9 -> items(Reply.Tuples::new, from);
      case 10 -> new Reply.Real(Double.longBitsToDouble(from.readLong()));
      case 11 -> new Reply.Bool(from.readByte() != 0);
      case 12 -> new Reply.BigNumber(from.readBytes());
      case 13 -> new Reply.Verbatim(from.readBytes(), from.readBytes());
      case 14 -> Reply.NO_ARRAY;
      case 15 -> items(Reply.ByKey::new, from);
      case 16 -> new Reply.RealText(from.readBytes());
      case 17 -> new Reply.Failure(sentence(from));
      default -> throw new MalformedException("unknown kind of reply: " + kind);
    };
  }

  static void encode(Refusal refusal, ByteSink to) {
    to.bytes(Bytes.utf8(refusal.code().name()));
    to.list(refusal.fields(), (field, sink) -> sink.bytes(Bytes.utf8(field)));
    to.bytes(Bytes.utf8(refusal.place()));
  }

  /** Decodes a refusal, and words it for its client. */
  static String sentence(ByteReader from) {
    try {
      RefusalCode code = RefusalCode.valueOf(from.readBytes().utf8());
      List<String> fields = from.readList(1, field -> field.readBytes().utf8());
      return new Refusal(code, fields, from.readBytes().utf8()).sentence();
    } catch (IllegalArgumentException e) {
      throw new MalformedException("unknown refusal: " + e.getMessage());
    }
  }

  private static Reply items(Function<List<Reply>, Reply> constructor, ByteReader from) {
    return constructor.apply(
        EncodedItems.areNext(from)
            ? new EncodedItems(from)
            : new ArrayList<>(from.readList(1, ReplyCodec::decode)));
  }

  /** The number of bytes that {@link #encode} writes. */
  public static long size(Reply reply) {
    ByteSink.Counter size = new ByteSink.Counter();
    encode(reply, size);
    return size.size();
  }
}

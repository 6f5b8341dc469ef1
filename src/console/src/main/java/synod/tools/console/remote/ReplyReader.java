package synod.tools.console.remote;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import synod.client.resp.RespReader;
import synod.tools.console.remote.RespReply.Items;
import synod.tools.console.remote.RespReply.Text;
import synod.tools.console.shell.RawText;

/** Reads replies with their types on the wire, which {@link RespReader#read} does not keep. */
final class ReplyReader {
  private static final RespReader.Values<RespReply> VALUES =
      new RespReader.Values<>(
          bytes -> new Text(RawText.fromBytes(bytes)),
          RespReply.Failure::new,
          RespReply.Whole::new,
          Items::new,
          Items::new,
          new RespReply.Nil());

  private final InputStream in;
  private final RespReader reader;

  /** The stream must support marks. */
  ReplyReader(InputStream in, int maxLine, int maxString) {
    this.in = in;
    this.reader = new RespReader(in, maxLine, maxString);
  }

  RespReply read() throws IOException {
    in.mark(1);
    int type = in.read();
    in.reset();
    return switch (type) {
      case '+' -> text(Text.Kind.STATUS);
      case '=' -> text(Text.Kind.VERBATIM);
      case ',' -> text(Text.Kind.DOUBLE);
      case '(' -> text(Text.Kind.BIG_NUMBER);
      case '#' -> new Text(Text.Kind.BOOLEAN, String.valueOf(reader.read(VALUES).number() == 1));
      case '*' -> items(Items.Kind.ARRAY);
      case '~' -> items(Items.Kind.SET);
      case '%' -> items(Items.Kind.MAP);
      case '>' -> items(Items.Kind.PUSH);
      default -> reader.read(VALUES);
    };
  }

  private RespReply text(Text.Kind kind) throws IOException {
    return new Text(kind, reader.read(VALUES).raw());
  }

  private RespReply items(Items.Kind kind) throws IOException {
    RespReader.Header header = reader.header();
    if (header.isNil()) {
      return VALUES.nil();
    }
    long count = kind == Items.Kind.MAP ? 2 * header.length() : header.length();
    List<RespReply> items = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      items.add(read());
    }
    return new Items(kind, items);
  }
}

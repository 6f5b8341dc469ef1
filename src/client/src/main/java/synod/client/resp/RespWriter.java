package synod.client.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.util.List;

/** Writes requests, which are arrays of strings. */
public final class RespWriter {
  private RespWriter() {}

  public static void write(List<byte[]> arguments, ByteArrayOutputStream to) {
    to.writeBytes(("*" + arguments.size() + "\r\n").getBytes(US_ASCII));
    for (byte[] argument : arguments) {
      to.writeBytes(("$" + argument.length + "\r\n").getBytes(US_ASCII));
      to.writeBytes(argument);
      to.writeBytes("\r\n".getBytes(US_ASCII));
    }
  }
}

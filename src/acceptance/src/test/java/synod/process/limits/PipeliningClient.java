package synod.process.limits;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Sends requests while it reads their replies, and keeps only the errors among them. */
final class PipeliningClient implements AutoCloseable {
  private static final int TIMEOUT_MS = 60_000;

  private final Socket socket;
  private final int requests;
  private final List<String> errors = new ArrayList<>();

  /** Begins to send. Nothing is read before {@link #errors}. */
  PipeliningClient(int port, List<List<String>> pipeline) throws IOException {
    this.socket = new Socket(InetAddress.getLoopbackAddress(), port);
    this.requests = pipeline.size();
    socket.setSoTimeout(TIMEOUT_MS);
    socket.setTcpNoDelay(true);
    new Thread(() -> send(pipeline), "pipeline").start();
  }

  private void send(List<List<String>> pipeline) {
    try {
      OutputStream out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
      for (List<String> arguments : pipeline) {
        out.write(("*" + arguments.size() + "\r\n").getBytes(ISO_8859_1));
        for (String argument : arguments) {
          out.write(("$" + argument.length() + "\r\n" + argument + "\r\n").getBytes(ISO_8859_1));
        }
      }
      out.flush();
    } catch (IOException e) {
      if (!socket.isClosed()) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Reads all replies. */
  List<String> errors() throws IOException {
    InputStream in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
    for (long left = requests; left > 0; left--) {
      String line = line(in);
      switch (line.charAt(0)) {
        case '-' -> errors.add(line.substring(1));
        case '*' -> left += Math.max(0, Long.parseLong(line.substring(1)));
        case '$' -> in.skipNBytes(line.equals("$-1") ? 0 : Long.parseLong(line.substring(1)) + 2);
        default -> {}
      }
    }
    return errors;
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the replica has closed the connection");
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

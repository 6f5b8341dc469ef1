package synod.server.generated;

import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import synod.server.RawClient;
import synod.server.TestClient;

/** A connection to a simulated replica or to a real server. */
public interface Link {
  /** Opens connections to one store. */
  interface Store {
    /** Places that are equal modulo 3 are at the same replica. */
    Link connect(int place) throws IOException;
  }

  void send(String bytes) throws IOException;

  /** Waits for a reply or a message. Empty at the end of the connection. */
  Optional<String> next() throws IOException;

  void closeItsSide() throws IOException;

  void reset() throws IOException;

  static Link of(TestClient client) {
    return new Link() {
      @Override
      public void send(String bytes) {
        client.send(bytes);
      }

      @Override
      public Optional<String> next() {
        return client.isClosedByServer() ? Optional.empty() : Optional.of(client.reply());
      }

      @Override
      public void closeItsSide() {
        client.closeItsSide();
      }

      @Override
      public void reset() {
        client.reset();
      }
    };
  }

  /** {@code plain} is the socket of the client, or the one below its TLS. */
  static Link of(RawClient client, Socket plain) {
    return new Link() {
      @Override
      public void send(String bytes) throws IOException {
        client.send(bytes);
      }

      @Override
      public Optional<String> next() throws IOException {
        return client.awaitReply() ? Optional.of(client.reply()) : Optional.empty();
      }

      @Override
      public void closeItsSide() throws IOException {
        client.socket.shutdownOutput();
      }

      @Override
      public void reset() throws IOException {
        if (!plain.isClosed()) {
          plain.setSoLinger(true, 0);
          plain.close();
        }
      }
    };
  }
}

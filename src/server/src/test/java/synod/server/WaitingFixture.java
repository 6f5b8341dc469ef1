package synod.server;

import static synod.fixtures.Waits.awaitUntil;

import java.io.IOException;

/** A server with clients that wait. */
public abstract class WaitingFixture extends ServerFixture {
  public RawClient connect() throws IOException {
    return new RawClient(server);
  }

  /** A client that waits already. */
  public RawClient waiting(String... arguments) throws Exception {
    RawClient client = connect();
    await(client, arguments);
    return client;
  }

  /** Returns the id of the client, which waits then. */
  public String await(RawClient client, String... arguments) throws Exception {
    String id = client.call("CLIENT", "ID").reply().substring(1);
    client.call(arguments);
    awaitUntil("the client waits", () -> ask("CLIENT", "LIST", "ID", id).contains(" flags=b "));
    return id;
  }

  public String ask(String... arguments) throws IOException {
    try (RawClient client = connect()) {
      return client.call(arguments).reply();
    }
  }

  public int slots() {
    return replica.log(1, Integer.MAX_VALUE).size();
  }
}

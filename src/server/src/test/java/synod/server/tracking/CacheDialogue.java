package synod.server.tracking;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import synod.server.RawClient;

/** Talks to a server over a real socket as a client with a cache does. */
final class CacheDialogue {
  static final String ALL = "push[invalidate, nil]";

  private CacheDialogue() {}

  static String message(String key) {
    return "push[invalidate, [" + key + "]]";
  }

  /** Sends requests with "; " between them as one pipeline, and returns the last reply. */
  static String ask(RawClient client, String requests) throws IOException {
    client.send(requests.replace("; ", "\r\n") + "\r\n");
    String last = "";
    for (int i = requests.split("; ", -1).length; i > 0; i--) {
      last = client.reply();
    }
    return last;
  }

  /** All that the client receives before the reply to a new request. */
  static List<String> received(RawClient client) throws IOException {
    List<String> all = new ArrayList<>();
    for (String next = ask(client, "PING the-end");
        !next.contains("the-end");
        next = client.reply()) {
      all.add(next);
    }
    return all;
  }
}

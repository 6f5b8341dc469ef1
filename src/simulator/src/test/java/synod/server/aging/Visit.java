package synod.server.aging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import synod.tools.sim.net.RedisConnection;
import synod.tools.sim.net.Replies;

/**
 * The requests of a short-lived client. All data that it stores is deleted or expires.
 *
 * <p>{@code #} stands for the client's unique name, and {@code ~} for a blank in an argument. A
 * request that begins with {@code -} must fail. The client does not wait for the reply of a request
 * that begins with {@code &}.
 */
enum Visit {
  KEYS("CLIENT SETNAME #", "CLIENT SETINFO LIB-NAME #", "SET # v PX 50", "GET #", "GET #:none"),
  COLLECTIONS("HSETEX #:h PX 50 FIELDS 1 # v", "ZADD # 1 # 2 b", "ZSCAN # 0 COUNT 1", "DEL #"),
  TRANSACTION("WATCH #", "MULTI", "SET # v PX 50", "EXEC", "WATCH #:2", "MULTI", "INCR #"),
  CHANNEL("PUBLISH # v", "SUBSCRIBE #", "PSUBSCRIBE #*", "SSUBSCRIBE #"),
  SCRIPT("EVAL return~redis.call('set','#','v','px',50) 0", "-EVAL_RO return~{err='E#~x'} 0"),
  USER("ACL SETUSER # on nopass +acl", "AUTH # any", "-GET #", "&ACL DELUSER #"),
  LOCK("SYNOD LOCK # #:1 PX 50", "SYNOD LOCK # #:2 PX 100 WAIT", "SYNOD WATCH # OWNER #:2"),
  SESSION("SYNOD SESSION OPEN", "SYNOD DO 1 SET # v PX 50"),
  WORKER("RPUSH # job", "BLPOP # 0", "&BLPOP # #:2 0"),
  CONSUMER(
      "XGROUP CREATE # # $ MKSTREAM", "PEXPIRE # 500", "&XREADGROUP GROUP # # BLOCK 0 STREAMS # >"),
  CACHE("HELLO 3", "CLIENT TRACKING ON", "GET #"),
  BROADCAST_CACHE("HELLO 3", "CLIENT TRACKING ON BCAST PREFIX #"),
  WATCH("-#", "SYNOD WATCH #", "SYNOD WATCH PREFIX #:");

  private final List<String> requests;

  Visit(String... requests) {
    this.requests = List.of(requests);
  }

  /** Sends each request after the reply to the one before, and then calls {@code onEnd}. */
  void start(RedisConnection client, String name, Runnable onEnd) {
    sendNext(client, requests.stream().map(each -> each.replace("#", name)).iterator(), onEnd);
  }

  private static void sendNext(RedisConnection client, Iterator<String> rest, Runnable onEnd) {
    if (!rest.hasNext()) {
      client.onMessage(ignored -> true);
      onEnd.run();
      return;
    }
    String request = rest.next();
    if (request.startsWith("&")) {
      client.send(argumentsOf(request.substring(1)), ignored -> {});
      sendNext(client, rest, onEnd);
      return;
    }
    boolean fails = request.startsWith("-");
    client.send(
        argumentsOf(request.substring(fails ? 1 : 0)),
        reply -> {
          assertEquals(fails, Replies.isError(reply), () -> request + ": " + Replies.show(reply));
          sendNext(client, rest, onEnd);
        });
  }

  private static List<String> argumentsOf(String request) {
    return Stream.of(request.split(" ", -1)).map(each -> each.replace('~', ' ')).toList();
  }
}

package synod.server.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import synod.server.RawClient;

/**
 * A random pipeline, and the way in which its client leaves. Valkey's result is certain for each.
 *
 * <p>Valkey reads 16 KiB at a time, and frees a client when a reply to it fails. So all requests up
 * to the first that blocks fit into one read. No wait times out, and no pause ends, before the
 * server has freed the client.
 *
 * @param isPaused whether another client has paused the writes before
 * @param bytes what the client sends; it may end within a request
 * @param replies so many replies the client reads before it leaves
 */
record Farewell(boolean isPaused, String bytes, int replies, End end) {
  static final String PAUSE = "CLIENT PAUSE 600000 WRITE";

  /** The key {@code jobs} and the stream {@code s} have data for each request of a pipeline. */
  static final int MAX_REQUESTS = 30;

  /** Requests that end at once, unless a pause holds them. */
  private static final List<String> IMMEDIATE =
      List.of(
          "INCR n",
          "RPUSH trace #",
          "RPUSH trace #",
          "GET n",
          "PING",
          "AUTH default any",
          "WAIT 0 0",
          "INCR jobs",
          "NOSUCHCOMMAND",
          "EVAL return{err='BUSY\\32job'} 0",
          "EVAL return{err='UNKNOWN\\32job'} 0",
          "EVAL redis.call('rpush',KEYS[1],'#')return{err='BUSY\\32job'} 1 trace",
          "EVAL redis.call('rpush',KEYS[1],'#')error('failed') 1 trace",
          "MULTI;RPUSH trace #;BLPOP empty 0;INCR n;EXEC",
          "BLPOP jobs 0",
          "BLMOVE source moved LEFT RIGHT 0",
          "XREAD COUNT 1 BLOCK 0 STREAMS s 0",
          "XREADGROUP GROUP g c COUNT 1 BLOCK 0 STREAMS s >");

  private static final List<String> BLOCKING =
      List.of(
          "BLPOP empty 0",
          "BRPOP empty 600",
          "BLMOVE empty moved LEFT RIGHT 0",
          "BLMPOP 0 1 empty LEFT",
          "BZPOPMIN nothing 0",
          "XREAD BLOCK 0 STREAMS s $",
          PAUSE + ";RPUSH trace #");

  enum End {
    CLOSE,
    HALF_CLOSE,
    RESET
  }

  static Farewell of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    boolean isPaused = random.nextInt(6) == 0;
    List<String> requests = new ArrayList<>(List.of(frame("PING")));
    int answered = isPaused ? 1 : Integer.MAX_VALUE;
    for (int i = random.nextInt(MAX_REQUESTS); i >= 0; i--) {
      boolean blocks = random.nextInt(15) == 0;
      answered = blocks ? Math.min(answered, requests.size()) : answered;
      List<String> choices = blocks ? BLOCKING : IMMEDIATE;
      for (String line : choices.get(random.nextInt(choices.size())).split(";", -1)) {
        requests.add(frame(line.replace("#", "" + i)));
      }
      if (blocks && random.nextInt(4) == 0) {
        requests.add(frame("RPUSH trace " + "x".repeat(1000)).repeat(300));
      }
    }
    int whole = random.nextBoolean() ? requests.size() : random.nextInt(requests.size());
    String bytes = String.join("", requests.subList(0, whole));
    if (whole < requests.size()) {
      bytes += requests.get(whole).substring(0, random.nextInt(requests.get(whole).length()));
    }
    int most = Math.min(whole, answered);
    int replies = List.of(0, most, random.nextInt(most + 1)).get(random.nextInt(3));
    return new Farewell(isPaused, bytes, replies, End.values()[random.nextInt(3)]);
  }

  private static String frame(String line) {
    return RawClient.frame(line.split(" ", -1));
  }

  @Override
  public String toString() {
    String words = bytes.replaceAll("\r\n\\$\\d+\r\n", " ").replaceAll("x{100,}", "x...");
    return (isPaused ? "in a pause, " : "") + end + " after " + replies + " replies to\n" + words;
  }
}

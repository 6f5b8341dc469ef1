package synod.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.fixtures.Stranger;
import synod.transport.EventLoopThread;

/** What a client sends: a target of the fuzzer. */
public final class RequestFuzz {
  /** The store in memory keeps every command. */
  private static final int INPUTS_PER_STORE = 500;

  private static final EventLoopThread LOOP = EventLoopThread.start("fuzz");
  private static Optional<Server> server = Optional.empty();
  private static Optional<SoleReplica> replica = Optional.empty();
  private static int inputs;

  private RequestFuzz() {}

  /** What the fuzzer begins with. */
  public static List<byte[]> seeds() {
    return Stream.of(
            "SET a 1 PX 9\r\nINCRBY a 2\r\nGETEX a PERSIST\r\n*2\r\n$3\r\nGET\r\n$1\r\na\r\n",
            "HSET h f v\r\nZADD z 1.5 m\r\nZRANGE z 0 -1 WITHSCORES\r\nSCAN 0 MATCH *\r\n",
            "HELLO 3\r\nWATCH a\r\nMULTI\r\nSET a 1\r\nEXEC\r\n",
            "EVAL \"return redis.call('set',KEYS[1],ARGV[1])\" 1 k v\r\n",
            "SYNOD SESSION OPEN\r\nSYNOD LOCK l me PX 9\r\nSYNOD WATCH PREFIX a\r\nSUBSCRIBE c\r\n",
            "ACL SETUSER bob on >b ~a* +@read\r\nAUTH bob b\r\nGET a\r\n")
        .map(text -> text.getBytes(US_ASCII))
        .toList();
  }

  public static void fuzzerInitialize() throws IOException {
    Stranger.watchTheLog();
    fuzzerTestOneInput("PING\r\n".getBytes(US_ASCII));
  }

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    if (inputs++ % INPUTS_PER_STORE == 0) {
      server.ifPresent(Server::close);
      replica.ifPresent(SoleReplica::close);
      replica = Optional.of(new SoleReplica(LOOP));
      server =
          replica.map(one -> Server.open(ExampleSettings.at("127.0.0.1", 0), LOOP, one.service()));
    }
    Stranger.send(server.orElseThrow().port(), input);
  }
}

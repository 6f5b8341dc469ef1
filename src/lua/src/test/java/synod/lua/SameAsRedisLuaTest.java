package synod.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.fixtures.RedisServer;

/** Scripts have the same replies here and from a real Redis 7. */
@Tag("full")
final class SameAsRedisLuaTest {
  private static final int GENERATED = 2000;

  private static Optional<RedisServer> redis = Optional.empty();
  private static int port;

  @BeforeAll
  static void startRedis(@TempDir Path directory) throws Exception {
    RedisServer server = RedisServer.start(directory);
    redis = Optional.of(server);
    port = server.port();
  }

  @AfterAll
  static void stopRedis() {
    redis.ifPresent(RedisServer::close);
  }

  @Test
  void snippetsHaveTheSameReplies() throws IOException {
    try (InputStream file = getClass().getResourceAsStream("/lua/snippets.txt")) {
      byte[] all = Objects.requireNonNull(file).readAllBytes();
      String text = new String(all, StandardCharsets.ISO_8859_1);
      compare(text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList());
    }
  }

  @Test
  void generatedExpressionsHaveTheSameReplies() throws IOException {
    RandomLua random = new RandomLua(7);
    List<String> scripts = new ArrayList<>();
    for (int count = 0; count < GENERATED; count++) {
      String call = "pcall(function() return " + random.expression(3) + " end)";
      scripts.add("local a,b = " + call + " return {tostring(a), type(b), tostring(b)}");
    }
    compare(scripts);
  }

  private static void compare(List<String> scripts) throws IOException {
    List<String> expected = new ArrayList<>();
    List<String> found = new ArrayList<>();
    try (Client client = new Client()) {
      for (String script : scripts) {
        String ours = LuaFixture.reply(script);
        if (ours.equals(LuaFixture.TOO_MUCH)) {
          continue; // would stop Redis for long
        }
        String theirs = client.eval(script).replaceAll(" script: [0-9a-f]{40}, on .*", "");
        if (!plain(theirs).equals(plain(ours))) {
          expected.add(script + "\n    " + plain(theirs));
          found.add(script + "\n    " + plain(ours));
        }
      }
    }
    assertEquals(String.join("\n", expected), String.join("\n", found));
  }

  /** Removes the addresses of tables and functions, and the sign of what is not a number. */
  private static String plain(String reply) {
    return reply.replaceAll("(table|function): 0x[0-9a-f]+", "$1").replace("-nan", "nan");
  }

  /** Sends EVAL and reads its reply as {@link LuaFixture#reply} writes it. */
  private static final class Client implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;

    Client() throws IOException {
      socket = new Socket(InetAddress.getLoopbackAddress(), port);
      socket.setSoTimeout(20_000);
      socket.setTcpNoDelay(true);
      in = new BufferedInputStream(socket.getInputStream());
    }

    String eval(String script) throws IOException {
      String request =
          "*3\r\n$4\r\nEVAL\r\n$" + script.length() + "\r\n" + script + "\r\n$1\r\n0\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
      return reply();
    }

    private String reply() throws IOException {
      String line = line();
      int count = "$*".indexOf(line.charAt(0)) < 0 ? 0 : Integer.parseInt(line.substring(1));
      if (line.charAt(0) == '*') {
        List<String> items = new ArrayList<>();
        for (int item = 0; item < count; item++) {
          items.add(reply());
        }
        return items.toString();
      }
      if (line.charAt(0) != '$') {
        return line;
      }
      if (count < 0) {
        return "nil";
      }
      String text = new String(in.readNBytes(count), StandardCharsets.ISO_8859_1);
      line();
      return text;
    }

    private String line() throws IOException {
      StringBuilder line = new StringBuilder();
      for (int next = in.read(); next != '\n'; next = in.read()) {
        if (next < 0) {
          throw new IOException("redis has closed the connection");
        }
        line.append((char) next);
      }
      return line.substring(0, line.length() - 1);
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}

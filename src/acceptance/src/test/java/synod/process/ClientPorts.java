package synod.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisException;
import synod.diagnostics.Status;
import synod.fixtures.RealCluster;
import synod.server.admin.StatusParser;

/** A cluster that a test sees only as a client does. */
public interface ClientPorts extends RealCluster {
  ProtocolCommand SYNOD = () -> "SYNOD".getBytes(UTF_8);

  /** Opens a connection to the replica. */
  Jedis connect(int id);

  @Override
  default Optional<Status> statusAfterARead(int id) {
    try (Jedis jedis = connect(id)) {
      jedis.sendCommand(SYNOD, "READY");
      return Optional.of(StatusParser.parse(fields(jedis, "STATUS")));
    } catch (JedisException notYet) {
      return Optional.empty();
    }
  }

  /** Any command at that replica. */
  default Object call(int id, String name, String... arguments) {
    try (Jedis jedis = connect(id)) {
      return jedis.sendCommand(() -> name.getBytes(UTF_8), arguments);
    }
  }

  default Status status(int id) {
    return StatusParser.parse(fields(id, "STATUS"));
  }

  /** An answer of {@code SYNOD} that consists of names and values. */
  default Map<String, String> fields(int id, String argument) {
    try (Jedis jedis = connect(id)) {
      return fields(jedis, argument);
    }
  }

  private static Map<String, String> fields(Jedis jedis, String argument) {
    Map<String, String> fields = new LinkedHashMap<>();
    Iterator<?> answer = ((List<?>) jedis.sendCommand(SYNOD, argument)).iterator();
    while (answer.hasNext()) {
      fields.put(text(answer.next()), text(answer.next()));
    }
    return fields;
  }

  private static String text(Object bytes) {
    return new String((byte[]) bytes, UTF_8);
  }
}

package synod.replica.remote;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.base.Level;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.Run;

/**
 * Writes and reads messages as CBOR.
 *
 * <ul>
 *   <li>A message is {@code [name, {fields}]}, with the name of its record.
 *   <li>{@link Bytes} are a byte string, a replica is its number, a ballot is {@code [round,
 *       replica]}, and a constant of an enum is its name. Any other record is {@code {fields}}.
 *   <li>A {@link Batch} has the field {@code run} from {@link Level#RUNS} on, since replicas of
 *       earlier versions refuse an unknown field.
 * </ul>
 *
 * <p>A missing or unknown field is an error. If a missing ballot were read as ballot 0, it could
 * break a promise.
 *
 * <p>This class uses Jackson's streaming API. Its data binding would inspect each type at its first
 * use, which delays a start and the first election.
 */
final class CborForm {
  private static final String RUN = "run";
  private static final Map<String, Class<?>> MESSAGES = messagesByName();

  private CborForm() {}

  private static Map<String, Class<?>> messagesByName() {
    Map<String, Class<?>> messages = new HashMap<>();
    for (Class<?> group : Message.class.getPermittedSubclasses()) {
      for (Class<?> message : group.getPermittedSubclasses()) {
        messages.put(message.getSimpleName(), message);
      }
    }
    return Map.copyOf(messages);
  }

  /** Writes a message, an envelope, or a part of them. */
  static void write(Object value, JsonGenerator to) throws IOException {
    if (value instanceof Long || value instanceof Integer) {
      to.writeNumber(((Number) value).longValue());
    } else if (value instanceof Boolean flag) {
      to.writeBoolean(flag);
    } else if (value instanceof Bytes bytes) {
      to.writeBinary(bytes.array());
    } else if (value instanceof Enum<?> constant) {
      to.writeString(constant.name());
    } else if (value instanceof ReplicaId id) {
      to.writeNumber(id.number());
    } else if (value instanceof Ballot ballot) {
      writeList(List.<Object>of(ballot.round(), ballot.replica()), to);
    } else if (value instanceof List<?> list) {
      writeList(list, to);
    } else if (value instanceof Message) {
      to.writeStartArray();
      to.writeString(value.getClass().getSimpleName());
      writeFields((Record) value, to);
      to.writeEndArray();
    } else {
      writeFields((Record) value, to);
    }
  }

  private static void writeList(List<?> list, JsonGenerator to) throws IOException {
    to.writeStartArray(list, list.size());
    for (Object item : list) {
      write(item, to);
    }
    to.writeEndArray();
  }

  private static void writeFields(Record value, JsonGenerator to) throws IOException {
    Map<String, Object> fields = RecordType.componentsOf(value);
    if (value instanceof Batch batch && batch.level() < Level.RUNS) {
      fields.remove(RUN);
    }
    to.writeStartObject();
    for (Map.Entry<String, Object> field : fields.entrySet()) {
      to.writeFieldName(field.getKey());
      write(field.getValue(), to);
    }
    to.writeEndObject();
  }

  /**
   * Reads the value that begins at the parser's current token.
   *
   * @throws IOException if the input is no valid value of this type
   */
  static <T> T read(Class<T> type, JsonParser from) throws IOException {
    try {
      return type.cast(readValue(type, from));
    } catch (IllegalArgumentException | Invariant.Violation e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static Object readValue(Type type, JsonParser from) throws IOException {
    if (type instanceof ParameterizedType generic) {
      return generic.getRawType() instanceof Class<?> raw && raw.isRecord()
          ? readFields(raw, from)
          : readList(generic.getActualTypeArguments()[0], from);
    }
    return type instanceof TypeVariable<?> variable
        ? readValue(variable.getBounds()[0], from)
        : readInstance((Class<?>) type, from);
  }

  private static Object readInstance(Class<?> type, JsonParser from) throws IOException {
    if (type == long.class || type == Long.class) {
      return at(JsonToken.VALUE_NUMBER_INT, from).getLongValue();
    } else if (type == int.class) {
      return at(JsonToken.VALUE_NUMBER_INT, from).getIntValue();
    } else if (type == boolean.class) {
      return from.getBooleanValue();
    } else if (type == Bytes.class) {
      return Bytes.of(at(JsonToken.VALUE_EMBEDDED_OBJECT, from).getBinaryValue());
    } else if (type.isEnum()) {
      return constant(type, at(JsonToken.VALUE_STRING, from).getText());
    } else if (type == ReplicaId.class) {
      return new ReplicaId(at(JsonToken.VALUE_NUMBER_INT, from).getIntValue());
    } else if (type == Ballot.class) {
      return readBallot(from);
    }
    return type == Message.class ? readMessage(from) : readFields(type, from);
  }

  private static Object constant(Class<?> type, String name) throws IOException {
    for (Object constant : type.getEnumConstants()) {
      if (((Enum<?>) constant).name().equals(name)) {
        return constant;
      }
    }
    throw new IOException("an unknown " + type.getSimpleName());
  }

  private static List<Object> readList(Type itemType, JsonParser from) throws IOException {
    at(JsonToken.START_ARRAY, from);
    List<Object> items = new ArrayList<>();
    while (from.nextToken() != JsonToken.END_ARRAY) {
      items.add(readValue(itemType, from));
    }
    return items;
  }

  private static Ballot readBallot(JsonParser from) throws IOException {
    at(JsonToken.START_ARRAY, from);
    long round = next(JsonToken.VALUE_NUMBER_INT, from).getLongValue();
    int replica = next(JsonToken.VALUE_NUMBER_INT, from).getIntValue();
    next(JsonToken.END_ARRAY, from);
    return new Ballot(round, new ReplicaId(replica));
  }

  private static Object readMessage(JsonParser from) throws IOException {
    at(JsonToken.START_ARRAY, from);
    Class<?> type = MESSAGES.get(next(JsonToken.VALUE_STRING, from).getText());
    if (type == null) {
      throw new IOException("an unknown message type");
    }
    from.nextToken();
    Object message = readFields(type, from);
    next(JsonToken.END_ARRAY, from);
    return message;
  }

  private static Object readFields(Class<?> type, JsonParser from) throws IOException {
    at(JsonToken.START_OBJECT, from);
    RecordType recordType = RecordType.of(type);
    Map<String, Object> fields = new HashMap<>();
    while (from.nextToken() != JsonToken.END_OBJECT) {
      String name = at(JsonToken.FIELD_NAME, from).currentName();
      from.nextToken();
      fields.put(name, readValue(recordType.typeOf(name), from));
    }
    if (type == Batch.class && fields.get("level") instanceof Integer level && level < Level.RUNS) {
      fields.putIfAbsent(RUN, Run.NONE);
    }
    return recordType.create(fields);
  }

  private static JsonParser next(JsonToken expected, JsonParser from) throws IOException {
    from.nextToken();
    return at(expected, from);
  }

  /** Returns the parser, after a check of its current token. */
  private static JsonParser at(JsonToken expected, JsonParser from) throws IOException {
    if (from.currentToken() != expected) {
      throw new IOException("expected " + expected + ", but found " + from.currentToken());
    }
    return from;
  }
}

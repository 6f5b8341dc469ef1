package synod.replica.remote;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.base.Level;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.Run;

/**
 * Defines the CBOR form of messages, for the {@link WireCodec} and for Akka's Jackson serializer.
 * The package {@code paxos} knows no Jackson, so its annotations stand here.
 *
 * <ul>
 *   <li>A message is {@code [name, {fields}]}, with the name of its record.
 *   <li>{@link Bytes} are a byte string, a replica is its number, a ballot is {@code [round,
 *       replica]}, and a constant of an enum is its name. Any other record is {@code {fields}}.
 *   <li>A missing or unknown field is an error, and so is a value of another type. If a missing
 *       ballot were read as ballot 0, it could break a promise.
 * </ul>
 */
public final class CborModule extends SimpleModule {
  private static final long serialVersionUID = 1;

  public CborModule() {
    super("synod");
    setMixInAnnotation(Message.class, Named.class);
    for (Class<?> group : Message.class.getPermittedSubclasses()) {
      for (Class<?> message : group.getPermittedSubclasses()) {
        registerSubtypes(new NamedType(message, message.getSimpleName()));
      }
    }
    setDeserializerModifier(
        new BeanDeserializerModifier() {
          private static final long serialVersionUID = 1;

          @Override
          public JsonDeserializer<?> modifyDeserializer(
              DeserializationConfig config, BeanDescription type, JsonDeserializer<?> reader) {
            return type.getBeanClass() == Envelope.class ? new OnlyElection(reader) : reader;
          }
        });
    addForm(Bytes.class, byte[].class, Bytes::array, Bytes::of);
    addForm(ReplicaId.class, Integer.class, ReplicaId::number, ReplicaId::new);
    addForm(Ballot.class, long[].class, CborModule::pair, CborModule::ballot);
    addForm(Batch.class, BatchForm.class, BatchForm::of, BatchForm::batch);
  }

  @Override
  public void setupModule(SetupContext context) {
    super.setupModule(context);
    ObjectMapper mapper = context.getOwner();
    mapper.setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE);
    mapper.setDefaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.FAIL, Nulls.FAIL));
    mapper.enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    mapper.enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);
    mapper.enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
    mapper.enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
    mapper.enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS);
    for (CoercionInputShape shape : CoercionInputShape.values()) {
      mapper.coercionConfigDefaults().setCoercion(shape, CoercionAction.Fail);
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
  private interface Named {}

  /** A role would take any other envelope from Akka for one that has passed a link's checks. */
  private static final class OnlyElection extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    OnlyElection(JsonDeserializer<?> reader) {
      super(reader);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> reader) {
      return new OnlyElection(reader);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
      Envelope<?> envelope = (Envelope<?>) super.deserialize(in, context);
      if (!TokenRoute.carries(envelope)) {
        throw new IOException("no message of another replica's elector");
      }
      return envelope;
    }
  }

  /** Writes and reads a type as another one, which Jackson knows. */
  private <T, F> void addForm(
      Class<T> type, Class<F> form, Function<T, F> to, Function<F, T> back) {
    addSerializer(
        type,
        new JsonSerializer<T>() {
          @Override
          public void serialize(T value, JsonGenerator out, SerializerProvider provider)
              throws IOException {
            provider.defaultSerializeValue(to.apply(value), out);
          }
        });
    addDeserializer(
        type,
        new JsonDeserializer<T>() {
          @Override
          public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
            // Jackson would also take Base64 text or an array of numbers for bytes.
            if ((type == Bytes.class) != in.hasToken(JsonToken.VALUE_EMBEDDED_OBJECT)) {
              return type.cast(context.handleUnexpectedToken(type, in));
            }
            try {
              return back.apply(context.readValue(in, form));
            } catch (Invariant.Violation e) {
              throw new IOException(e.getMessage(), e);
            }
          }
        });
  }

  private static long[] pair(Ballot ballot) {
    return new long[] {ballot.round(), ballot.replica().number()};
  }

  private static Ballot ballot(long[] pair) {
    Invariant.check(pair.length == 2, "a ballot of %s numbers", pair.length);
    return new Ballot(pair[0], new ReplicaId(Math.toIntExact(pair[1])));
  }

  /** Old batches travel in promises and in catch-up. Below {@link Level#RUNS} they have no run. */
  @JsonPropertyOrder({"level", "time", "timeOfDay", "run", "commands"})
  private static final class BatchForm {
    @JsonProperty private final int level;
    @JsonProperty private final long time;
    @JsonProperty private final long timeOfDay;
    @JsonProperty private final Bytes commands;

    @JsonProperty
    @JsonInclude(JsonInclude.Include.NON_NULL)
    private @Nullable Run run;

    @JsonCreator
    BatchForm(
        @JsonProperty("level") int level,
        @JsonProperty("time") long time,
        @JsonProperty("timeOfDay") long timeOfDay,
        @JsonProperty("commands") Bytes commands) {
      this.level = level;
      this.time = time;
      this.timeOfDay = timeOfDay;
      this.commands = commands;
    }

    static BatchForm of(Batch batch) {
      var form = new BatchForm(batch.level(), batch.time(), batch.timeOfDay(), batch.commands());
      form.run = batch.level() < Level.RUNS ? null : batch.run();
      return form;
    }

    Batch batch() {
      Invariant.check(run != null || level < Level.RUNS, "a batch lacks its run");
      return new Batch(level, time, timeOfDay, run == null ? Run.NONE : run, commands);
    }
  }
}

package synod.replica.remote;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import synod.paxos.Envelope;

/** Gives Akka's Jackson serializer the {@link CborForm} of an envelope. */
public final class CborModule extends SimpleModule {
  private static final long serialVersionUID = 1;

  public CborModule() {
    super("synod");
    addSerializer(Envelope.class, new Writer());
    addDeserializer(Envelope.class, new Reader());
  }

  private static final class Writer extends JsonSerializer<Object> {
    @Override
    public void serialize(Object envelope, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      CborForm.write(envelope, to);
    }
  }

  private static final class Reader extends JsonDeserializer<Envelope<?>> {
    @Override
    public Envelope<?> deserialize(JsonParser from, DeserializationContext context)
        throws IOException {
      return CborForm.read(Envelope.class, from);
    }
  }
}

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

/**
 * Gives Akka's Jackson serializer the {@link CborForm} of an envelope. It reads only the messages
 * of an election: a role would take any other for one that has passed the checks of a link.
 */
public final class CborModule extends SimpleModule {
  private static final long serialVersionUID = 1;

  public CborModule() {
    super("synod");
    addSerializer(Envelope.class, new Writer());
    addSerializer(Sealed.class, new Writer());
    addDeserializer(Envelope.class, new Reader());
    addDeserializer(Sealed.class, new SealedReader());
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
      return requireOfElection(CborForm.read(Envelope.class, from));
    }
  }

  private static final class SealedReader extends JsonDeserializer<Sealed<?>> {
    @Override
    public Sealed<?> deserialize(JsonParser from, DeserializationContext context)
        throws IOException {
      Sealed<?> sealed = CborForm.read(Sealed.class, from);
      requireOfElection(sealed.envelope());
      return sealed;
    }
  }

  private static Envelope<?> requireOfElection(Envelope<?> envelope) throws IOException {
    if (!TokenRoute.carries(envelope)) {
      throw new IOException("no message of another replica's elector");
    }
    return envelope;
  }
}

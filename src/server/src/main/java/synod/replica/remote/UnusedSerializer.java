package synod.replica.remote;

import akka.actor.ExtendedActorSystem;
import akka.serialization.JSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a serializer of an Akka module that a replica does not use: see {@code replica.conf}.
 * Akka creates all serializers at its start, and refuses a configuration that lacks one of its own.
 * The real ones would load some hundred classes.
 */
public final class UnusedSerializer extends JSerializer {
  private final String name;

  /** Akka calls this with the name that the serializer has in the configuration. */
  public UnusedSerializer(ExtendedActorSystem system, String name) {
    this.name = name;
  }

  /** Returns the serializer's id, which Akka requires to be unique. It is never sent. */
  @Override
  public int identifier() {
    return name.hashCode();
  }

  @Override
  public boolean includeManifest() {
    return false;
  }

  @Override
  public byte[] toBinary(Object message) {
    throw refusal();
  }

  @Override
  public Object fromBinaryJava(byte[] bytes, @Nullable Class<?> manifest) {
    throw refusal();
  }

  private IllegalStateException refusal() {
    return new IllegalStateException("replica.conf has turned off the serializer " + name);
  }
}

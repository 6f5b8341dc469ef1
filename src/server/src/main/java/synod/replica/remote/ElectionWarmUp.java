package synod.replica.remote;

import akka.actor.typed.ActorSystem;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.Run;

/**
 * Encodes and decodes each message of a failover once, and sends none. Jackson takes tens of
 * milliseconds to inspect a type at its first use. In an election, one replica after the other
 * would spend that time while clients wait.
 */
public final class ElectionWarmUp {
  private static final ReplicaId ANY = new ReplicaId(1);

  private ElectionWarmUp() {}

  static List<Message> messages() {
    Ballot ballot = new Ballot(1, ANY);
    var path = List.of(new Message.TokenEntry(ANY, true, ballot, 0, true, List.of(ANY)));
    Batch noOp = new Batch(Level.NEWEST, 0, 0, Run.NONE, Bytes.EMPTY);
    return List.of(
        new Message.Token(1, ANY, path, false),
        new Message.TokenAck(1, ANY, 1),
        new Message.Coordinator(1, ANY, ANY, path),
        new Message.Prepare(ballot, 1),
        new Message.Promise(ballot, 1, List.of(new Acceptance(1, ballot, noOp)), 0, 0, 0),
        new Message.Fetch(1),
        new Message.Learned(1, List.of(noOp), 1));
  }

  /**
   * Encodes and decodes each message, and returns the copies. It takes too long to run on the event
   * loop.
   */
  public static List<Message> run(ActorSystem<?> system, WireCodec links) {
    Serialization akka = SerializationExtension.get(system);
    return messages().stream()
        .map(one -> Message.isOfRing(one) ? copy(one, akka) : links.decode(links.encode(one)))
        .toList();
  }

  private static Message copy(Message message, Serialization akka) {
    Sealed<?> sent = new Sealed<>(new Envelope<>(ANY, new ReplicaId(2), message), Bytes.EMPTY);
    Serializer serializer = akka.findSerializerFor(sent);
    String manifest = Serializers.manifestFor(serializer, sent);
    byte[] bytes = akka.serialize(sent).get();
    return ((Sealed<?>) akka.deserialize(bytes, serializer.identifier(), manifest).get())
        .envelope()
        .message();
  }
}

package synod.replica.remote;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import scala.jdk.javaapi.CollectionConverters;
import synod.base.Bytes;
import synod.fixtures.Samples;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/** Every message as CBOR, and those of an election through the serializer that Artery uses. */
class WireTest {
  /** An envelope as Akka's serializer of version 0.7.0 wrote it. */
  private static final byte[] TOKEN_ACK =
      HexFormat.of()
          .parseHex(
              "bf6466726f6d0162746f0267636c7573746572184d676d656d6265727324"
                  + "676d6573736167659f68546f6b656e41636bbf65726f756e641b0000008000000001"
                  + "69696e69746961746f72036a706174684c656e67746804ffffff");

  private static ActorSystem<Void> system;
  private static Serialization serialization;

  @BeforeAll
  static void start() {
    system =
        ActorSystem.create(
            Behaviors.empty(),
            "wire",
            ConfigFactory.parseString("akka.actor.provider = local")
                .withFallback(ConfigFactory.parseResources(AkkaCluster.class, "replica.conf"))
                .withFallback(ConfigFactory.load()));
    serialization = SerializationExtension.get(system);
  }

  @AfterAll
  static void stop() {
    system.terminate();
  }

  @Test
  void akkaCreatesNoSerializerOfAModuleThatIsNotUsed() {
    List<String> unused = List.of(".ddata.", ".pubsub.", ".singleton.", ".client.", ".delivery.");

    Set<String> created =
        CollectionConverters.asJava(serialization.serializerByIdentity()).values().stream()
            .map(serializer -> serializer.getClass().getName())
            .filter(name -> unused.stream().anyMatch(name::contains))
            .collect(Collectors.toSet());

    assertEquals(Set.of(), created);
  }

  /** Akka would log a warning for each such message, at each start. */
  @Test
  void noMessageOfAkkaIsBoundToAnUnusedSerializer() {
    List<String> bound =
        CollectionConverters.asJava(serialization.bindings()).stream()
            .filter(binding -> binding._2() instanceof UnusedSerializer)
            .map(binding -> binding._1().getName())
            .filter(name -> name.startsWith("akka."))
            .toList();

    assertEquals(List.of(), bound);
  }

  @TestFactory
  Stream<DynamicTest> everyMessageSurvivesARoundTrip() {
    return messages()
        .map(type ->
            DynamicTest.dynamicTest(
                type.getSimpleName(),
                () -> {
                  Envelope<?> sent =
                      new Envelope<>(new ReplicaId(1), new ReplicaId(5), Samples.of(type));

                  assertEquals(sent.message(), asCbor(sent.message()));
                  if (Message.isOfRing(sent.message())) {
                    assertEquals(sent, throughTheWire(sent));
                    assertEquals(sealed(sent), throughTheWire(sealed(sent)));
                  } else {
                    assertThrows(IOException.class, () -> throughTheWire(sent));
                    assertThrows(IOException.class, () -> throughTheWire(sealed(sent)));
                  }
                }));
  }

  /** A role trusts the messages of its own replica. */
  @Test
  void akkaAcceptsNoEnvelopeInTheNameOfItsReceiver() {
    ReplicaId self = new ReplicaId(1);
    Envelope<?> sent = new Envelope<>(self, self, Samples.of(Message.Token.class));

    assertThrows(IOException.class, () -> throughTheWire(sent));
  }

  /** Replicas of two versions share a ring, and a seal covers these very bytes. */
  @Test
  void anEnvelopeOfTheRingHasTheBytesOfTheLastRelease() {
    Message ack = new Message.TokenAck(549755813889L, new ReplicaId(3), 4);
    Envelope<?> sent = new Envelope<>(new ReplicaId(1), new ReplicaId(2), 77, -5, ack);
    Serializer serializer = serialization.findSerializerFor(sent);

    assertEquals(33, serializer.identifier());
    assertEquals("synod.paxos.Envelope", Serializers.manifestFor(serializer, sent));
    assertArrayEquals(TOKEN_ACK, serializer.toBinary(sent));
    assertArrayEquals(TOKEN_ACK, new WireCodec().encodeCbor(sent));
    assertEquals(sent, serialization.deserialize(TOKEN_ACK, 33, "synod.paxos.Envelope").get());
  }

  /** Jackson reads a name without fields as null. */
  @Test
  void akkaAcceptsNoEnvelopeWithoutAMessage() throws IOException {
    CBORMapper trees = new CBORMapper();
    JsonNode envelope = trees.readTree(TOKEN_ACK);
    ((ArrayNode) envelope.get("message")).remove(1);
    byte[] bytes = trees.writeValueAsBytes(envelope);

    assertThrows(IOException.class, () -> serialization.deserialize(bytes, Envelope.class).get());
  }

  private static Sealed<?> sealed(Envelope<?> envelope) {
    return new Sealed<>(envelope, Bytes.utf8("seal"));
  }

  private static Message asCbor(Message message) {
    WireCodec codec = new WireCodec();
    return codec.decode(codec.encodeCbor(message));
  }

  @Test
  void theWarmUpPassesEachOfItsMessagesThroughItsCodec() {
    assertEquals(ElectionWarmUp.messages(), ElectionWarmUp.run(system, new WireCodec()));
  }

  @Test
  void byteStringsAreNotEncodedAsText() {
    byte[] all = new byte[256];
    for (int i = 0; i < all.length; i++) {
      all[i] = (byte) i;
    }
    Message.Submit submit = new Message.Submit(Bytes.of(all));

    assertArrayEquals(all, ((Message.Submit) asCbor(submit)).commands().array());
  }

  /** A ballot that is not there must never be read as ballot 0. */
  @Test
  void aMissingFieldIsAnError() {
    WireCodec codec = new WireCodec();
    byte[] bytes = codec.encodeCbor(new Message.Confirm(new Ballot(9, new ReplicaId(1)), 4));
    byte[] renamed = rename(bytes, "ballot", "Ballot");

    assertThrows(Exception.class, () -> codec.decode(renamed));
  }

  @Test
  void anAcceptIsSmall() {
    int size = new WireCodec().encode(Samples.of(Message.Accept.class)).length;

    assertEquals(true, size <= 80, "an accept of a small batch takes " + size + " bytes");
  }

  private static byte[] rename(byte[] bytes, String from, String to) {
    String text = new String(bytes, StandardCharsets.ISO_8859_1).replace(from, to);
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static Object throughTheWire(Object sent) {
    Serializer serializer = serialization.findSerializerFor(sent);
    assertEquals("JacksonCborSerializer", serializer.getClass().getSimpleName());
    return serialization.deserialize(serialization.serialize(sent).get(), sent.getClass()).get();
  }

  private static Stream<Class<?>> messages() {
    return Arrays.stream(Message.class.getPermittedSubclasses())
        .flatMap(group -> Arrays.stream(group.getPermittedSubclasses()));
  }
}

package synod.replica.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/** Each case is written as JSON, and translated to CBOR. */
class CborModuleTest {
  private final WireCodec codec = new WireCodec();

  @Test
  void fieldsMayComeInAnyOrder() throws IOException {
    Message prepare = new Message.Prepare(new Ballot(7, new ReplicaId(2)), 3);

    assertEquals(prepare, codec.decode(cbor("['Prepare', {'ballot': [7, 2], 'from': 3}]")));
    assertEquals(prepare, codec.decode(cbor("['Prepare', {'from': 3, 'ballot': [7, 2]}]")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "['Prepare']",
        "['Unknown', {}]",
        "['TokenEntry', {}]",
        "['Prepare', {'from': 3}]",
        "['Prepare', {'ballot': [7, 2]}]",
        "['Prepare', {'ballot': [7, 2], 'from': null}]",
        "['Prepare', {'ballot': [7, 2], 'from': '3'}]",
        "['Prepare', {'ballot': [7, 2], 'from': 3.5}]",
        "['Prepare', {'ballot': [7, 2], 'from': 9223372036854775808}]",
        "['Prepare', {'ballot': [7, 2], 'from': 3, 'to': 4}]",
        "['Prepare', {'ballot': [7, 2], 'from': 3}, 4]",
        "['Prepare', {'ballot': [7], 'from': 3}]",
        "['Prepare', {'ballot': [7, 2, 1], 'from': 3}]",
        "['Prepare', {'ballot': [7, -2], 'from': 3}]",
        "['Prepare', {'ballot': [7, 4294967298], 'from': 3}]",
        "['Prepare', {'ballot': [7, null], 'from': 3}]",
        "['Prepare', {'ballot': [7, '2'], 'from': 3}]",
        "['Prepare', {'ballot': [7.5, 2], 'from': 3}]",
        "['Prepare', {'ballot': null, 'from': 3}]",
        "['Prepare', {'ballot': '', 'from': 3}]",
        "['Prepare', {'ballot': [7, 2], 'from': ''}]",
        "['Prepare', {'ballot': [7, 2], 'from': true}]",
        "['Prepare', null]",
        "['Fetch', 3]",
        "['Fetch', [3]]",
        "['Change', {'epoch': 'AAAA'}]",
        "['Change', {'epoch': [1, 2]}]",
        "['Missing', {'ballot': [7, 2], 'question': 1, 'slots': [null]}]",
        "['Missing', {'ballot': [7, 2], 'question': 1, 'slots': 4}]",
        "['Met', {'incarnation': {'directory': 1, 'number': 1}, 'as': 0, 'opinion': 0}]",
        "['Met', {'incarnation': {'directory': 1, 'number': 1}, 'as': '0', 'opinion': '0'}]",
        "['Token', {'round': 1, 'initiator': null, 'path': [], 'forced': true}]",
        "['Token', {'round': 1, 'initiator': '1', 'path': [], 'forced': true}]",
        "['Token', {'round': 1, 'initiator': 1, 'path': [], 'forced': 'true'}]",
        "['Token', {'round': 1, 'initiator': 1, 'path': [null], 'forced': true}]",
        "['Token', {'round': 1, 'initiator': 1, 'path': [], 'forced': 1}]",
        "['SnapshotOffer', {'snapshot': {'slot': -1, 'id': 1, 'bytes': 1}}]"
      })
  void anInvalidMessageIsRefused(String json) throws IOException {
    byte[] bytes = cbor(json);

    assertThrows(UncheckedIOException.class, () -> codec.decode(bytes));
  }

  @Test
  void aBatchOfALevelWithRunsNeedsItsRun() throws IOException {
    Batch batch = new Batch(Level.RUNS, 2, 3, Bytes.EMPTY);
    CBORMapper mapper = new CBORMapper();
    JsonNode learned = mapper.readTree(codec.encode(new Message.Learned(1, List.of(batch), 4)));
    ((ObjectNode) learned.at("/1/batches/0")).remove("run");
    byte[] bytes = mapper.writeValueAsBytes(learned);

    assertThrows(UncheckedIOException.class, () -> codec.decode(bytes));
  }

  private static byte[] cbor(String json) throws IOException {
    return new CBORMapper().writeValueAsBytes(new ObjectMapper().readTree(json.replace('\'', '"')));
  }
}

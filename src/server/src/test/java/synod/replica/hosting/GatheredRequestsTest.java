package synod.replica.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.replica.hosting.ControlMessage.ClientRequest;
import synod.store.log.Command;

final class GatheredRequestsTest {
  private static final ClientRequest READ = new ControlMessage.Read(outcome -> {});
  private static final ClientRequest WRITE =
      new ControlMessage.Write(Command.Call.of("ping"), outcome -> {});

  private final List<ControlMessage.Requests> messages = new ArrayList<>();
  private final GatheredRequests requests = new GatheredRequests(messages::add);

  @Test
  void requestsShareOneMessageAndKeepTheirOrder() {
    requests.add(WRITE);
    requests.add(READ);
    requests.add(WRITE);

    assertEquals(1, messages.size());
    assertEquals(List.of(WRITE, READ, WRITE), messages.get(0).gathered().take());
  }

  @Test
  void aRequestAfterTheGatewaysTurnGetsANewMessage() {
    requests.add(WRITE);
    List<ClientRequest> first = messages.get(0).gathered().take();

    requests.add(READ);

    assertEquals(List.of(WRITE), first);
    assertEquals(List.of(READ), messages.get(1).gathered().take());
  }
}

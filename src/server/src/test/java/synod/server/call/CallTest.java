package synod.server.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.heap.Accounts;
import synod.store.StateMachineFixture;
import synod.transport.EventLoop;
import synod.transport.EventLoopThread;

/** The way of a reply through its call, and the thread on which it goes. */
final class CallTest {
  private static final Request PING = new Request(List.of(Bytes.utf8("ping")), 4, Optional.empty());

  private final EventLoopThread loop = EventLoopThread.start("loop");
  private final EventLoop.Worker worker = loop.worker("worker");
  private final Call call = new Call(connection(), PING, Optional.empty());

  @AfterEach
  void endThreads() {
    worker.close();
    loop.close();
  }

  /** A connection that has a loop, and writes nothing. */
  private Connection connection() {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    Client client = new Client(1, address, address, new Accounts(() -> 1 << 20).newClient(), 0);
    Map<String, Object> parts = Map.of("loop", loop, "client", client);
    return (Connection)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Connection.class},
            (self, method, arguments) -> parts.getOrDefault(method.getName(), 0L));
  }

  @Test
  void noOtherThreadMayAnswer() {
    assertThrows(Invariant.Violation.class, () -> call.answer(Reply.OK));
    assertFalse(call.answered());
  }

  @Test
  void noOtherThreadMayApplyASlotThatTheServerFollows() {
    StateMachineFixture state = new StateMachineFixture();
    state
        .machine()
        .follow(new StoreEvents(loop, new Accounts(() -> 1 << 20), new ServerStats(loop)));

    assertThrows(Invariant.Violation.class, () -> state.call("set a 1"));
  }

  @Test
  void theResultOfAWorkerArrivesOnTheLoop() throws Exception {
    var threads = new CompletableFuture<List<Boolean>>();

    call.compute(
        worker, loop::isCurrent, worked -> threads.complete(List.of(worked, loop.isCurrent())));

    assertEquals(List.of(false, true), threads.get(20, TimeUnit.SECONDS));
  }

  @Test
  void theErrorOfAWorkerAnswersTheCall() throws Exception {
    var reply = new CompletableFuture<Reply>();
    call.continueWith(reply::complete);

    call.<Reply>compute(
        worker,
        () -> {
          throw CommandError.of("no");
        },
        call::answer);

    assertEquals(Reply.error("no"), reply.get(20, TimeUnit.SECONDS));
  }

  @Test
  void theReplyOfAPartPassesAllContinuationsWithTheNewestFirst() {
    List<String> steps = new ArrayList<>();
    call.continueWith(reply -> {
      steps.add("whole");
      call.answer(reply);
    });
    Call part = call.part(PING, Optional.empty(), reply -> call.answer(Reply.array(reply)));
    part.continueWith(reply -> {
      steps.add("part");
      part.answer(reply);
    });
    part.afterAnswer(() -> steps.add("written"));

    loop.await(() -> part.answer(Reply.OK));
    call.finish();

    assertEquals(List.of("part", "whole", "written"), steps);
    assertEquals(Reply.array(Reply.OK), call.reply());
  }
}

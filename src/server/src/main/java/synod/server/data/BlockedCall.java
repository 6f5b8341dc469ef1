package synod.server.data;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import synod.commands.Reply;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Guards.Guard;
import synod.store.log.Command.CallLimits;
import synod.store.log.Outcome;
import synod.waiting.WaitingClient;

/** The call of a blocking command, while it waits. */
final class BlockedCall implements WaitingClient {
  private final Call call;
  private final AccessControl access;
  private final Supplier<CallLimits> limits;
  private final BooleanSupplier isPaused;

  /** {@code limits} is used only while the client has a user. */
  BlockedCall(
      Call call, AccessControl access, Supplier<CallLimits> limits, BooleanSupplier isPaused) {
    this.isPaused = isPaused;
    this.call = call;
    this.access = access;
    this.limits = limits;
  }

  @Override
  public long id() {
    return call.client().id();
  }

  @Override
  public Presence presence() {
    Connection connection = call.connection();
    if (connection.state().hasEnded()) {
      return connection.state().isClosed() ? Presence.GONE : Presence.LEAVING;
    }
    return Presence.PRESENT;
  }

  @Override
  public boolean isSilent() {
    Connection connection = call.connection();
    return !connection.state().hasEnded() && (connection.isSilent() || isPaused.getAsBoolean());
  }

  @Override
  public Permission permission() {
    if (call.client().user().isEmpty()) {
      return new Denied(access.refusalWithoutUser(call.client()));
    }
    Optional<Reply> refusal = access.refusal(call);
    return refusal.isPresent() ? new Denied(refusal.get()) : new Granted(limits.get());
  }

  @Override
  public void beginsToWait() {
    call.client().setWaiting(true);
  }

  @Override
  public void hasFailed(Outcome outcome) {
    call.noteOutage(outcome);
  }

  @Override
  public void answer(Reply reply) {
    call.client().setWaiting(false);
    call.profile().endWait(call.connection().loop().now());
    if (reply.equals(Reply.NOTHING)) {
      call.afterAnswer(call.connection().endInput());
    } else if (reply.equals(Reply.NO_ARRAY)) {
      call.connection().hasBlocked(Guard.BLOCKED);
    }
    call.answer(reply);
  }
}

package synod.server.net;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Reply;
import synod.commands.table.RedisCommands;
import synod.server.audit.AuditLog;
import synod.server.auth.AccessControl;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.ClientTracker;
import synod.server.call.CommandTable;
import synod.server.call.Hold;
import synod.server.data.DoCommand;
import synod.server.data.TransactionCommands;
import synod.server.monitoring.CommandMonitor;
import synod.server.monitoring.Costs;
import synod.server.monitoring.LockHolders;
import synod.server.pubsub.PubSubCommands;
import synod.store.log.Outcome;

/** Executes the commands of all connections, or refuses them. */
public final class CommandExecutor implements Dispatcher {
  private final Hold holds;
  private final AccessControl access;
  private final TransactionCommands transactions;
  private final CommandMonitor monitor;
  private final Costs costs;
  private final LockHolders locks;
  private final AuditLog audit;

  public CommandExecutor(
      Hold holds,
      AccessControl access,
      TransactionCommands transactions,
      CommandMonitor monitor,
      Costs costs,
      LockHolders locks,
      AuditLog audit) {
    this.audit = audit;
    this.holds = holds;
    this.access = access;
    this.transactions = transactions;
    this.monitor = monitor;
    this.costs = costs;
    this.locks = locks;
  }

  @Override
  public Optional<String> greet(Client client) {
    access.begin(client);
    return access.isClosedTo(client) ? Optional.of(AccessControl.CLOSED) : Optional.empty();
  }

  @Override
  public void execute(Call call) {
    call.client().setLastCommand(call.command().name());
    monitor.started(call);
    Optional<ClientTracker> tracker = call.client().tracker();
    if (tracker.isPresent()) {
      tracker.get().start(call, () -> executeOrRefuse(call));
    } else {
      call.run(() -> executeOrRefuse(call));
    }
  }

  private void executeOrRefuse(Call call) {
    Optional<Reply> refusal = refusal(call);
    if (refusal.isPresent()) {
      audit.watch(call);
      call.reject(transactions.refused(call, refusal.get()));
    } else if (TransactionCommands.isQueued(call)) {
      call.answer(transactions.queue(call));
    } else {
      audit.watch(call);
      call.command().handler().accept(call);
      if (!call.carried().isEmpty()) {
        call.carried().forEach(monitor::started);
      }
    }
  }

  private Optional<Reply> refusal(Call call) {
    if (call.request().refusal().isPresent() && !DoCommand.refuses(call)) {
      return call.request().refusal().map(refusal -> DoCommand.refusal(call, refusal));
    }
    if (call.spec().isEmpty()) {
      return Optional.of(Reply.error(CommandTable.unknown(call.arguments())));
    }
    Optional<Reply> mistake = call.spec().get().mistake(call);
    if (mistake.isPresent()) {
      return mistake;
    }
    Optional<Outcome> held = holds.refusal(call);
    if (held.isPresent()) {
      call.noteOutage(held.get());
      return Optional.of(DoCommand.refusal(call, held.get()));
    }
    Optional<Reply> denial = access.refusal(call);
    return denial.isPresent() ? denial : PubSubCommands.refusal(call);
  }

  @Override
  public boolean mayRun(Client client, List<Bytes> command) {
    return RedisCommands.find(new Arguments(command))
            .filter(known -> known.usage().accepts(command.size()))
            .isPresent()
        && access.mayRun(client, command);
  }

  @Override
  public void answered(Call call) {
    if (call.profile().isConfirmed()) {
      call.client().login().confirmUpTo(call.arrivedAt());
    }
    monitor.answered(call);
    costs.answered(call);
    locks.answered(call);
  }
}

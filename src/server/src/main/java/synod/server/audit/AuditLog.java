package synod.server.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;
import synod.base.Bytes;
import synod.base.Clearing;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.usage.Trait;
import synod.server.audit.Act.Author;
import synod.server.audit.Act.Place;
import synod.server.audit.Act.Request;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.CommandSpec;
import synod.server.call.CommandTable;
import synod.transport.Clock;

/**
 * Logs the acts of operators: see {@link CommandSpec#isAct}. A line is written when the outcome is
 * known, also if the client has left by then.
 */
public final class AuditLog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("synod.audit");
  private static final Reply WATCH_FAILED = Reply.error("a watched key has changed");

  private final CommandTable commands;
  private final Clock clock;
  private final LineQuota quota = new LineQuota(AuditLog::write);

  /** A queued act, and the place of its reply among those of {@code EXEC}. */
  private record Queued(int index, Request request, int database) {}

  public AuditLog(CommandTable commands, Clock clock) {
    this.clock = clock;
    this.commands = commands;
  }

  /**
   * Follows a call that is about to run, or to be refused. It ignores clients that have not logged
   * in, since they can do nothing.
   */
  public void watch(Call call) {
    Client client = call.client();
    if (client.user().isEmpty()) {
      return;
    }
    if (call.has(Trait.RUNS_QUEUED)) {
      watchTransaction(call, client.transaction().all());
    } else if (call.has(Trait.RUNS_SCRIPT)) {
      Author author = author(client);
      observe(call, reply -> logScripts(author, call.profile().clearings()));
    } else if (call.isAct()) {
      Author author = author(client);
      Request request = new Request(call.spec().orElseThrow(), call.arguments());
      Place place = new Place(call.database(), "");
      observe(call, reply -> log(request.answered(author, place, reply, call.profile().note())));
    }
  }

  /** Shows the reply to the observer before the client can get it. */
  private static void observe(Call call, Consumer<Reply> observer) {
    call.continueWith(observer.andThen(call::answer));
  }

  private static Author author(Client client) {
    return new Author(client.user().orElseThrow().name(), client.address(), client.name());
  }

  /** Follows a call that runs these commands as a transaction. */
  public void watchTransaction(Call exec, List<List<Bytes>> all) {
    Author author = author(exec.client());
    List<Queued> acts = queuedActs(all, exec.database());
    observe(
        exec,
        reply -> {
          List<Clearing> ofScripts = new ArrayList<>(exec.profile().clearings());
          for (Queued queued : acts) {
            Place place = new Place(queued.database(), "transaction");
            Act act = queued.request().answered(author, place, replyTo(queued, reply), "");
            log(act);
            if (act.result() == Act.Result.DONE) {
              ofScripts.removeIf(other -> isSame(other, act));
            }
          }
          logScripts(author, ofScripts);
        });
  }

  private static Reply replyTo(Queued queued, Reply ofExec) {
    if (ofExec instanceof Reply.Array replies) {
      return replies.items().get(queued.index());
    }
    return ofExec instanceof Reply.Failure ? ofExec : WATCH_FAILED;
  }

  private List<Queued> queuedActs(List<List<Bytes>> all, int firstDatabase) {
    List<Queued> acts = new ArrayList<>(0);
    int database = firstDatabase;
    for (int i = 0; i < all.size(); i++) {
      List<Bytes> arguments = all.get(i);
      Optional<CommandSpec> spec = commands.find(arguments.get(0));
      if (spec.isPresent() && spec.get().usage().name().equals("select")) {
        database = (int) Decimal.parse(arguments.get(1)).orElse(database);
      } else if (spec.isPresent() && spec.get().resolve(arguments).isAct(arguments)) {
        acts.add(new Queued(i, new Request(spec.get(), arguments), database));
      }
    }
    return acts;
  }

  /** Only the state machine knows what a script has done. */
  private void logScripts(Author author, List<Clearing> clearings) {
    for (Clearing done : clearings) {
      Place place = new Place(done.database(), "script");
      log(new Act(author, done.kind().name(), "", place, Act.Result.DONE, ""));
    }
  }

  private static boolean isSame(Clearing done, Act act) {
    return done.kind().name().equals(act.command())
        && (done.kind() != Clearing.Kind.FLUSHDB || done.database() == act.place().database());
  }

  private void log(Act act) {
    if (quota.admits(act, clock.now())) {
      withFields(act).log("{}", act.line());
    }
  }

  private static void write(LineQuota.Omitted omitted) {
    withFields(omitted.last())
        .addKeyValue("count", omitted.count())
        .log("{} more commands like this last one: {}", omitted.count(), omitted.last().line());
  }

  private static LoggingEventBuilder withFields(Act act) {
    LoggingEventBuilder line = LOG.atInfo();
    for (var field : act.fields().entrySet()) {
      line = line.addKeyValue(field.getKey(), field.getValue());
    }
    return line;
  }

  /** A reload that no client has asked for. The system does not tell who has sent a signal. */
  public static void reloadedBySignal(boolean isDone, String detail) {
    String outcome = (isDone ? Act.Result.DONE : Act.Result.FAILED).text();
    (isDone ? LOG.atInfo() : LOG.atWarn())
        .addKeyValue("signal", "SIGHUP")
        .addKeyValue("command", "SYNOD RELOAD")
        .addKeyValue("outcome", outcome)
        .addKeyValue("detail", detail)
        .log("signal SIGHUP: SYNOD RELOAD: {}: {}", outcome, detail);
  }

  /** To be called about once a second. */
  public void sweep(long now) {
    quota.sweep(now);
  }

  @Override
  public void close() {
    quota.flush(clock.now());
  }
}

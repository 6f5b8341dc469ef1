package synod.server.call;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.base.Clearing;
import synod.base.StoreException;
import synod.base.UserText;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.heap.Account;
import synod.store.log.Command;
import synod.store.log.CommandId;
import synod.store.log.Outcome;

/**
 * One request, from its arrival until its reply is written.
 *
 * <pre>
 *   handler --answer--> continuations, the newest first --> reply --written--> afterAnswer
 *                                                        --taken by the socket--> afterSending
 * </pre>
 *
 * <p>A request may contain other commands, as {@code SYNOD DO} and {@code EXEC} do. Each has a call
 * of its own, a <em>part</em>, whose continuation passes the reply on. Its costs and its actions
 * after the answer belong to the whole request.
 *
 * <p>A call belongs to the event loop. Other threads use only {@link #post} and {@link
 * #postAnswer}.
 */
public final class Call {
  private static final Logger LOG = LoggerFactory.getLogger(Call.class);

  private final Connection connection;
  private final Request request;
  private final Optional<CommandSpec> spec;
  private final Kind kind;
  private final Set<Trait> traits;

  /** The call whose reply is written: this one, unless it is a part. */
  private final Call whole;

  private Optional<CommandId> commandId = Optional.empty();
  private final long arrivedAt;
  private long workBegan;
  private boolean rejected;
  private boolean isConfirmed;
  private boolean isSilent;
  private int protocol;
  private int database;
  private @Nullable Runnable afterAnswer;
  private @Nullable Consumer<Boolean> afterSending;
  private @Nullable Reply reply;
  private @Nullable Continuation continuation;

  /** What was written to the log for this call, for {@code Costs}. */
  private Optional<Command> written = Optional.empty();

  private List<Clearing> clearings = List.of();
  private List<Call> carried = List.of();
  private String note = "";
  private long cost;
  private long commandBytes;
  private long answerBytes;
  private long readNanos;
  private Optional<Reply.Failure> readFailure = Optional.empty();

  private record Continuation(Consumer<Reply> step, @Nullable Continuation rest) {}

  /** {@code spec} is empty for an unknown command. */
  public Call(Connection connection, Request request, Optional<CommandSpec> spec) {
    this(connection, request, spec, null);
  }

  private Call(
      Connection connection, Request request, Optional<CommandSpec> spec, @Nullable Call whole) {
    this.arrivedAt = connection.readAt();
    this.workBegan = arrivedAt;
    this.connection = connection;
    this.request = request;
    this.spec = spec;
    this.whole = whole == null ? this : whole;
    this.kind = spec.isPresent() ? spec.get().kind(request.arguments()) : Kind.LOCAL;
    this.traits = spec.isPresent() ? spec.get().traits(request.arguments()) : Set.of();
  }

  /** The call of a command within this request. {@code then} gets its reply. */
  public Call part(Request inner, Optional<CommandSpec> command, Consumer<Reply> then) {
    Call part = new Call(connection, inner, command, whole);
    part.protocol = protocol;
    part.database = database;
    part.continueWith(then);
    return part;
  }

  /** The reply will be an array with one item for each of these parts. */
  public void carry(List<Call> parts) {
    carried = parts;
  }

  /** The commands of a {@code SYNOD CALL}, for {@code MONITOR} and the statistics. */
  public List<Call> carried() {
    return carried;
  }

  /** Lazy items are left out, since each would be read once more. */
  private void shareWithCarried(Reply answer) {
    if (answer instanceof Reply.Array array && !(array.items() instanceof Reply.LazyItems)) {
      for (int i = 0; i < carried.size(); i++) {
        carried.get(i).reply = array.items().get(i);
      }
    }
  }

  /** The session and number that the client gave to this command, if any. */
  public Optional<CommandId> commandId() {
    return commandId;
  }

  public void useCommandId(CommandId id) {
    commandId = Optional.of(id);
  }

  public Request request() {
    return request;
  }

  public Optional<CommandSpec> spec() {
    return spec;
  }

  public Kind kind() {
    return kind;
  }

  /** Whether the command is known, and has the trait. */
  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  public Client client() {
    return connection.client();
  }

  public Connection connection() {
    return connection;
  }

  public List<Bytes> arguments() {
    return request.arguments();
  }

  /** The number of arguments. */
  public int size() {
    return request.arguments().size();
  }

  public Bytes argument(int index) {
    return request.arguments().get(index);
  }

  public String text(int index) {
    return argument(index).utf8();
  }

  /** Whether an argument equals a keyword; case does not matter. */
  public boolean is(int index, String keyword) {
    return text(index).equalsIgnoreCase(keyword);
  }

  /** The arguments from this index on. */
  public List<Bytes> from(int index) {
    return request.arguments().subList(index, size());
  }

  public List<String> textsFrom(int index) {
    return from(index).stream().map(Bytes::utf8).toList();
  }

  /** Throws a {@link CommandError} if the argument is no integer. */
  public long integer(int index) {
    return Arguments.integer(argument(index));
  }

  /** The argument as an error may repeat it. */
  public String quoted(int index) {
    return Arguments.quoted(argument(index));
  }

  /** Sets the RESP version of the reply. A later HELLO in the pipeline must not change it. */
  public void useProtocol(int version) {
    protocol = version;
  }

  public int protocol() {
    return protocol;
  }

  /** Sets the database of the command. A later SELECT in the pipeline must not change it. */
  public void useDatabase(int number) {
    database = number;
  }

  public int database() {
    return database;
  }

  /** Whether the client gets no reply: it has asked for that. */
  public boolean isSilent() {
    return isSilent;
  }

  public void setSilent(boolean silent) {
    isSilent = silent;
  }

  /** The call sends this command to the log. */
  public void writes(Command command) {
    written = Optional.of(command);
    whole.written = whole.written.isPresent() ? whole.written : written;
  }

  /** Empty if the call only reads. */
  public Optional<Command> written() {
    return written;
  }

  /** Notes what a command of this call has cost, and what it has cleared. */
  void hasRun(Outcome.Done done) {
    whole.isConfirmed = true;
    whole.cost = done.cost() > 0 ? done.cost() : whole.cost;
    whole.clearings = done.clearings().isEmpty() ? whole.clearings : done.clearings();
  }

  /** Whether a quorum has confirmed a read of this call, or chosen a write. */
  public boolean isConfirmed() {
    return isConfirmed;
  }

  public long cost() {
    return cost;
  }

  /** What the command has done to whole databases, also through scripts. */
  public List<Clearing> clearings() {
    return whole.clearings;
  }

  /** Adds to the line that the call gets in the log of operators' acts. */
  public void setNote(String text) {
    note = text;
  }

  public String note() {
    return note;
  }

  /** A read of the state for this call has given this reply. */
  public void hasRead(Reply answer, long nanos) {
    shareWithCarried(answer);
    readNanos += nanos;
    readFailure = answer instanceof Reply.Failure failure ? Optional.of(failure) : readFailure;
  }

  /** How long the reads of this call have taken. */
  public long readNanos() {
    return readNanos;
  }

  /** The error that the client got. A read may fail after {@link #answer}. */
  public Optional<Reply.Failure> failure() {
    return reply instanceof Reply.Failure failure ? Optional.of(failure) : readFailure;
  }

  /** So many bytes of the request wait for the replica until the call is answered. */
  public void countAsCommand(long bytes) {
    client().memory().move(Account.REQUESTS, Account.COMMANDS, bytes - commandBytes);
    commandBytes = bytes;
  }

  /** So many bytes of its reply are in memory until it is written. */
  public void countAnswer(long bytes) {
    client().memory().add(Account.ANSWERS, bytes);
    whole.answerBytes += bytes;
  }

  public long answerBytes() {
    return answerBytes;
  }

  /** Adds an action that runs once the reply has been written. */
  public void afterAnswer(Runnable action) {
    Runnable before = whole.afterAnswer;
    whole.afterAnswer =
        before == null
            ? action
            : () -> {
              before.run();
              action.run();
            };
  }

  public void runAfterAnswer() {
    if (answerBytes > 0) {
      countAnswer(-answerBytes);
    }
    if (afterAnswer != null) {
      afterAnswer.run();
    }
  }

  /**
   * Sets the one action that learns whether the socket has taken the whole reply. It does not run
   * for a reply that comes after the connection has closed.
   */
  public void afterSending(Consumer<Boolean> action) {
    whole.afterSending = action;
  }

  public Optional<Consumer<Boolean>> afterSending() {
    return Optional.ofNullable(afterSending);
  }

  /** Answers a command whose handler did not run. */
  public void reject(Reply error) {
    rejected = true;
    answer(error);
  }

  public boolean rejected() {
    return rejected;
  }

  /** The client has waited until now for something that was not there. */
  public void endWait() {
    workBegan = connection.loop().now();
  }

  /** Since when the store has worked on the call, by the clock of the loop. */
  public long workBegan() {
    return workBegan;
  }

  /** The arrival of the request, by the clock of the loop. */
  public long arrivedAt() {
    return arrivedAt;
  }

  /**
   * Runs a part of the command. An unexpected exception closes the connection without a reply: the
   * request may have taken effect, and an error would deny that.
   */
  public void run(Runnable part) {
    try {
      part.run();
    } catch (CommandError bad) {
      answer(bad.reply());
    } catch (RuntimeException fault) {
      LOG.error(
          "closing a connection after an internal error in {}", UserText.inLine(quoted(0)), fault);
      connection.close();
    }
  }

  /**
   * The next {@link #answer} goes to this step, also if the client has left. The call goes on when
   * the step answers it again.
   */
  public void continueWith(Consumer<Reply> step) {
    continuation = new Continuation(step, continuation);
  }

  /** Passes the reply to the continuation, or else sets it. Later calls have no effect. */
  public void answer(Reply answer) {
    connection.loop().check();
    Continuation next = continuation;
    if (next != null) {
      continuation = next.rest();
      next.step().accept(answer);
    } else if (reply == null) {
      reply = answer;
      shareWithCarried(answer);
      if (commandBytes > 0) {
        countAsCommand(0);
      }
      connection.wake();
    }
  }

  /** A deferred read has given no reply, so the call waits for another answer. */
  public void withdrawAnswer() {
    reply = null;
  }

  /** Has the event loop {@link #run} a step of the command. Any thread may call it. */
  public void post(Runnable step) {
    connection.loop().post(() -> run(step));
  }

  /** Has the event loop {@link #answer} the call. Any thread may call it. */
  public void postAnswer(Reply answer) {
    post(() -> answer(answer));
  }

  /** Runs a step of the command after a delay. */
  public void after(Duration delay, Runnable step) {
    connection.loop().after(delay, () -> run(step));
  }

  /**
   * Runs work on another thread, and goes on with its result or its exception on the event loop.
   * The work must use nothing that the loop owns.
   */
  public <T> void compute(Executor worker, Supplier<T> work, Consumer<T> then) {
    worker.execute(
        () -> {
          try {
            T result = work.get();
            post(() -> then.accept(result));
          } catch (RuntimeException failure) {
            post(
                () -> {
                  throw failure;
                });
          }
        });
  }

  /** Computes the reply on another thread, because it may read the log and the disk may hang. */
  public void answerAsync(Supplier<Reply> answer) {
    compute(connection.loop().pool(), () -> readLog(answer), this::answer);
  }

  private static Reply readLog(Supplier<Reply> answer) {
    try {
      return answer.get();
    } catch (StoreException e) {
      return Reply.error("the log cannot be read: " + e.getMessage());
    }
  }

  /** Empty until the call is answered. */
  public Optional<Reply> reply() {
    return Optional.ofNullable(reply);
  }

  public boolean answered() {
    return reply != null;
  }
}

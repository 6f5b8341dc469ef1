package synod.server.call;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.base.UserText;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.store.log.CommandId;
import synod.store.log.Outcome;

/**
 * One request, from its arrival until its reply is written.
 *
 * <pre>
 *   handler --answer--> continuations, the newest first --> reply --written--> afterAnswer
 *                                                        --acknowledged by TCP--> afterSending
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
  private final Client client;
  private final Request request;
  private final List<Bytes> arguments;
  private final Optional<CommandSpec> spec;
  private final CommandSpec command;
  private final Kind kind;
  private final long traits;
  private final Reservation reservation;
  private final CallProfile profile;

  /** The call whose reply is written: this one, unless it is a part. */
  private final Call whole;

  private Optional<Numbering> numbering = Optional.empty();
  private final long arrivedAt;
  private final long earlierDepartures;
  private boolean rejected;
  private boolean isSilent;
  private int protocol;
  private int database;
  private @Nullable Runnable afterAnswer;
  private @Nullable Consumer<Boolean> afterSending;
  private @Nullable Runnable whenInputEnds;
  private @Nullable Reply reply;
  private @Nullable Continuation continuation;
  private List<Call> carried = List.of();
  private Optional<Reply.Failure> readFailure = Optional.empty();

  private record Continuation(Consumer<Reply> step, @Nullable Continuation rest) {}

  /** {@code spec} is empty for an unknown command. */
  public Call(Connection connection, Request request, Optional<CommandSpec> spec) {
    this(connection, request, spec, null);
  }

  private Call(
      Connection connection, Request request, Optional<CommandSpec> spec, @Nullable Call whole) {
    this.connection = connection;
    this.client = connection.client();
    this.arrivedAt = connection.readAt();
    this.earlierDepartures = connection.departuresAtRead();
    this.request = request;
    this.arguments = request.arguments();
    this.spec = spec;
    CommandSpec parent = spec.orElse(CommandSpec.UNKNOWN);
    this.command = parent.resolve(arguments);
    this.kind = command.kind(arguments);
    this.traits = parent.traits() | command.traits();
    this.whole = whole == null ? this : whole;
    this.profile = whole == null ? new CallProfile(arrivedAt) : whole.profile;
    this.reservation =
        whole == null ? new Reservation(client.memory(), request.bytes()) : whole.reservation;
  }

  /** Copies the client's present settings. A later HELLO or SELECT does not affect this call. */
  public void start() {
    protocol = client.protocol();
    database = client.database();
    isSilent = !client.takesReply();
  }

  /** The call of a command within this request. {@code then} gets its reply. */
  public Call part(Request inner, Optional<CommandSpec> named, Consumer<Reply> then) {
    Call part = new Call(connection, inner, named, whole);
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

  /** Gives each part its item of the reply. Skips lazy items, which would be read twice. */
  private void shareWithCarried(Reply answer) {
    if (answer instanceof Reply.Array array && !(array.items() instanceof Reply.LazyItems)) {
      for (int i = 0; i < carried.size(); i++) {
        carried.get(i).reply = array.items().get(i);
      }
    }
  }

  /** The session and number that the client gave to this command, if any. */
  public Optional<CommandId> commandId() {
    return numbering.map(Numbering::id);
  }

  public Optional<Numbering> numbering() {
    return numbering;
  }

  public void use(Numbering ofCommand) {
    numbering = Optional.of(ofCommand);
  }

  public Request request() {
    return request;
  }

  /** The command that the first argument names; empty if it is unknown. */
  public Optional<CommandSpec> spec() {
    return spec;
  }

  /** The subcommand if the request names one, and otherwise the command. */
  public CommandSpec command() {
    return command;
  }

  /** Whether the audit log records the request as the act of an operator. */
  public boolean isAct() {
    return command.isAct(arguments);
  }

  public Reservation reservation() {
    return reservation;
  }

  public CallProfile profile() {
    return profile;
  }

  public Kind kind() {
    return kind;
  }

  public boolean has(Trait trait) {
    return (traits & CommandSpec.bit(trait)) != 0;
  }

  public Client client() {
    return client;
  }

  public Connection connection() {
    return connection;
  }

  public List<Bytes> arguments() {
    return arguments;
  }

  public int size() {
    return arguments.size();
  }

  public Bytes argument(int index) {
    return arguments.get(index);
  }

  public String text(int index) {
    return argument(index).utf8();
  }

  /** Whether an argument equals a keyword; case does not matter. */
  public boolean is(int index, String keyword) {
    return new Arguments(arguments).is(index, keyword);
  }

  public List<Bytes> from(int index) {
    return arguments.subList(index, size());
  }

  public List<String> textsFrom(int index) {
    return from(index).stream().map(Bytes::utf8).toList();
  }

  /** Throws a {@link CommandError} if the argument is no integer. */
  public long integer(int index) {
    return Arguments.integer(argument(index));
  }

  /** The argument in a form that is safe to quote in an error. */
  public String quoted(int index) {
    return Arguments.quoted(argument(index));
  }

  public void useProtocol(int version) {
    protocol = version;
  }

  public int protocol() {
    return protocol;
  }

  public void useDatabase(int number) {
    database = number;
  }

  public int database() {
    return database;
  }

  /** Whether {@code CLIENT REPLY} suppresses the reply. */
  public boolean isSilent() {
    return isSilent;
  }

  public void setSilent(boolean silent) {
    isSilent = silent;
  }

  /** Records the result and the duration of a read. */
  public void hasRead(Reply answer, long nanos) {
    shareWithCarried(answer);
    profile.addRead(nanos);
    readFailure = answer instanceof Reply.Failure failure ? Optional.of(failure) : readFailure;
  }

  /** The error that the client got. A read may fail after {@link #answer}. */
  public Optional<Reply.Failure> failure() {
    return reply instanceof Reply.Failure failure ? Optional.of(failure) : readFailure;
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

  /** Once the reply has been written, the client follows this feed in place of an earlier one. */
  public void followAfterAnswer(Supplier<Feed> feed) {
    client.feedRequests().add(arguments);
    afterAnswer(() -> connection.follow(feed.get()));
  }

  /** The reply has been written. */
  public void finish() {
    reservation.release();
    if (afterAnswer != null) {
      afterAnswer.run();
    }
  }

  /**
   * Sets the only listener that is told whether the whole reply was delivered. It does not run for
   * a reply that comes after the connection has closed.
   */
  public void afterSending(Consumer<Boolean> action) {
    whole.afterSending = action;
  }

  public Optional<Consumer<Boolean>> afterSending() {
    return Optional.ofNullable(afterSending);
  }

  /** Sets the only listener that is told if the client's input ends before the answer. */
  public void whenInputEnds(Runnable action) {
    whole.whenInputEnds = action;
  }

  /** The client has closed the connection, or its side of it. */
  public void inputEnded() {
    if (whenInputEnds != null && !answered()) {
      whenInputEnds.run();
    }
  }

  /** Tells the connection if this outcome shows that the store cannot serve it at present. */
  public void noteOutage(Outcome outcome) {
    if (outcome instanceof Outcome.Unknown
        || (outcome instanceof Outcome.NotDone not
            && not.isTemporary()
            && not.cause() != Outcome.Cause.SCRIPT_DROPPED
            && not.cause() != Outcome.Cause.LEFT_IN_PAUSE)) {
      connection.hasBlocked(Guards.Guard.OUTAGE);
    }
  }

  /** Answers a command whose handler did not run. */
  public void reject(Reply error) {
    rejected = true;
    answer(error);
  }

  public boolean rejected() {
    return rejected;
  }

  /** The arrival of the request, by the clock of the loop. */
  public long arrivedAt() {
    return arrivedAt;
  }

  /** How many clients had left this replica when the request arrived. */
  public long earlierDepartures() {
    return earlierDepartures;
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
   * Intercepts the next {@link #answer}, even if the client has left. The step must call {@code
   * answer} again to pass a reply on.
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
      if (whole == this) {
        reservation.answered();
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
    worker.execute(() -> {
      try {
        T result = work.get();
        post(() -> then.accept(result));
      } catch (RuntimeException failure) {
        post(() -> {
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

  /** {@link Reply#NOTHING} until the call is answered. */
  public Reply reply() {
    return reply == null ? Reply.NOTHING : reply;
  }

  public boolean answered() {
    return reply != null;
  }
}

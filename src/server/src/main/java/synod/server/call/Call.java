package synod.server.call;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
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
import synod.store.log.Command;
import synod.store.log.CommandId;

/**
 * One request, from its arrival until its reply is written. It belongs to the event loop of its
 * connection; only {@link #answer} and the methods that say so are thread-safe.
 *
 * <p>{@code SYNOD DO} carries another command. That command has a call of its own, with its id, and
 * passes its reply to the outer call.
 */
public final class Call {
  private static final Logger LOG = LoggerFactory.getLogger(Call.class);

  private final Connection connection;
  private final Request request;
  private final Optional<CommandSpec> spec;
  private final Kind kind;
  private final Set<Trait> traits;
  private final Optional<Carrier> carrier;
  private final long arrivedAt;
  private volatile long workBegan;
  private boolean rejected;
  private boolean isSilent;
  private int protocol;
  private int database;
  private Optional<Runnable> afterAnswer = Optional.empty();
  private volatile @Nullable Reply reply;
  private volatile @Nullable Consumer<Reply> diversion;

  /** What was written to the log for this call, for {@code Costs}. */
  private Optional<Command> written = Optional.empty();

  private volatile @Nullable Consumer<Reply> observer;
  private volatile List<Clearing> clearings = List.of();
  private volatile String note = "";
  private volatile long cost;
  private long readNanos;
  private Optional<Reply.Failure> readFailure = Optional.empty();

  /** The {@code SYNOD DO} that carries this command, and the id that it names. */
  private record Carrier(Call call, CommandId commandId) {}

  /** {@code spec} is empty for an unknown command. */
  public Call(Connection connection, Request request, Optional<CommandSpec> spec) {
    this(connection, request, spec, Optional.empty());
  }

  private Call(
      Connection connection,
      Request request,
      Optional<CommandSpec> spec,
      Optional<Carrier> carrier) {
    this.arrivedAt = connection.readAt();
    this.workBegan = arrivedAt;
    this.connection = connection;
    this.request = request;
    this.spec = spec;
    this.carrier = carrier;
    this.kind = spec.isPresent() ? spec.get().kind(request.arguments()) : Kind.LOCAL;
    this.traits = spec.isPresent() ? spec.get().traits(request.arguments()) : Set.of();
  }

  /** The call of the command that this {@code SYNOD DO} carries. */
  public Call carried(CommandId id, List<Bytes> arguments, CommandSpec command) {
    Request part = new Request(arguments, request.bytes(), Optional.empty());
    return new Call(connection, part, Optional.of(command), Optional.of(new Carrier(this, id)));
  }

  /** The session and number that the client gave to this command, if any. */
  public Optional<CommandId> commandId() {
    return carrier.map(Carrier::commandId);
  }

  /** The call whose reply is written: this one, or the {@code SYNOD DO} that carries it. */
  public Call outermost() {
    return carrier.map(Carrier::call).orElse(this);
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

  /** All arguments after the name. */
  public List<Bytes> afterName() {
    return request.arguments().subList(1, size());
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
    return carrier.isPresent() ? carrier.get().call().database : database;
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
    carrier.ifPresent(outer -> outer.call().writes(command));
  }

  /** Empty if the call only reads. */
  public Optional<Command> written() {
    return written;
  }

  /** See {@link synod.store.log.Outcome.Done}. Thread-safe. */
  void setCost(long steps) {
    cost = steps;
  }

  public long cost() {
    return cost;
  }

  void setClearings(List<Clearing> done) {
    clearings = done;
  }

  /** What the command has done to whole databases, also through scripts. */
  public List<Clearing> clearings() {
    return outermost().clearings;
  }

  /** Adds to the line that the call gets in the log of operators' acts. */
  public void setNote(String text) {
    note = text;
  }

  public String note() {
    return note;
  }

  /** Shows the reply to one observer, on the thread that answers, before the client can get it. */
  public void onAnswer(Consumer<Reply> action) {
    outermost().observer = action;
  }

  /** Reads the state for this call, and measures the time. */
  public Reply measured(Supplier<Reply> read) {
    long began = System.nanoTime();
    Reply answer = read.get();
    readNanos += System.nanoTime() - began;
    readFailure = answer instanceof Reply.Failure failure ? Optional.of(failure) : readFailure;
    return answer;
  }

  /** How long the reads of this call have taken. */
  public long readNanos() {
    return readNanos;
  }

  /** The error that the client got. A read may fail after {@link #answer}. */
  public Optional<Reply.Failure> failure() {
    return reply instanceof Reply.Failure failure ? Optional.of(failure) : readFailure;
  }

  /** Adds an action that the event loop runs once the reply has been written. */
  public void afterAnswer(Runnable action) {
    Optional<Runnable> before = afterAnswer;
    afterAnswer =
        Optional.of(
            () -> {
              before.ifPresent(Runnable::run);
              action.run();
            });
  }

  public void runAfterAnswer() {
    afterAnswer.ifPresent(Runnable::run);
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
    workBegan = System.nanoTime();
  }

  /** Since when the store has worked on the call, by {@link System#nanoTime}. */
  public long workBegan() {
    return workBegan;
  }

  /** The arrival of the request, by {@link System#nanoTime}. */
  public long arrivedAt() {
    return arrivedAt;
  }

  /**
   * Runs a part of the command, on any thread. An unexpected exception closes the connection
   * without a reply: the request may have taken effect, and an error would deny that.
   */
  public void run(Runnable part) {
    try {
      part.run();
    } catch (CommandError bad) {
      answer(bad.reply());
    } catch (RuntimeException fault) {
      LOG.error(
          "closing a connection after an internal error in {}",
          UserText.inLine(Arguments.quoted(argument(0))),
          fault);
      connection.close();
    }
  }

  /** The next {@link #answer} goes to this consumer, and leaves the call unanswered. */
  public void divertReply(Consumer<Reply> consumer) {
    diversion = consumer;
  }

  /** Sets the reply. Later calls have no effect. */
  public void answer(Reply answer) {
    Consumer<Reply> diverted = diversion;
    if (diverted != null) {
      diversion = null;
      diverted.accept(answer);
    } else if (carrier.isPresent()) {
      carrier.get().call().answer(answer);
    } else if (reply == null) {
      Consumer<Reply> observing = observer;
      if (observing != null) {
        observer = null;
        observing.accept(answer);
      }
      reply = answer;
      connection.wake();
    }
  }

  /** A deferred read has given no reply, so the call waits for another answer. Thread-safe. */
  public void withdrawAnswer() {
    outermost().reply = null;
  }

  /** Computes the reply on another thread, because it may read the log and the disk may hang. */
  public void answerAsync(Supplier<Reply> answer) {
    ForkJoinPool.commonPool().execute(() -> answer(readLog(answer)));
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

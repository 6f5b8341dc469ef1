package synod.client;

import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import synod.client.core.ClientCore;
import synod.client.core.Outcome;
import synod.client.host.ClientFuture;

/**
 * The future of a wait that may have no deadline. If the application ends it first, for example
 * with {@code cancel} or {@code orTimeout}, the client undoes the wait, even if it has succeeded.
 */
final class WaitFuture<T> extends ClientFuture<T> {
  private final Context context;

  /** Used only inside a step. */
  private Runnable undo = () -> {};

  private WaitFuture(Context context) {
    super(context.host);
    this.context = context;
  }

  /** {@code begin} runs in a step. It gets the wait's listener, and returns the task to undo it. */
  static <T> WaitFuture<T> of(
      Context context,
      BiFunction<ClientCore, Consumer<Outcome>, Runnable> begin,
      Function<Object, T> conversion) {
    WaitFuture<T> future = new WaitFuture<>(context);
    Consumer<Outcome> listener = outcome -> future.deliver(() -> future.end(outcome, conversion));
    context.host.post(core -> future.undo = begin.apply(core, listener));
    return future;
  }

  private void end(Outcome outcome, Function<Object, T> conversion) {
    if (outcome instanceof Outcome.Done done) {
      super.complete(conversion.apply(done.reply()));
    } else {
      super.completeExceptionally(new CompletionException(SynodException.of(outcome)));
    }
  }

  @Override
  public boolean cancel(boolean mayInterrupt) {
    return undoIf(super.cancel(mayInterrupt));
  }

  @Override
  public boolean complete(T result) {
    return undoIf(super.complete(result));
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    return undoIf(super.completeExceptionally(failure));
  }

  private boolean undoIf(boolean isEnded) {
    if (isEnded) {
      context.host.post(core -> undo.run());
    }
    return isEnded;
  }
}

package synod.server.general;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import synod.commands.Reply;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.transport.ClientScheduler;

/**
 * Makes the replies of {@code CLIENT LIST}. With thousands of connections, one reply takes many
 * milliseconds and about a MiB, and a dashboard may ask on a hundred connections at once. So all
 * lists share one job, and each waits for its memory as the reply of a read does.
 */
public final class ClientLists {
  /** About the length of a line. */
  private static final int USUAL_LINE = 320;

  private static final long REFERENCE_BYTES = 8;

  private final ClientScheduler scheduler;
  private final ClientScheduler.Job job;
  private final Queue<Runnable> waiting = new ArrayDeque<>();

  public ClientLists(ClientScheduler scheduler) {
    this.scheduler = scheduler;
    this.job = scheduler.newSharedJob(this::runSlice);
  }

  /** The caller's own line is made now, since its next requests may change it. */
  Reply replyTo(Call call, List<Connection> found) {
    String ownLine = call.connection().describe();
    call.reservation().addAnswer(REFERENCE_BYTES * found.size());
    Supplier<Reply> list =
        () -> call.connection().state().takesReplies() ? lines(found, call, ownLine) : Reply.NIL;
    Reply pending = new Reply.Pending(then -> enqueue(call, () -> then.accept(list.get())));
    return new Reply.Deferred(() -> pending);
  }

  private void enqueue(Call call, Runnable step) {
    waiting.add(() -> call.run(step));
    job.requestLater();
  }

  private void runSlice() {
    do {
      waiting.remove().run();
    } while (!waiting.isEmpty() && !scheduler.isSliceOver());
    if (!waiting.isEmpty()) {
      job.requestLater();
    }
  }

  private static Reply lines(List<Connection> found, Call call, String ownLine) {
    StringBuilder lines = new StringBuilder(found.size() * USUAL_LINE);
    for (Connection each : found) {
      if (each.equals(call.connection())) {
        lines.append(ownLine);
      } else {
        each.describe(lines);
      }
      lines.append('\n');
    }
    return new Reply.Verbatim(lines.toString());
  }
}

package synod.replica.actors;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.setup.Setup;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.Envelope;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.ProducesMessageQueue;
import com.typesafe.config.Config;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import scala.Option;
import synod.paxos.Message;
import synod.transport.EventLoopThread;

/**
 * Chooses the thread of the acceptor by the next message in its mailbox. The acceptor has a thread
 * of its own, since it waits for the disk. But it needs no disk to confirm a ballot or to pass a
 * batch on. It does that on the event loop, where the message arrives and the answer leaves. This
 * saves waking two threads.
 *
 * <ol>
 *   <li>The event loop gets only messages that {@link #needsNoDisk}. At any other one the mailbox
 *       seems empty there, and Akka schedules the actor again.
 *   <li>The acceptor is one actor on either thread: it takes one message at a time, in order.
 * </ol>
 */
public final class AcceptorThreads extends Setup {
  private final EventLoopThread loop;
  private final Inbox inbox;

  /** {@code bound} is the capacity of the {@link BoundedMailbox}, in bytes. */
  public AcceptorThreads(EventLoopThread loop, long bound) {
    this.loop = loop;
    this.inbox = new Inbox(bound, loop);
  }

  /**
   * Returns whether the acceptor can handle this message without the disk. If the answer must wait
   * for earlier writes, the acceptor sends itself a {@link
   * synod.replica.hosting.ControlMessage.Flush}. The flush runs on the acceptor's thread.
   */
  private static boolean needsNoDisk(@Nullable Envelope next) {
    return next != null
        && BoundedMailbox.untraced(next.message()) instanceof synod.paxos.Envelope<?> envelope
        && (envelope.message() instanceof Message.Confirm
            || (envelope.message() instanceof Message.Accept accept && !accept.requestsVote()));
  }

  private static AcceptorThreads of(ActorSystem.Settings settings) {
    return settings.setup().get(AcceptorThreads.class).orElseThrow();
  }

  /** The queue of the acceptor's mailbox. */
  public static final class Inbox extends BoundedMailbox.ByteBoundedQueue {
    private final EventLoopThread loop;

    public Inbox(long bound, EventLoopThread loop) {
      super(bound);
      this.loop = loop;
    }

    @Override
    public @Nullable Envelope dequeue() {
      return loop.isCurrent() && !needsNoDisk(peek()) ? null : super.dequeue();
    }
  }

  /** The acceptor's mailbox, which Akka's configuration names as {@code mailbox-type}. */
  public static final class Mailbox implements MailboxType, ProducesMessageQueue<Inbox> {
    private final Inbox inbox;

    /** Called by Akka, by reflection. */
    public Mailbox(ActorSystem.Settings settings, Config config) {
      this.inbox = of(settings).inbox;
    }

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
      return inbox;
    }
  }

  /** The acceptor's executor, which Akka's configuration names as {@code executor}. */
  public static final class Executors extends ExecutorServiceConfigurator {
    private final AcceptorThreads threads;

    /** Called by Akka, by reflection. */
    public Executors(Config config, DispatcherPrerequisites prerequisites) {
      super(config, prerequisites);
      this.threads = of(prerequisites.settings());
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory factory) {
      ThreadFactory named =
          task -> {
            Thread thread = factory.newThread(task);
            thread.setName("synod-acceptor");
            return thread;
          };
      return () ->
          new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named) {
            @Override
            public void execute(Runnable mailbox) {
              if (needsNoDisk(threads.inbox.peek())) {
                threads.loop.executor().execute(mailbox);
              } else {
                super.execute(mailbox);
              }
            }
          };
    }
  }
}

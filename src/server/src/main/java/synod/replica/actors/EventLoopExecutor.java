package synod.replica.actors;

import akka.actor.setup.Setup;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import com.typesafe.config.Config;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import synod.transport.EventLoopThread;

/** Runs the actors of an Akka dispatcher on the event loop. The dispatcher never stops the loop. */
public final class EventLoopExecutor extends ExecutorServiceConfigurator {
  private final Executor loop;

  /** Called by Akka, by reflection. */
  public EventLoopExecutor(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    this.loop =
        prerequisites
            .settings()
            .setup()
            .get(On.class)
            .orElseThrow(() -> new IllegalStateException("the ActorSystem has no event loop"))
            .loop
            .executor();
  }

  /** Passes the event loop to an ActorSystem. */
  public static final class On extends Setup {
    private final EventLoopThread loop;

    public On(EventLoopThread loop) {
      this.loop = loop;
    }
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(
      String id, ThreadFactory threadFactory) {
    return () -> new SharedExecutor(loop);
  }

  /** An executor whose shutdown leaves the event loop running. */
  private static final class SharedExecutor extends AbstractExecutorService {
    private final Executor loop;
    private volatile boolean stopped;

    SharedExecutor(Executor loop) {
      this.loop = loop;
    }

    @Override
    public void execute(Runnable task) {
      loop.execute(task);
    }

    @Override
    public void shutdown() {
      stopped = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
      stopped = true;
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return stopped;
    }

    @Override
    public boolean isTerminated() {
      return stopped;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return stopped;
    }
  }
}

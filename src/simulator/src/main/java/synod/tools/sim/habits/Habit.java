package synod.tools.sim.habits;

import java.util.function.Consumer;

/** A way in which programs use a server. The habit knows each reply that it must get. */
public enum Habit {
  WRITES_AND_READS_IN_A_PIPELINE(Pipelines::writesAndReads),
  READS_IN_A_PIPELINE(Pipelines::reads),
  SMALL_COMMANDS_IN_PIPELINES(Pipelines::smallCommands),
  READS_OF_A_COLLECTION_BETWEEN_WRITES(Pipelines::collections),
  LARGE_TRANSACTION(Pipelines::transaction),
  TRANSACTION_WITH_COMMANDS_OF_THE_SERVER(Pipelines::mixedTransaction),
  SCRIPTS_IN_A_PIPELINE(Pipelines::scripts),
  PIPELINE_AND_HALF_CLOSE(Pipelines::halfClose),
  FAN_OUT(Crowds::fanOut),
  STORM_OF_LOGINS(Crowds::logins),
  SLOW_READERS(Crowds::slowReaders),
  LARGE_ANSWERS(Crowds::largeAnswers),
  LARGE_REQUESTS(Crowds::largeRequests),
  STALLED_NEIGHBOURS(Crowds::stalledNeighbours),
  LARGE_JOBS(Queues::largeJobs),
  FEWER_JOBS_THAN_WORKERS(Queues::fewerJobsThanWorkers),
  CONSUMER_THAT_HAS_GONE(Queues::goneConsumer),
  WORKER_THAT_HAS_VANISHED(Queues::vanishedWorker),
  WATCHED_KEYS(Notifications::watchedKeys),
  KEYSPACE_EVENTS(Notifications::keyspaceEvents),
  REDIRECTED_INVALIDATIONS(Notifications::redirectedInvalidations),
  OWN_WRITES_OF_A_CACHE(Notifications::ownWrites),
  MISTAKES_OF_A_CLIENT(Operators::mistakes),
  USERS_AND_RIGHTS(Operators::users),
  QUESTIONS_OF_AN_OPERATOR(Operators::questions),
  PLANS_OF_AN_OPERATOR(Operators::plans),
  FEEDS_OF_AN_OPERATOR(Operators::feeds),
  DISCOVERY(Operators::discovery);

  @SuppressWarnings("ImmutableEnumChecker") // static methods
  private final Consumer<Program> steps;

  Habit(Consumer<Program> steps) {
    this.steps = steps;
  }

  /** Its bit in {@link synod.tools.sim.script.Knob#CHOSEN_HABITS}. */
  @SuppressWarnings("EnumOrdinal") // no stored script has this knob
  public long bit() {
    return 1L << ordinal();
  }

  void run(Program program) {
    steps.accept(program);
  }

  /** Whether a fault could change its replies, for example by a job that comes late or twice. */
  boolean needsCalm() {
    return switch (this) {
      case LARGE_JOBS, FEWER_JOBS_THAN_WORKERS, CONSUMER_THAT_HAS_GONE, WORKER_THAT_HAS_VANISHED ->
          true;
      case WATCHED_KEYS, REDIRECTED_INVALIDATIONS, OWN_WRITES_OF_A_CACHE -> true;
      default -> false;
    };
  }
}

package synod.tools.sim.applications;

import java.util.Optional;
import synod.client.Candidate;
import synod.client.Election;
import synod.client.HeldLock;

/** Runs a task while its process leads, and observes the election (L6 and L10). */
final class ElectionUser {
  private static final String NAME = StoreHistory.LOCKS + "election";

  private final Application app;
  private final Candidate candidate;
  private Optional<String> observed = Optional.empty();
  private boolean hasObserved;
  private boolean hasResigned;
  private boolean isRunning;

  ElectionUser(Application app) {
    this.app = app;
    Election election = app.client.election(NAME, app.timeToLive);
    app.start(() -> election.observe(this::observe));
    this.candidate = election.whileLeading(app.machine.toString(), this::lead);
    var truth =
        new Application.Goal(
            "L10: an observer names the wrong leader",
            () -> !hasObserved || observed.equals(app.store.leader(NAME)));
    app.afterFaults.add(truth);
    app.afterWork.add(truth);
    app.afterFaults.add(
        new Application.Goal(
            "L6: a candidate never leads", () -> hasResigned || candidate.isLeader()));
    app.checkUntil(() -> {
      if (!app.isWorking() && !app.isClosed()) {
        resign();
      }
      return hasResigned;
    });
  }

  /** For good. */
  void resign() {
    hasResigned = true;
    app.start(candidate::close);
  }

  private void observe(Optional<String> leader) {
    hasObserved = true;
    observed = leader;
    app.misbehave();
  }

  private void lead(HeldLock leadership) {
    app.check(!isRunning, "L1", () -> "two runs of one task overlap");
    isRunning = true;
    Holding holding = new Holding(app, NAME, leadership);
    try {
      app.machine.block(100 + app.upTo(app.timeToLive.toMillis()));
    } catch (InterruptedException stopped) {
      if (!hasResigned && !app.isClosed()) {
        holding.lost();
      }
    }
    holding.end();
    try {
      app.misbehave();
    } finally {
      isRunning = false;
    }
  }
}

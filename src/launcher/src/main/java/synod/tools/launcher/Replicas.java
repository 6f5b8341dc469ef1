package synod.tools.launcher;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import synod.base.StoreException;
import synod.config.Listen;
import synod.config.Settings;
import synod.config.Settings.Member;
import synod.paxos.ReplicaId;
import synod.replica.platform.EarlierCluster;
import synod.storage.DirectoryContent;
import synod.system.ProcessTable;
import synod.system.Signals;
import synod.tools.console.shell.Await;
import synod.tools.offline.Ports;

/** Starts, stops and signals the configured replicas on this machine. */
final class Replicas {
  private static final int POLL_MS = 50;
  private static final int LAST_WORDS = 12;

  private final Installation installation;
  private final Settings settings;
  private final StartedProcesses processes;
  private final Duration startLimit;

  Replicas(Installation installation, Settings settings, Duration startLimit) {
    this.installation = installation;
    this.settings = settings;
    this.processes = new StartedProcesses(installation.run());
    this.startLimit = startLimit;
  }

  /** A process of this start, and where its log began: what stands above is of an earlier life. */
  private record Started(ProcessHandle process, long log) {}

  List<String> ids() {
    return settings.replicas().stream().map(member -> member.id().toString()).toList();
  }

  Member member(String id) throws Refused {
    return settings.replicas().stream()
        .filter(member -> member.id().toString().equals(id))
        .findFirst()
        .orElseThrow(() ->
            new Refused(
                Refused.WRONG_USE,
                (id.isEmpty()
                        ? "which replica?"
                        : "no replica '"
                            + id
                            + "' is configured in "
                            + installation.configuration()
                            + ";")
                    + " one of: "
                    + String.join(" ", ids())));
  }

  /** Starts replicas that do not run. Those that are paused go on. */
  void start(List<String> wanted, boolean wait) throws Refused, IOException {
    Map<String, Started> started = new LinkedHashMap<>();
    long began = System.nanoTime();
    List<String> fresh = new ArrayList<>();
    FileChannel lock = installation.lock();
    try (lock) {
      new Clean(installation.run()).closeToOthers();
      for (String id : wanted) {
        Optional<ProcessHandle> running = processes.find(id);
        if (running.isPresent()) {
          tellRunning(id, running.get());
          started.put(id, new Started(running.get(), 0));
        } else {
          Member member = member(id);
          needPorts(member);
          member
              .listen()
              .loopbackWarning(member.id())
              .ifPresent(warning -> System.err.println("warning: " + warning));
          fresh.add(id);
        }
      }
      if (fresh.containsAll(ids())) {
        requireNoEarlierCluster();
      }
      for (String id : fresh) {
        started.put(id, launch(id));
      }
    }
    if (wait) {
      tellStarting(fresh);
      await(started, began);
    } else if (!fresh.isEmpty()) {
      System.out.println("replica " + String.join(" ", fresh) + " starts");
    }
  }

  /** Replicas that all lack their data would wait for each other. */
  private void requireNoEarlierCluster() throws IOException {
    if (settings.store().bootstraps()) {
      new Clean(installation.run()).forgetDeleted(settings.cluster());
    }
    List<ReplicaId> all = settings.members().replicas();
    if (all.stream().map(settings::dataOf).noneMatch(DirectoryContent::mayHaveWrites)) {
      for (ReplicaId id : all) {
        Optional<String> refusal = new EarlierCluster(settings).refusal(id);
        if (refusal.isPresent()) {
          throw new StoreException(refusal.get() + ". For a trial, 'clean' does that too");
        }
      }
    }
  }

  /** Several replicas take ten seconds or more. */
  private void tellStarting(List<String> ids) throws Refused {
    if (ids.size() > 1) {
      List<String> ports = new ArrayList<>();
      for (String id : ids) {
        ports.add(Integer.toString(member(id).listen().clientPort()));
      }
      System.out.println(
          "starting "
              + ids.size()
              + " replicas, with the client ports "
              + String.join(" ", ports)
              + " ...");
    }
  }

  private static void tellRunning(String id, ProcessHandle process) throws IOException {
    if (ProcessTable.isPaused(process)) {
      Signals.resume(process);
      System.out.println("replica " + id + " goes on");
    } else {
      System.out.println("replica " + id + " runs already");
    }
  }

  private void needPorts(Member member) throws Refused, IOException {
    Listen at = member.listen();
    List<Integer> ports = new ArrayList<>(List.of(at.clientPort(), at.linkPort(), at.arteryPort()));
    settings.discovery().sentinelPort(member).ifPresent(ports::add);
    for (int port : ports) {
      boolean isForReplicas = port == at.linkPort() || port == at.arteryPort();
      if (Ports.isTaken(isForReplicas ? at.host() : at.clientHost(), port)) {
        DataInUse.refuse(installation.run(), member.id().toString());
        throw new Refused(
            Refused.FAILED,
            String.format(
                Locale.ROOT,
                "replica %s cannot start: port %s is taken by another process; end that, or change"
                    + " the ports in %s",
                member.id(),
                port,
                installation.configuration()));
      }
    }
  }

  HeapOptions.Share share(String id) throws Refused {
    return HeapOptions.Share.of(settings, member(id));
  }

  private Started launch(String id) throws Refused, IOException {
    Jvm.heap(installation).requireMemory();
    List<String> properties = new ArrayList<>(List.of("-Dsynod.stdout=OFF"));
    properties.addAll(processes.marks(id));
    List<String> line = new ArrayList<>(List.of(Jvm.program()));
    line.addAll(Jvm.replicaLine(installation, share(id), id, properties));
    Path log = installation.log(id);
    long length = Files.exists(log) ? Files.size(log) : 0;
    Process process = Jvm.detach(installation, line, installation.output(id));
    processes.record(id, process);
    return new Started(process.toHandle(), length);
  }

  /** Waits until the store serves, then until each of the replicas answers. */
  private void await(Map<String, Started> started, long began) throws Refused, IOException {
    Map<String, Started> open = new LinkedHashMap<>(started);
    List<String> nonVoters = new ArrayList<>();
    String served = "";
    boolean allServe = true;
    boolean hasDiverged = false;
    Await await = new Await(startLimit, POLL_MS);
    do {
      if (!Logs.starts(installation.run().resolve("logs")).isEmpty()) {
        await.renew();
      }
      for (Map.Entry<String, Started> entry : List.copyOf(open.entrySet())) {
        String id = entry.getKey();
        Listen at = member(id).listen();
        Serving.Answer answer = Serving.ask(at.localClientHost(), at.clientPort());
        if (answer == Serving.Answer.SERVES) {
          served = served.isEmpty() ? Serving.since(began) : served;
          open.remove(id);
        } else if (answer == Serving.Answer.LEARNS) {
          System.out.println(
              "replica "
                  + id
                  + " runs, and only learns: 'member add' in the console adds it,"
                  + " or 'member replace' if it is a member with a new disk");
          open.remove(id);
          nonVoters.add(id);
        } else if (answer == Serving.Answer.DIVERGED) {
          System.err.printf(
              Locale.ROOT,
              "%s: the state of replica %s is wrong: type 'repair %2$s' in the console%n",
              installation.name(),
              id);
          hasDiverged = true;
          allServe = false;
          open.remove(id);
        } else if (!entry.getValue().process().isAlive()) {
          tellLastWords(id, entry.getValue().log());
          allServe = false;
          open.remove(id);
        }
      }
    } while (!open.isEmpty() && await.pause());
    if (nonVoters.size() == started.size()) {
      return;
    }
    for (Map.Entry<String, Started> entry : open.entrySet()) {
      tellSlow(entry.getKey(), entry.getValue().log());
    }
    if (served.isEmpty() && (hasDiverged || open.isEmpty())) {
      throw new Refused(Refused.FAILED, "'" + installation.name() + " status' tells more");
    }
    if (served.isEmpty()) {
      throw new Refused(
          Refused.FAILED,
          "the store does not serve: a majority of the replicas must run and reach each other; '"
              + installation.name()
              + " exec \"explain leader\"' tells more");
    }
    if (!allServe || !open.isEmpty()) {
      throw new Refused(
          Refused.FAILED, "the store serves since " + served + ", but not every replica does");
    }
    System.out.println(
        started.size() == 1
            ? "replica " + started.keySet().iterator().next() + " serves after " + served
            : "the store serves after "
                + served
                + ", all "
                + started.size()
                + " replicas after "
                + Serving.since(began));
  }

  private void tellSlow(String id, long log) throws Refused, IOException {
    System.err.printf(
        Locale.ROOT,
        "%s: replica %s does not serve after %s s; its log ends with:%n",
        installation.name(),
        id,
        startLimit.toSeconds());
    Logs.tailWithRefusals(installation.log(id), log, LAST_WORDS).forEach(System.err::println);
    Listen at = member(id).listen();
    Serving.refusal(at.localClientHost(), at.clientPort())
        .ifPresent(why -> System.err.println("replica " + id + " answers: " + why));
  }

  private void tellLastWords(String id, long log) throws IOException {
    Path output = installation.output(id);
    List<String> arguments = Logs.tail(output, 0, LAST_WORDS);
    System.err.printf(
        Locale.ROOT,
        "%s: replica %s has ended. The end of its log (%s):%n",
        installation.name(),
        id,
        output);
    (arguments.isEmpty() ? Logs.tail(installation.log(id), log, LAST_WORDS) : arguments)
        .forEach(System.err::println);
  }

  void stop(String id) throws Refused, IOException {
    member(id);
    FileChannel lock = installation.lock();
    try (lock) {
      Optional<ProcessHandle> process = find(id);
      if (process.isEmpty()) {
        refuseStranger(member(id));
        System.out.println("replica " + id + " was not running");
      } else {
        end(processes, List.of(process.get()));
      }
      processes.endIdleTraining();
      Files.deleteIfExists(processes.pidFile(id));
    }
  }

  /** The replica may run in the foreground with {@code SYNOD_DATA}, or from another directory. */
  void refuseStranger(Member member) throws Refused, IOException {
    Listen at = member.listen();
    if (Ports.isTaken(at.host(), at.linkPort())
        && Ports.isTaken(at.clientHost(), at.clientPort())) {
      DataInUse.refuse(installation.run(), member.id().toString());
      throw new Refused(
          Refused.FAILED,
          String.format(
              Locale.ROOT,
              "the ports of replica %s belong to a process that 'start' has not started in %s."
                  + " Send it SIGTERM, or set the SYNOD_RUN with which it was started",
              member.id(),
              installation.run()));
    }
  }

  /** Needs no settings, so that an invalid configuration keeps nobody from stopping. */
  static void stopAll(Installation installation) throws Refused, IOException {
    StartedProcesses processes = new StartedProcesses(installation.run());
    FileChannel lock = installation.lock();
    try (lock) {
      List<ProcessHandle> running = processes.all();
      if (running.isEmpty()) {
        DataInUse.refuseAny(installation.run());
      }
      end(processes, running);
      processes.endIdleTraining();
      new Clean(installation.run()).deletePids();
    }
  }

  private static void end(StartedProcesses processes, List<ProcessHandle> running)
      throws IOException {
    if (running.isEmpty()) {
      System.out.println("nothing runs");
    } else {
      processes.end(running);
      System.out.println(
          "stopped: " + running.size() + (running.size() == 1 ? " process" : " processes"));
    }
  }

  void kill(String id) throws Refused, IOException {
    member(id);
    FileChannel lock = installation.lock();
    try (lock) {
      ProcessHandle process = running(id);
      StartedProcesses.kill(List.of(process));
      Files.deleteIfExists(processes.pidFile(id));
      System.out.printf(
          Locale.ROOT,
          "replica %s (pid %s) is killed; '%s start %s' starts it again%n",
          id,
          process.pid(),
          installation.name(),
          id);
    }
  }

  void pause(String id) throws Refused, IOException {
    member(id);
    Signals.pause(running(id));
    System.out.printf(
        Locale.ROOT,
        "replica %s is paused; '%s resume %s' lets it go on%n",
        id,
        installation.name(),
        id);
  }

  void resume(String id) throws Refused, IOException {
    member(id);
    Signals.resume(running(id));
    System.out.println("replica " + id + " goes on");
  }

  /** Refuses what can only be done if all replicas run on this machine. */
  void needAll() throws Refused, IOException {
    for (String id : ids()) {
      if (find(id).isEmpty()) {
        throw new Refused(
            Refused.FAILED,
            "replica "
                + id
                + " does not run here, so nothing was restarted. On several machines, restart one"
                + " replica after the other, each when the one before answers OK to 'SYNOD READY"
                + " VOTER'");
      }
    }
  }

  /** Empty if the replica does not run at all. */
  private Optional<ProcessHandle> find(String id) throws Refused, IOException {
    Optional<ProcessHandle> process = processes.find(id);
    if (process.isEmpty()) {
      DataInUse.refuse(installation.run(), id);
    }
    return process;
  }

  private ProcessHandle running(String id) throws Refused, IOException {
    return find(id)
        .orElseThrow(() ->
            new Refused(
                Refused.FAILED,
                "replica "
                    + id
                    + " does not run: '"
                    + installation.name()
                    + " start "
                    + id
                    + "' starts it"));
  }
}

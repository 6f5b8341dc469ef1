package synod.tools.sim.script;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import synod.base.UserText;
import synod.system.TextLines;

/**
 * A run as text: the world, the actions, and how long the first phase lasts.
 *
 * <pre>
 * world seed=7 replicas=3 phase1=2 phase2=2 loss=20
 * at 1200 kill leader
 * at 1900 start 1
 * run 3000
 * </pre>
 */
public record Script(WorldSettings settings, List<Action> actions, long ms) {
  public Script {
    actions = actions.stream().sorted().toList();
  }

  /**
   * A fault, or a request of an operator or of a client. {@code N} is the number of a replica, or
   * {@code leader}: the replica that leads at that moment.
   *
   * <pre>
   * kill N | start N                            a process; unsynced writes may be lost
   * start N with P1 P2 N...                     with other quorums and members than the rest have
   * crash ROLE N                                one role alone
   * restart-followers ROLE|process              at each replica that does not lead
   * trap ROLE N MESSAGE before|midway|after     the role crashes at the next such message
   * pause N MS                                  the process stands still for a while
   * jump N MS                                   its monotonic clock jumps ahead
   * drift N PER-THOUSAND                        its clocks run so much too fast from now on
   * wall-clock N MS                             its wall clock is ahead by so much
   * step-clocks MS N...                         a majority of the wall clocks steps by so much
   * cut A&gt;B ... | isolate N | heal              links
   * disk N cut-at-write|cut-before-sync|cut-after-sync|fail-write|fail-sync|full
   * commit N                                    the process dies after its next commit
   * rot N                                       its snapshot is read with a flipped bit
   * hang N | slow N MS | mend N                 a disk that never answers, is slow, or works again
   * wipe N | damage N SLOTS                     the disk of a dead replica, if enough others are whole
   * slow-snapshots N MS                         makes it take long to write snapshots for others
   * back-up N | put-back N                      copies the disk of a dead replica; restores the copy
   * members N P1 P2 N...                        an operator at N wants these quorums and voters
   * members N P1 P2 N:host|artery|link|client   mistypes that part of an address; N:real mends it
   * replace N | upgrade N                       the same members, with new disks or the newest level
   * leases on|off                               an operator tries until the log has this choice
   * readmit N | elect N | take-over N           requests of an operator
   * put N KEY VALUE                             a request of a client
   * lead N ROUND                                its proposer shall lead, with a round above this one
   * forget-changes N                            its history for watches becomes empty
   * max-memory BYTES                            an operator sets this limit at each replica
   * app A pause|sleep|wall-clock MS             the machine of the application with the number A
   * app A isolate|cut|hold-replies|reset|heal   its connections; cut: only to its present replica
   * app A busy COUNT                            its next renewals get BUSY
   * app A resign|close|kill                     a new process follows close and kill
   * watch | look-away                           a diagram shows what lies between these two
   * </pre>
   *
   * @param ms the virtual time at which it happens
   */
  public record Action(long ms, List<String> words) implements Comparable<Action> {
    public Action {
      words = List.copyOf(words);
    }

    public static Action at(long ms, Object... words) {
      return new Action(ms, Arrays.stream(words).map(String::valueOf).toList());
    }

    @Override
    public int compareTo(Action that) {
      return Long.compare(ms, that.ms);
    }

    @Override
    public String toString() {
      return "at " + ms + " " + String.join(" ", words);
    }
  }

  public Script with(WorldSettings other) {
    return new Script(other, actions, ms);
  }

  public Script with(List<Action> others) {
    return new Script(settings, others, ms);
  }

  /** The same script with a first phase that ends at this time. */
  public Script until(long end) {
    return new Script(
        settings, actions.stream().filter(action -> action.ms() <= end).toList(), end);
  }

  /** Whether a {@code watch} says what a diagram shows; else it shows the whole first phase. */
  public boolean hasWatch() {
    return actions.stream().anyMatch(action -> action.words().contains("watch"));
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>(List.of(settings.toString()));
    actions.forEach(action -> lines.add(action.toString()));
    lines.add("run " + ms);
    return lines;
  }

  /**
   * Reads a file up to the line {@code ----}. Empty lines and lines that begin with {@code #} are
   * left out.
   *
   * @throws IllegalArgumentException if the file cannot be read, or is no script
   */
  public static Script read(Path file) {
    try {
      return parse(
          TextLines.of(file).stream()
              .map(String::strip)
              .takeWhile(line -> !line.equals("----"))
              .filter(line -> !line.isBlank() && !line.startsWith("#"))
              .toList());
    } catch (NoSuchFileException e) {
      throw new IllegalArgumentException("there is no file " + file, e);
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /**
   * Reads what {@link #lines} writes.
   *
   * @throws IllegalArgumentException with the wrong line and the reason
   */
  public static Script parse(List<String> lines) {
    Optional<WorldSettings> settings = Optional.empty();
    List<Action> actions = new ArrayList<>();
    long ms = 0;
    for (String line : lines) {
      List<String> words = List.of(line.trim().split("\\s+"));
      List<String> rest = words.subList(1, words.size());
      try {
        switch (words.get(0)) {
          case "world" -> settings = Optional.of(WorldSettings.parse(rest));
          case "at" ->
              actions.add(new Action(Long.parseLong(rest.get(0)), rest.subList(1, rest.size())));
          case "run" -> ms = Long.parseLong(rest.get(0));
          default -> throw new IllegalArgumentException("a line begins with world, at or run");
        }
      } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
        throw new IllegalArgumentException(UserText.inLine("'" + line + "': " + e.getMessage()), e);
      }
    }
    return new Script(
        settings.orElseThrow(() -> new IllegalArgumentException("no line begins with world")),
        actions,
        ms);
  }
}

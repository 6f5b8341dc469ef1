package synod.tools.launcher;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import synod.config.Settings;
import synod.config.Settings.Member;
import synod.storage.DataDirectory;
import synod.storage.Identity;
import synod.storage.snapshots.Heap;
import synod.storage.snapshots.SnapshotFile;
import synod.tls.CertificateFileException;
import synod.tls.PemFiles;
import synod.transport.Tls;

/**
 * Makes the checks of a start while the replicas may still run, also with another version. It opens
 * no port, takes no lock, and writes no file.
 *
 * @param settings as {@link Installation#settingsToStart} has accepted them
 */
record Preflight(Installation installation, Settings settings) {
  /** Options that could take a port or a file from the running replica. */
  private static final Pattern WITH_EFFECTS =
      Pattern.compile(
          "(@|-D|-agent|-javaagent|-Xrun|-Xlog|-XX:StartFlightRecording|-XX:\\w+=.*[/\\\\.]).*");

  /** The replicas that have a data directory on this machine, or else all. */
  List<Member> ofThisMachine() {
    List<Member> found = settings.replicas().stream().filter(this::hasDirectory).toList();
    return found.isEmpty() ? settings.replicas() : found;
  }

  /** With {@code SYNOD_DATA}, all replicas have the same path. */
  private boolean hasDirectory(Member member) {
    return Identity.read(settings.dataOf(member.id()))
        .filter(identity -> identity.owner().replica().equals(member.id()))
        .isPresent();
  }

  /**
   * Checks these replicas.
   *
   * @throws synod.base.StoreException if a data directory fits neither the settings nor the heap
   */
  void require(List<Member> members) throws Refused, IOException {
    Jvm.heap(installation).requireMemory();
    requireJavaOptions(share(members.getFirst()));
    for (Member member : members) {
      requireCertificates(member);
      requireData(member);
    }
  }

  private HeapOptions.Share share(Member member) {
    boolean isInBackground =
        new StartedProcesses(installation.run()).find(member.id().toString()).isPresent();
    return isInBackground ? HeapOptions.Share.of(settings, member) : HeapOptions.Share.ALONE;
  }

  /** A newer Java may have dropped an option. Only the JVM knows. */
  private void requireJavaOptions(HeapOptions.Share share) throws Refused, IOException {
    List<String> given =
        Jvm.userOptions(installation).stream()
            .filter(WITH_EFFECTS.asMatchPredicate().negate())
            .toList();
    if (given.isEmpty()) {
      return;
    }
    List<String> line = new ArrayList<>(List.of(Jvm.program()));
    line.addAll(Jvm.replica(installation, share));
    line.addAll(given);
    line.addAll(List.of("-XX:-AlwaysPreTouch", "-version"));
    Process java = new ProcessBuilder(line).redirectErrorStream(true).start();
    String output = new String(java.getInputStream().readAllBytes(), Charset.defaultCharset());
    if (java.onExit().join().exitValue() != 0) {
      throw new Refused(
          Refused.WRONG_USE,
          "Java refuses SYNOD_JAVA_OPTS: " + String.join(" ", output.lines().toList()));
    }
  }

  private void requireCertificates(Member member) throws Refused {
    Optional<Path> directory = settings.security().certificates();
    if (directory.isEmpty()) {
      return;
    }
    try {
      PemFiles files = PemFiles.ofReplica(directory.get(), member.id().number());
      Tls.checkForReplicas(files, member.host(), settings.replicas().size() > 1);
    } catch (CertificateFileException e) {
      throw new Refused(Refused.WRONG_USE, e.getMessage());
    }
  }

  private void requireData(Member member) {
    Path data = settings.dataOf(member.id());
    DataDirectory.requireOwner(
        data, new DataDirectory.Owner(settings.cluster(), member.id(), settings.members()));
    long heap = Jvm.heap(installation).bytes(share(member));
    SnapshotFile.newestIn(SnapshotFile.directory(data))
        .ifPresent(snapshot -> Heap.requireRoomForSnapshot(snapshot.name().bytes(), heap));
  }
}

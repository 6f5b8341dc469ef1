package synod.diagnostics;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import synod.paxos.Figures;
import synod.paxos.ReplicaId;

/**
 * The resource that limits a replica (rule 47). If there are several, it is the first in the order
 * of {@link Kind}.
 *
 * @param peers the far ends of the slow links; empty for the other kinds
 * @param text such as "its disk takes 200 ms for a sync"
 */
public record Bottleneck(Bottleneck.Kind kind, List<ReplicaId> peers, String text) {
  /** A sync or a stall is slow from this time on. A rotating disk needs about 10 ms. */
  private static final long SLOW_MS = 50;

  private static final int BUSY_PERCENT = 90;

  /** Each kind can cause the later ones: a link to a busy process fills up, for example. */
  public enum Kind {
    CLIENTS,
    DISK,
    PROCESSOR,
    LINK;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** {@code isOverloaded}: whether the server is under lasting overload (rule 46). */
  public static Optional<Bottleneck> of(Figures figures, boolean isOverloaded) {
    if (isOverloaded) {
      return local(Kind.CLIENTS, "it has too many clients, which time out before they are served");
    }
    return figures.isSettled() ? ofMachine(figures).or(() -> ofLinks(figures)) : Optional.empty();
  }

  /** A stall also prolongs the sync that it interrupts, so it is the cause if they are alike. */
  private static Optional<Bottleneck> ofMachine(Figures figures) {
    long syncMs = figures.syncMicros() / 1_000;
    long stallMs = figures.loop().stallMicros() / 1_000;
    int busy = figures.loop().busyPercent();
    if (Math.max(syncMs, stallMs) >= SLOW_MS) {
      return syncMs > stallMs
          ? local(Kind.DISK, ReasonText.slowDisk(syncMs))
          : local(Kind.PROCESSOR, ReasonText.stalls(stallMs));
    }
    return busy >= BUSY_PERCENT
        ? local(Kind.PROCESSOR, "its event loop uses " + busy + " % of a processor")
        : Optional.empty();
  }

  private static Optional<Bottleneck> local(Kind kind, String text) {
    return Optional.of(new Bottleneck(kind, List.of(), text));
  }

  /** A link may be full because of its loss, so the loss is named first. */
  private static Optional<Bottleneck> ofLinks(Figures figures) {
    List<Figures.Peer> slow =
        figures.peers().stream().filter(link -> link.isFull() || link.loss().isHigh()).toList();
    if (slow.isEmpty()) {
      return Optional.empty();
    }
    List<Figures.Peer> lossy = slow.stream().filter(link -> link.loss().isHigh()).toList();
    List<Figures.Peer> full = slow.stream().filter(Figures.Peer::isFull).toList();
    String text =
        Stream.of(describeLossy(lossy), describeFull(full))
            .flatMap(Optional::stream)
            .collect(Collectors.joining(", and "));
    return Optional.of(new Bottleneck(Kind.LINK, ids(slow), text));
  }

  private static Optional<String> describeLossy(List<Figures.Peer> links) {
    long percent = (max(links, link -> link.loss().perMille()) + 5) / 10;
    return describe(
        links, "loses " + percent + " % of its packets", "lose up to " + percent + " % of packets");
  }

  private static Optional<String> describeFull(List<Figures.Peer> links) {
    String amounts =
        String.format(
            Locale.ROOT,
            "%.1f Mbit/s, %d KiB queued",
            links.stream().mapToLong(Figures.Peer::bytesPerSecond).sum() * 8 / 1e6,
            links.stream().mapToLong(Figures.Peer::queuedBytes).sum() >> 10);
    long roundTrip = max(links, Figures.Peer::roundTripMs);
    return describe(
        links,
        "is full (" + amounts + ", round trip " + roundTrip + " ms)",
        "are full (together " + amounts + ", round trips up to " + roundTrip + " ms)");
  }

  private static Optional<String> describe(List<Figures.Peer> links, String one, String several) {
    String peers = ReplicaId.join(" ", ids(links));
    return switch (links.size()) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of("its link to replica " + peers + " " + one);
      default -> Optional.of("its links to replicas " + peers + " " + several);
    };
  }

  private static long max(List<Figures.Peer> links, ToLongFunction<Figures.Peer> figure) {
    return links.stream().mapToLong(figure).max().orElse(0);
  }

  private static List<ReplicaId> ids(List<Figures.Peer> links) {
    return links.stream().map(Figures.Peer::id).toList();
  }
}

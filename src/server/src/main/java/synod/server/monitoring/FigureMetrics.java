package synod.server.monitoring;

import static synod.server.monitoring.Metrics.gauge;
import static synod.server.monitoring.MetricsText.Type.GAUGE;

import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import synod.diagnostics.Bottleneck;
import synod.paxos.Figures;
import synod.server.monitoring.Metrics.Metric;
import synod.server.monitoring.Metrics.Reading;

/** The metrics for the {@link Bottleneck} and the {@link Figures} of a replica. */
final class FigureMetrics {
  private static final double MILLI = 1_000;
  private static final double MICRO = 1_000_000;

  private FigureMetrics() {}

  static List<Metric> all() {
    return List.of(
        new Metric(
            "synod_bottleneck",
            GAUGE,
            "1 for the kind of resource that limits this replica, else 0. The kinds are clients,"
                + " disk, processor and link",
            FigureMetrics::bottleneck),
        gauge(
            "synod_disk_sync_seconds",
            "Median duration of the recent log syncs",
            now -> now.figures().syncMicros() / MICRO),
        gauge(
            "synod_loop_delay_seconds",
            "The longest time in a second by which a timer of the event loop was late",
            now -> now.figures().loop().delayMicros() / MICRO),
        gauge(
            "synod_loop_stall_seconds",
            "The part of that delay in which the process got no processor",
            now -> now.figures().loop().stallMicros() / MICRO),
        gauge(
            "synod_loop_busy_ratio",
            "Processor time of the event loop, as a share of one core",
            now -> now.figures().loop().busyPercent() / 100.0),
        ofLinks(
            "synod_link_round_trip_seconds",
            "Round trip of a ping to the peer, with the queues at both ends",
            link -> link.roundTripMs() / MILLI),
        ofLinks(
            "synod_link_bytes_per_second",
            "Rate of the payloads that the peer receives from this replica",
            Figures.Peer::bytesPerSecond),
        ofLinks(
            "synod_link_queued_bytes",
            "Payloads that wait until the link to the peer can take them",
            Figures.Peer::queuedBytes),
        ofLinks(
            "synod_link_full",
            "1 if payloads wait for the link to the peer at least half of the time, else 0",
            link -> link.isFull() ? 1 : 0),
        ofLinks(
            "synod_link_loss_ratio",
            "Share of the packets to the peer that are lost. Only Linux reports it",
            link -> link.loss().perMille() / MILLI));
  }

  private static void bottleneck(Reading now, MetricsText to) {
    Optional<Bottleneck.Kind> present = now.replica().bottleneck().map(Bottleneck::kind);
    for (Bottleneck.Kind kind : Bottleneck.Kind.values()) {
      to.sample(present.equals(Optional.of(kind)) ? 1 : 0, "kind", kind.toString());
    }
  }

  private static Metric ofLinks(String name, String help, ToDoubleFunction<Figures.Peer> value) {
    return new Metric(
        name,
        GAUGE,
        help,
        (now, to) ->
            now.figures()
                .peers()
                .forEach(
                    link -> to.sample(value.applyAsDouble(link), "peer", link.id().toString())));
  }
}

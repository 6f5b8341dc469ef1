package synod.server.admin;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import synod.diagnostics.Bottleneck;
import synod.paxos.Figures;
import synod.paxos.ReplicaId;
import synod.replica.api.Diagnostics;

/**
 * The {@link Bottleneck} and the {@link Figures} of a replica, as fields of {@code SYNOD STATUS}
 * and {@code INFO}.
 *
 * <pre>
 *   bottleneck         link                 or clients, disk, processor; empty if there is none
 *   bottleneck_peers   3                    the far ends of the slow links
 *   bottleneck_text    its link to replica 3 is full (…)
 *   sync_us            310
 *   sync_delay_ms      0                    the part of it that SYNOD SLOW has added
 *   loop_delay_us      900
 *   loop_stall_us      0
 *   loop_busy_percent  12
 *   slots_per_second   240
 *   link.3             round_trip_ms=61 bytes_per_second=2400000 queued_bytes=880000 full=yes
 *                      loss_per_mille=0     one field for each peer that answers
 * </pre>
 */
public final class FigureFields {
  private FigureFields() {}

  public static Map<String, String> of(Diagnostics replica) {
    Optional<Bottleneck> bottleneck = replica.bottleneck();
    Figures figures = replica.figures();
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("bottleneck", bottleneck.map(one -> one.kind().toString()).orElse(""));
    fields.put(
        "bottleneck_peers", bottleneck.map(one -> ReplicaId.join(" ", one.peers())).orElse(""));
    fields.put("bottleneck_text", bottleneck.map(Bottleneck::text).orElse(""));
    fields.put("sync_us", Long.toString(figures.syncMicros()));
    fields.put("sync_delay_ms", Long.toString(replica.syncDelay().toMillis()));
    fields.put("loop_delay_us", Long.toString(figures.loop().delayMicros()));
    fields.put("loop_stall_us", Long.toString(figures.loop().stallMicros()));
    fields.put("loop_busy_percent", Integer.toString(figures.loop().busyPercent()));
    fields.put("slots_per_second", Long.toString(figures.slotsPerSecond()));
    figures.peers().forEach(link -> fields.put("link." + link.id(), line(link)));
    return fields;
  }

  private static String line(Figures.Peer link) {
    return String.format(
        Locale.ROOT,
        "round_trip_ms=%d bytes_per_second=%d queued_bytes=%d full=%s loss_per_mille=%d",
        link.roundTripMs(),
        link.bytesPerSecond(),
        link.queuedBytes(),
        link.isFull() ? "yes" : "no",
        link.loss().perMille());
  }
}

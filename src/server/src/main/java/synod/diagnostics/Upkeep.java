package synod.diagnostics;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The resources and copies of a replica that an operator has to look after.
 *
 * @param diskFree the bytes that the disk has left for this replica; empty until they are known
 * @param diskReserve with fewer bytes the replica refuses to store more
 * @param snapshotAt when its newest snapshot was written; empty if there is none
 * @param backupAt when this process has last written a backup; empty if it has not
 * @param certificateEnds when its certificate, or that of the authority behind it, expires; empty
 *     without TLS
 * @param progress one line for each long task, such as a snapshot that is being sent or loaded
 */
public record Upkeep(
    OptionalLong diskFree,
    long diskReserve,
    Optional<Instant> snapshotAt,
    Optional<Instant> backupAt,
    Optional<Instant> certificateEnds,
    List<String> progress) {}

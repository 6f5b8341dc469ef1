package synod.backup;

import java.time.Instant;

/** The state after a slot, and the {@linkplain ChosenSlot#time time} of that slot. */
public record RestorePoint(long slot, Instant time) {}

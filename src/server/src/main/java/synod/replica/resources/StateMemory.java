package synod.replica.resources;

import java.util.Locale;
import java.util.Optional;
import synod.gateway.Capacities;
import synod.store.KvStateMachine;

/**
 * The memory of the state and its limit, as the last applied slot has left them. It is for reports:
 * {@link synod.store.keys.AgreedLimit} refuses commands.
 */
public record StateMemory(KvStateMachine machine, Capacities capacities) {
  public long used() {
    return machine.memory();
  }

  public long limit() {
    return Math.min(capacities.own().maxMemory(), capacities.stored().get().agreed().maxMemory());
  }

  public boolean isFull() {
    return machine.fixedMemory() > limit();
  }

  /** Why commands that add data are refused, for a log message; empty if they are not. */
  public Optional<String> shortage() {
    return isFull()
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "its keys take %d MiB of memory, and %d are allowed (store.max-memory)",
                used() >> 20,
                limit() >> 20))
        : Optional.empty();
  }
}

package synod.tools.sim.world;

import java.util.Locale;
import java.util.function.Supplier;
import synod.paxos.ReplicaId;

/**
 * The locale of a replica's machine. Replica 2 runs as in Iran, where numbers have other digits.
 *
 * <p>The default locale is that of the whole JVM, where several runs may go on at a time. So all
 * steps that need one exclude each other, also those of classes from other loaders.
 */
final class MachineLocale {
  private static final ReplicaId ABROAD = new ReplicaId(2);
  private static final Object ONE_AT_A_TIME = Locale.class;

  private final Locale locale;

  private MachineLocale(Locale locale) {
    this.locale = locale;
  }

  static MachineLocale of(ReplicaId replica) {
    return new MachineLocale(replica.equals(ABROAD) ? Locale.forLanguageTag("fa-IR") : Locale.ROOT);
  }

  <T> T call(Supplier<T> step) {
    synchronized (ONE_AT_A_TIME) {
      Locale before = Locale.getDefault();
      Locale.setDefault(locale);
      try {
        return step.get();
      } finally {
        Locale.setDefault(before);
      }
    }
  }
}

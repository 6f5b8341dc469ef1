package synod.server.net;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * The limit of open files, and the number of clients that it allows. Each client takes one file.
 * Without a reserve idle clients could take the last one, and the log and the connections to other
 * replicas would fail.
 */
public final class OpenFiles {
  /**
   * The files of a replica without its clients: about 110 after a start, 40 connections between
   * five replicas, a few snapshots, one for each 16 MiB of the log, and some reserve connections.
   */
  static final int RESERVE = 450;

  /** If the limit is too low for the reserve, clients get limit / CLIENT_FRACTION files. */
  private static final int CLIENT_FRACTION = 8;

  /** The reserve connections that count in {@link #RESERVE}. */
  private static final int MIN_RESERVE_CONNECTIONS = 32;

  /**
   * Twice the connections that one pass of the event loop accepts. So a storm of clients does not
   * displace a health check before its first request is read.
   */
  private static final int MAX_RESERVE_CONNECTIONS = 256;

  private static final OptionalLong LIMIT = readLimit(Path.of("/proc/self/limits"));

  private OpenFiles() {}

  /** The soft limit of this process at its start. Empty where the system has none. */
  public static OptionalLong limit() {
    return LIMIT;
  }

  /** Tries /proc first, since loading the JVM's management classes slows down the start. */
  static OptionalLong readLimit(Path limits) {
    try {
      return limit(Files.readString(limits));
    } catch (IOException noProc) {
      long limit =
          ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
              ? unix.getMaxFileDescriptorCount()
              : 0;
      return limit > 0 ? OptionalLong.of(limit) : OptionalLong.empty();
    }
  }

  static OptionalLong limit(String limits) {
    return limits
        .lines()
        .filter(line -> line.matches("Max open files\\s+[0-9]+\\s.*"))
        .mapToLong(line -> Long.parseLong(line.split("\\s+", -1)[3]))
        .findFirst();
  }

  /** The connection limit for each port, if the ports share the open files equally. */
  public static int maxClients(int ports) {
    OptionalLong files = limit();
    return files.isEmpty()
        ? Integer.MAX_VALUE
        : Math.max(1, forClients(files.getAsLong(), Integer.MAX_VALUE) / ports);
  }

  /** How many connections the client port may have beside this many ordinary ones. */
  public static int reserveConnections(int ports, int ordinary) {
    return forReserve(limit().orElse(Integer.MAX_VALUE), maxClients(ports) - ordinary);
  }

  /** {@code unused}: the files that ordinary connections could still take. */
  static int forReserve(long limit, long unused) {
    long own = Math.min(MIN_RESERVE_CONNECTIONS, limit / CLIENT_FRACTION / 2);
    return Math.toIntExact(Math.min(MAX_RESERVE_CONNECTIONS, own + Math.max(0, unused)));
  }

  /** The number of clients, at most {@code wanted}, for a process with this limit. */
  public static int forClients(long limit, int wanted) {
    long available = Math.max(limit - RESERVE, limit / CLIENT_FRACTION);
    return Math.toIntExact(Math.min(wanted, Math.max(1, available)));
  }
}

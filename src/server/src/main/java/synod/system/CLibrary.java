package synod.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The C library of this process. Code for glibc can crash the JVM as it loads beside musl. */
public final class CLibrary {
  private CLibrary() {}

  /** False if that is unknown. */
  public static boolean isGlibc() {
    try {
      return OperatingSystem.IS_LINUX
          && isGlibc(Files.readString(Path.of("/proc/self/maps"), ISO_8859_1));
    } catch (IOException unknown) {
      return false;
    }
  }

  /** Alpine's layer for compatibility has the file names of glibc, but musl's loader. */
  static boolean isGlibc(String maps) {
    return (maps.contains("/libc.so.6") || maps.contains("/libc-2."))
        && !maps.contains("/ld-musl-");
  }
}

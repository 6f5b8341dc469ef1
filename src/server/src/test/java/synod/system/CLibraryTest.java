package synod.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CLibraryTest {
  @ParameterizedTest
  @CsvSource({
    "true,  /usr/lib/x86_64-linux-gnu/libc.so.6",
    "true,  /usr/lib64/libc-2.28.so",
    "false, /lib/ld-musl-aarch64.so.1",
    "false, /lib/libc.so.6 /lib/ld-musl-x86_64.so.1",
    "false, ''"
  })
  void theMappedFilesShowTheLibrary(boolean isGlibc, String maps) {
    assertEquals(isGlibc, CLibrary.isGlibc(maps));
  }
}

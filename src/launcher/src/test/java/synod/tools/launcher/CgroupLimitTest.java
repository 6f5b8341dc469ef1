package synod.tools.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CgroupLimitTest {
  private static final String OTHER_MOUNT = "22 1 254:0 / / rw shared:1 - ext4 /dev/vda rw\n";

  private final Path root;

  CgroupLimitTest(@TempDir Path root) {
    this.root = root;
  }

  @ParameterizedTest
  @CsvSource({"max, 1024, 1024", "1024, max, 1024", "4096, 2048, 2048", "2048, 4096, 2048"})
  void theLeastLimitOnThePathHolds(String ofSlice, String ofService, long least)
      throws IOException {
    mount("/ /sys/fs/cgroup rw shared:9 - cgroup2 cgroup2 rw,nsdelegate");
    write("proc/self/cgroup", "0::/store.slice/synod.service");
    write("sys/fs/cgroup/store.slice/memory.max", ofSlice);
    write("sys/fs/cgroup/store.slice/synod.service/memory.max", ofService);
    write("sys/fs/cgroup/store.slice/other.service/memory.max", "1");

    assertEquals(least, new CgroupLimit(root).bytes());
  }

  @ParameterizedTest
  @CsvSource({"/, /", "/docker/1f, /docker/1f", "/docker/1f, /"})
  void aContainerHasItsLimitAtTheTop(String mounted, String cgroup) throws IOException {
    mount(mounted + " /sys/fs/cgroup ro - cgroup2 cgroup rw");
    write("proc/self/cgroup", "0::" + cgroup);
    write("sys/fs/cgroup/memory.max", "1073741824");

    assertEquals(1L << 30, new CgroupLimit(root).bytes());
  }

  @Test
  void versionOneHasAHierarchyForTheMemory() throws IOException {
    mount("/ /sys/fs/cgroup/memory rw - cgroup cgroup rw,memory");
    write("proc/self/cgroup", "5:cpu,cpuacct:/other\n4:memory:/pods/one\n0::/");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
    write("sys/fs/cgroup/memory/pods/memory.limit_in_bytes", "536870912");
    write("sys/fs/cgroup/memory/pods/one/memory.limit_in_bytes", "9223372036854771712");

    assertEquals(512L << 20, new CgroupLimit(root).bytes());
  }

  @Test
  void anotherSystemHasNoLimit() {
    assertEquals(Long.MAX_VALUE, new CgroupLimit(root).bytes());
  }

  private void mount(String fields) throws IOException {
    write("proc/self/mountinfo", OTHER_MOUNT + "35 22 0:30 " + fields);
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text + "\n");
  }
}

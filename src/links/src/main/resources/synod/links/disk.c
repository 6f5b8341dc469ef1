// For LD_PRELOAD: a disk with a latency and a bandwidth. A sync waits for the bytes that were
// written to its file, behind those of earlier syncs of any file. Nothing is really synced, so the
// real disk adds no noise.
// DISK_CONTROL names a file with a `struct control`, which Disk.java changes at any time.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { FILES = 4093 };

struct control {
  int64_t sync_us, bytes_per_s;  // 0: no limit
  int64_t synced;                // bytes so far
};

static struct control unlimited;
static volatile struct control *control = &unlimited;
static int64_t unsynced[FILES];  // by inode, since a file may be synced through another descriptor
static int64_t busy_until;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

__attribute__((constructor)) static void attach(void) {
  const char *name = getenv("DISK_CONTROL");
  int fd = name ? open(name, O_RDWR | O_CLOEXEC) : -1;
  void *mapped = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (mapped != MAP_FAILED) control = mapped;
  close(fd);
}

static int64_t *unsynced_of(int fd) {
  struct stat file;
  return fstat(fd, &file) == 0 && S_ISREG(file.st_mode) ? &unsynced[file.st_ino % FILES] : NULL;
}

static ssize_t count(int fd, ssize_t written) {
  int64_t *bytes = written > 0 ? unsynced_of(fd) : NULL;
  if (bytes) __atomic_fetch_add(bytes, written, __ATOMIC_RELAXED);
  return written;
}

ssize_t write(int fd, const void *from, size_t size) {
  static ssize_t (*next)(int, const void *, size_t);
  if (!next) next = dlsym(RTLD_NEXT, "write");
  return count(fd, next(fd, from, size));
}

ssize_t pwrite64(int fd, const void *from, size_t size, off64_t at) {
  static ssize_t (*next)(int, const void *, size_t, off64_t);
  if (!next) next = dlsym(RTLD_NEXT, "pwrite64");
  return count(fd, next(fd, from, size, at));
}

int fdatasync(int fd) {
  int64_t *waiting = unsynced_of(fd), rate = control->bytes_per_s;
  int64_t bytes = waiting ? __atomic_exchange_n(waiting, 0, __ATOMIC_RELAXED) : 0;
  struct timespec t;
  clock_gettime(CLOCK_MONOTONIC, &t);
  int64_t now = t.tv_sec * 1000000000LL + t.tv_nsec;
  pthread_mutex_lock(&lock);
  busy_until = (busy_until > now ? busy_until : now) + (rate > 0 ? bytes * 1000000000LL / rate : 0);
  int64_t done = busy_until + 1000 * control->sync_us;
  control->synced += bytes;
  pthread_mutex_unlock(&lock);
  t = (struct timespec){done / 1000000000, done % 1000000000};
  while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &t, NULL) != 0) continue;
  return 0;
}

int fsync(int fd) { return fdatasync(fd); }

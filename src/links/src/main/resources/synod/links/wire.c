// Carries IP packets between TUN devices, with a delay, a bandwidth and a loss for each direction.
// usage: wire CONTROL NAMESPACE...
// The Nth namespace is that of the host whose address ends in N. It has a TUN device "wire".
// CONTROL is a file with a `struct control`, which Network.java changes at any time.
// The program closes its output when it is ready, and ends with its parent.
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <sched.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

enum { HOSTS = 6, LINKS = HOSTS * HOSTS, LARGEST = 9216, BURST = 256, FIRST_CLIENT_PORT = 10000 };

struct link {
  int64_t delay_us, loss_ppm;
  int64_t bytes_per_s;  // 0: no limit
  int64_t bottleneck;   // links with the same number share their bandwidth and their buffer
  int64_t buffer_us;    // a packet that would wait longer is dropped
  int64_t firewalled;   // the sender cannot use connections that it opens itself
  int64_t delivered;    // bytes so far
};

struct control {
  struct link links[LINKS];
};

struct packet {
  struct packet *next;
  int64_t due;
  int size;
  unsigned char bytes[];
};

static volatile struct control *control;
static struct packet *first[LINKS], *last[LINKS];
static int64_t busy_until[LINKS];

static int64_t now_ns(void) {
  struct timespec t;
  clock_gettime(CLOCK_MONOTONIC, &t);
  return t.tv_sec * 1000000000LL + t.tv_nsec;
}

static int goes_to_listener(const unsigned char *ip) {
  const unsigned char *tcp = ip + 4 * (ip[0] & 15);
  return (tcp[2] << 8 | tcp[3]) < FIRST_CLIENT_PORT;
}

static void enter(int index, const unsigned char *bytes, int size) {
  volatile struct link *link = &control->links[index];
  if (random() % 1000000 < link->loss_ppm) return;
  if (link->firewalled && goes_to_listener(bytes)) return;
  int64_t leaves = now_ns(), rate = link->bytes_per_s;
  if (rate > 0) {
    int64_t *busy = &busy_until[link->bottleneck];
    if (*busy - leaves > 1000 * link->buffer_us) return;
    leaves = *busy = (*busy > leaves ? *busy : leaves) + size * 1000000000LL / rate;
  }
  struct packet *packet = malloc(sizeof *packet + size);
  *packet = (struct packet){NULL, leaves + 1000 * link->delay_us, size};
  memcpy(packet->bytes, bytes, size);
  *(first[index] ? &last[index]->next : &first[index]) = packet;
  last[index] = packet;
}

// Returns the time at which the next packet is due.
static int64_t deliver(const struct pollfd *devices) {
  int64_t now = now_ns(), next = now + 500000000;
  for (int index = 0; index < LINKS; index++) {
    while (first[index] && first[index]->due <= now) {
      struct packet *packet = first[index];
      first[index] = packet->next;
      if (write(devices[index % HOSTS - 1].fd, packet->bytes, packet->size) > 0)
        control->links[index].delivered += packet->size;
      free(packet);
    }
    if (first[index] && first[index]->due < next) next = first[index]->due;
  }
  return next;
}

// The header begins with the version, and its byte 19 ends the destination (RFC 791, 3.1).
static void receive(int sender, int device, int hosts) {
  unsigned char ip[LARGEST];
  int size;
  for (int n = 0; n < BURST && (size = read(device, ip, sizeof ip)) > 0; n++)
    if (size >= 40 && ip[0] >> 4 == 4 && ip[19] >= 1 && ip[19] <= hosts)
      enter(sender * HOSTS + ip[19], ip, size);
}

static void require(int holds, const char *subject) {
  if (holds) return;
  perror(subject);
  exit(1);
}

static int attach(const char *namespace) {
  require(setns(open(namespace, O_RDONLY), CLONE_NEWNET) == 0, namespace);
  struct ifreq request = {.ifr_name = "wire", .ifr_flags = IFF_TUN | IFF_NO_PI};
  int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  require(device >= 0 && ioctl(device, TUNSETIFF, &request) == 0, "/dev/net/tun");
  return device;
}

int main(int argc, char **argv) {
  int hosts = argc - 2;
  if (hosts < 1 || hosts >= HOSTS) return 2;
  int file = open(argv[1], O_RDWR);
  control = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  require(control != MAP_FAILED, argv[1]);
  struct pollfd devices[HOSTS];
  for (int i = 0; i < hosts; i++) devices[i] = (struct pollfd){attach(argv[i + 2]), POLLIN, 0};
  pid_t parent = getppid();
  close(STDOUT_FILENO);
  close(STDERR_FILENO);
  while (getppid() == parent) {
    int64_t wait = deliver(devices) - now_ns();
    ppoll(devices, hosts, &(struct timespec){0, wait > 0 ? wait : 0}, NULL);
    for (int i = 0; i < hosts; i++)
      if (devices[i].revents) receive(i + 1, devices[i].fd, hosts);
  }
}

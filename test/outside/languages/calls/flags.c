// Flags that Linux ignores, and levels of options that a socket lacks.
#include "calls.h"
#include <arpa/inet.h>

#define UNUSED_MESSAGE_FLAG 0x800000
#define UNUSED_MAP_FLAG 0x400000
#define NOBODY 65534

static void connect_pair(int type, int ends[2]) {
  struct sockaddr_in at = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}};
  int server = socket(AF_INET, type, 0);
  bind(server, &at, sizeof at);
  getsockname(server, &at, &(socklen_t){sizeof at});
  listen(server, 1);
  ends[0] = socket(AF_INET, type, 0);
  connect(ends[0], &at, sizeof at);
  ends[1] = type == SOCK_STREAM ? accept(server, 0, 0) : server;
}

static void exchange(int ends[2]) {
  CALL(sendto, ends[0], "a", 1, MSG_DONTROUTE | MSG_ZEROCOPY | MSG_WAITALL | MSG_PEEK | UNUSED_MESSAGE_FLAG);
  CALL(recvfrom, ends[1], empty(), 9, MSG_MORE | MSG_DONTROUTE | MSG_EOR | UNUSED_MESSAGE_FLAG), TEXT(text);
  // UDP joins these into one datagram, and a Unix socket does not.
  CALL(sendto, ends[0], "bc", 2, MSG_MORE);
  CALL(sendto, ends[0], "d", 1, 0);
  CALL(recvfrom, ends[1], empty(), 3, MSG_WAITALL), TEXT(text);
}

static void foreign_levels(int family, int type) {
  int one = socket(family, type, 0);
  int other_transport = type == SOCK_STREAM ? IPPROTO_UDP : IPPROTO_TCP;
  CALL(getsockopt, one, 999, 1, text, &(socklen_t){4});
  CALL(getsockopt, one, other_transport, 1, text, &(socklen_t){4});
  CALL(setsockopt, one, 999, 1, text, 4);
}

void ignored_flags(void) {
  for (int type = SOCK_STREAM; type <= SOCK_DGRAM; type++) {
    int ends[2];
    connect_pair(type, ends);
    exchange(ends);
    socketpair(AF_UNIX, type, 0, ends);
    CALL(sendto, ends[0], "e", 1, MSG_FASTOPEN);
    CALL(recvfrom, ends[1], text, 1, MSG_ERRQUEUE);
    exchange(ends);
    foreign_levels(AF_INET, type);
    foreign_levels(AF_INET6, type);
  }
  TRY(mmap, 0, 1, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS | UNUSED_MAP_FLAG, -1, 0);
  CALL(clock_nanosleep, CLOCK_MONOTONIC, 0x40, MS(1), 0);
  int timer;
  CALL(timer_create, CLOCK_MONOTONIC, 0, &timer);
  CALL(timer_settime, timer, 0x40, &(struct itimerspec){0}, 0);
  // On Linux, the test may run as root.
  CHILD(setuid(NOBODY), CALL(setgroups, 0, 0));
}

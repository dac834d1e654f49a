// TCP and UDP on the loopback interface, and Unix sockets with names.
#include "calls.h"
#include <arpa/inet.h>
#include <net/if.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/un.h>

static struct sockaddr_in at, seen;
static socklen_t size;
static int number;
#define AT &at, sizeof at
#define SIZE(of) (size = sizeof of, &size)
#define SET(socket, level, name, value) CALL(setsockopt, socket, level, name, &(int){value}, 4)
#define GET(socket, level, name) (number = -9, CALL(getsockopt, socket, level, name, &number, SIZE(number)), SHOW(number))
#define SEND(socket, bytes) CALL(sendto, socket, bytes, strlen(bytes), MSG_NOSIGNAL, 0, 0)

// A busy Linux may hand loopback traffic to another thread.
static void settle(void) { nanosleep(MS(10), 0); }

static int events(int socket) {
  struct pollfd one = {socket, POLLIN | POLLOUT | POLLRDHUP};
  return settle(), poll(&one, 1, 0), one.revents;
}

// Binds a new socket to a free port, and leaves its address in `at`.
static int bound(int type) {
  int one = socket(AF_INET, type, 0);
  at = (struct sockaddr_in){AF_INET, 0, {htonl(INADDR_LOOPBACK)}};
  return bind(one, AT), getsockname(one, &at, SIZE(at)), one;
}

static int a, b;
static void pair(int listener) {
  if (a) close(a), close(b);
  a = socket(AF_INET, SOCK_STREAM, 0), connect(a, AT), b = accept(listener, 0, 0);
}

static void names(void) {
  int one = bound(SOCK_STREAM), other = socket(AF_INET, SOCK_STREAM, 0);
  CALL(socket, AF_INET, SOCK_STREAM, IPPROTO_UDP), CALL(socketpair, AF_INET, SOCK_STREAM, 0, text);
  CALL(bind, one, &at, 16), CALL(bind, other, &at, 16), CALL(bind, other, &at, 8), CALL(bind, other, BAD, 16);
  CALL(bind, other, (&(struct sockaddr_in){AF_INET, 0, {inet_addr("192.0.2.77")}}), 16);
  CALL(getsockname, other, &seen, SIZE(seen)), SHOW(size), SHOW(seen.sin_port), CALL(getpeername, other, &seen, &size);
  SHOW(events(other)), CALL(read, other, text, 1), SEND(other, "x"), CALL(shutdown, other, SHUT_RDWR), CALL(accept, one, 0, 0);
  CALL(connect, other, &at, 16), CALL(connect, other, &at, 8), close(other);
  other = socket(AF_INET, SOCK_STREAM, 0), CALL(listen, other, 1), GET(other, SOL_SOCKET, SO_ACCEPTCONN);
  CALL(connect, other, &at, 16), CALL(read, other, text, 1), close(other);
  other = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  CALL(connect, other, &at, 16), SHOW(events(other)), GET(other, SOL_SOCKET, SO_ERROR), GET(other, SOL_SOCKET, SO_ERROR);
  CALL(getpeername, other, &seen, &size), CALL(connect, other, &at, 16), close(other);
  for (int option = SO_REUSEADDR; option <= SO_REUSEPORT; option += SO_REUSEPORT - SO_REUSEADDR) {
    close(one), one = socket(AF_INET, SOCK_STREAM, 0), other = socket(AF_INET, SOCK_STREAM, 0);
    SET(one, SOL_SOCKET, option, 1), SET(other, SOL_SOCKET, option, 1), CALL(bind, one, &at, 16), CALL(bind, other, &at, 16);
    CALL(listen, one, 1), CALL(listen, other, 1), close(other);
  }
  close(one);
}

static void options(void) {
  int one = socket(AF_INET, SOCK_STREAM, 0), datagrams = socket(AF_INET, SOCK_DGRAM, 0);
  GET(one, SOL_SOCKET, SO_PROTOCOL), GET(datagrams, SOL_SOCKET, SO_TYPE), GET(one, SOL_SOCKET, SO_DOMAIN);
  GET(one, SOL_TCP, TCP_NODELAY), SET(one, SOL_TCP, TCP_NODELAY, 7), GET(one, SOL_TCP, TCP_NODELAY);
  SET(one, SOL_TCP, TCP_KEEPIDLE, 0), SET(one, SOL_TCP, TCP_KEEPIDLE, 9), GET(one, SOL_TCP, TCP_KEEPIDLE);
  SET(one, SOL_TCP, TCP_KEEPCNT, 200), SET(one, SOL_TCP, TCP_USER_TIMEOUT, -1), SET(one, SOL_SOCKET, SO_LINGER, 1);
  SET(one, SOL_SOCKET, SO_RCVBUF, 50000), GET(one, SOL_SOCKET, SO_RCVBUF), SET(one, SOL_IP, IP_TOS, 16), GET(one, SOL_IP, IP_TOS);
  SET(datagrams, SOL_TCP, TCP_NODELAY, 1), GET(datagrams, SOL_TCP, TCP_NODELAY), SET(one, SOL_IPV6, IPV6_V6ONLY, 1);
  CALL(setsockopt, one, SOL_SOCKET, SO_RCVTIMEO, (&(struct timeval){0, 1000000}), 16);
  CALL(getsockopt, one, SOL_TCP, TCP_INFO, empty(), SIZE(number)), SHOW(text[0]), close(one), close(datagrams);
}

static void interfaces(void) {
  struct ifreq list[64], one = {"lo"}, none = {"absent"};
  struct ifconf all = {sizeof list, {.ifcu_req = list}};
  int any = socket(AF_INET, SOCK_DGRAM, 0);
  CALL(ioctl, any, SIOCGIFCONF, &all), TEXT(list->ifr_name), CALL(ioctl, any, SIOCGIFMTU, &none);
  CALL(ioctl, any, SIOCGIFFLAGS, &one), SHOW(one.ifr_flags), CALL(ioctl, any, SIOCGIFHWADDR, &one), SHOW(one.ifr_hwaddr.sa_family);
  CALL(ioctl, any, SIOCGIFNETMASK, &one), TEXT(inet_ntoa(((struct sockaddr_in *)&one.ifr_addr)->sin_addr));
  SHOW(if_nametoindex("lo")), TEXT(if_indextoname(1, empty())), close(any);
}

static void both_families(void) {
  struct sockaddr_in6 any = {AF_INET6}, peer;
  int six = socket(AF_INET6, SOCK_STREAM, 0), four = socket(AF_INET, SOCK_STREAM, 0);
  SET(six, SOL_IPV6, IPV6_V6ONLY, 0), CALL(bind, six, &any, 16), CALL(bind, six, &any, sizeof any), listen(six, 9);
  getsockname(six, &any, SIZE(any)), at = (struct sockaddr_in){AF_INET, any.sin6_port, {htonl(INADDR_LOOPBACK)}};
  CALL(bind, four, &at, 16), CALL(connect, four, &at, 16), close(TRY(accept, six, &peer, SIZE(peer)));
  TEXT(inet_ntop(AF_INET6, &peer.sin6_addr, empty(), 99)), SHOW(size), close(four), close(six);
  six = socket(AF_INET6, SOCK_STREAM, 0), four = socket(AF_INET, SOCK_STREAM, 0), any.sin6_port = 0;
  SET(six, SOL_IPV6, IPV6_V6ONLY, 1), bind(six, &any, sizeof any), listen(six, 9), getsockname(six, &any, SIZE(any));
  at.sin_port = any.sin6_port, CALL(connect, four, &at, 16), CALL(bind, four, &at, 16), close(four), close(six);
}

static void ends(int listener) {
  pair(listener), SEND(a, "abc"), CALL(shutdown, a, SHUT_WR), SHOW(events(a)), SHOW(events(b)), SEND(a, "x");
  CALL(read, b, text, 9), CALL(read, b, text, 9), SEND(b, "de"), CALL(shutdown, b, SHUT_WR), SHOW(events(a));
  CALL(read, a, text, 9), CALL(read, a, text, 9), CALL(shutdown, a, SHUT_RD), CALL(getpeername, a, &seen, SIZE(seen));
  // The first write to a closed peer succeeds, and its reset fails the next.
  pair(listener), close(b), SHOW(events(a)), SEND(a, "x"), SHOW(events(a)), CALL(read, a, text, 9), SEND(a, "x");
  catch(SIGPIPE, 0), CALL(write, a, "x", 1), SHOW(handled), SHOW(events(a));
  // A close with unread bytes is a reset. What came before it can be read.
  pair(listener), SEND(a, "x"), SEND(b, "abc"), settle(), close(b), SHOW(events(a));
  CALL(read, a, text, 9), CALL(read, a, text, 9), CALL(read, a, text, 9), SEND(a, "x"), CALL(getpeername, a, &seen, &size);
  pair(listener), CALL(setsockopt, b, SOL_SOCKET, SO_LINGER, (&(struct linger){1, 0}), 8), close(b), settle(), SEND(a, "x"), SEND(a, "x");
  pair(listener), CALL(shutdown, a, SHUT_RD), CALL(read, a, text, 9), SHOW(events(a));
}

static void flow(int listener) {
  static char block[1 << 20];
  long sent = 0, got = 0, count;
  struct epoll_event event = {EPOLLOUT | EPOLLET};
  int epoll = epoll_create(1);
  pair(listener), epoll_ctl(epoll, EPOLL_CTL_ADD, a, &event), CALL(epoll_wait, epoll, &event, 1, 0);
  do while ((count = send(a, block, sizeof block, MSG_DONTWAIT)) > 0) sent += count;
  while (events(a) & POLLOUT);
  SHOW(errno), SHOW(sent > 0), CALL(epoll_wait, epoll, &event, 1, 0);
  while (got < sent) got += read(b, block, sizeof block);
  CALL(epoll_wait, epoll, &event, 1, 5000), close(epoll);
  int child = fork();
  if (!child) for (int i = 0; i <= 12; i++) i < 12 ? write(a, block, sizeof block) : _exit(0);
  for (got = 0; got < 12; got++) SHOW(recv(b, block, sizeof block, MSG_WAITALL));
  ended(child);
  CALL(setsockopt, b, SOL_SOCKET, SO_RCVTIMEO, (&(struct timeval){0, 20000}), 16), CALL(read, b, text, 9);
  SEND(a, "abc"), settle(), CALL(recvfrom, b, text, 9, MSG_WAITALL, 0, 0);
  interrupt_often(1), CALL(read, a, text, 9), CALL(accept, listener, 0, 0), interrupt_often(0);
}

void tcp(void) {
  names(), options(), interfaces(), both_families();
  int listener = bound(SOCK_STREAM), one = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  CALL(listen, listener, 9), SHOW(events(listener)), SET(listener, SOL_TCP, TCP_NODELAY, 1);
  CALL(connect, one, &at, 16), SHOW(events(one)), SHOW(events(listener)), CALL(connect, one, &at, 16), CALL(connect, one, &at, 16);
  SEND(one, "abc"), SEND(one, "def"), CALL(accept4, listener, 0, 0, 1), CALL(listen, one, 1);
  int other = CALL(accept4, listener, &seen, SIZE(seen), SOCK_NONBLOCK | SOCK_CLOEXEC), port = seen.sin_port;
  CALL(fcntl, other, F_GETFL), CALL(fcntl, other, F_GETFD), GET(other, SOL_TCP, TCP_NODELAY), TEXT(inet_ntoa(seen.sin_addr));
  getsockname(one, &seen, &size), SHOW(seen.sin_port == port), CALL(getpeername, one, &seen, &size), SHOW(seen.sin_port == at.sin_port);
  settle(), CALL(ioctl, other, FIONREAD, &number), SHOW(number), CALL(recvfrom, other, empty(), 4, MSG_PEEK, &seen, &size), TEXT(text), SHOW(size);
  CALL(read, other, empty(), 2), TEXT(text), CALL(read, other, empty(), 9), TEXT(text), CALL(read, other, text, 9), CALL(write, one, "", 0);
  close(one), close(other), ends(listener), flow(listener);
  // Processes share a listener, and a connection ends with its process.
  int child = fork();
  if (!child) write(accept(listener, 0, 0), "child", 5), _exit(0);
  one = socket(AF_INET, SOCK_STREAM, 0), CALL(connect, one, &at, 16), ended(child);
  CALL(read, one, empty(), 9), TEXT(text), CALL(read, one, text, 9), close(one);
  one = socket(AF_INET, SOCK_STREAM, 0), connect(one, AT), settle();
  CALL(shutdown, listener, SHUT_RD), CALL(accept, listener, 0, 0), CALL(read, one, text, 9);
}

void udp(void) {
  int one = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0), other = bound(SOCK_DGRAM);
  static char large[70000];
  SHOW(events(one)), CALL(write, one, "x", 1), CALL(read, one, text, 9), CALL(listen, one, 1), CALL(accept, one, 0, 0), CALL(bind, one, &at, 16);
  CALL(sendto, one, "abc", 3, 0, &at, 16), CALL(sendto, one, "", 0, 0, &at, 16), CALL(sendto, one, "defg", 4, 0, &at, 16);
  CALL(sendto, one, large, sizeof large, 0, &at, 16), SHOW(events(other)), CALL(ioctl, other, FIONREAD, &number), SHOW(number);
  CALL(recvfrom, other, empty(), 2, MSG_PEEK | MSG_TRUNC, 0, 0), CALL(recvfrom, other, text, 2, 0, &seen, SIZE(seen)), TEXT(text);
  TEXT(inet_ntoa(seen.sin_addr)), CALL(read, other, text, 9);
  struct mmsghdr list[3] = {{{.msg_iov = &(struct iovec){text, 2}, .msg_iovlen = 1}}, {{.msg_iov = &(struct iovec){text, 5}, .msg_iovlen = 1}}};
  CALL(recvmsg, other, list, 0), SHOW(list->msg_hdr.msg_flags), CALL(connect, other, &seen, 16);
  CALL(sendmmsg, other, list, 2, 0), SHOW(list[1].msg_len), settle(), list[1].msg_len = 0;
  CALL(recvmmsg, one, list, 3, 0, 0), SHOW(list[1].msg_len), CALL(recvmmsg, one, list, 3, 0, 0);
  int stranger = socket(AF_INET, SOCK_DGRAM, 0);
  CALL(sendto, stranger, "x", 1, 0, &at, 16), SHOW(events(other));
  close(one), SEND(other, "x"), SHOW(events(other)), CALL(read, other, text, 9), SHOW(events(other));
  CALL(connect, other, &(struct sockaddr){AF_UNSPEC}, 16), CALL(getpeername, other, &seen, &size), CALL(shutdown, stranger, SHUT_RD);
}

static void passing(int from, int to) {
  int ends[2];
  union { struct cmsghdr head; char bytes[CMSG_SPACE(8)]; } control = {{CMSG_LEN(8), SOL_SOCKET, SCM_RIGHTS}};
  struct msghdr sent = {0, 0, &(struct iovec){"ab", 2}, 1, &control, sizeof control}, got = sent;
  got.msg_iov = &(struct iovec){text, 9};
  pipe(ends), memcpy(CMSG_DATA(&control.head), ends, 8);
  write(from, "0", 1), CALL(sendmsg, from, &sent, 0), write(from, "c", 1), close(ends[0]), close(ends[1]), CALL(sendmsg, from, &sent, 0);
  empty(), CALL(recvmsg, to, &got, MSG_CMSG_CLOEXEC), TEXT(text), SHOW(got.msg_controllen), SHOW(control.head.cmsg_len);
  memcpy(ends, CMSG_DATA(&control.head), 8), CALL(fcntl, ends[0], F_GETFD), write(ends[1], "x", 1), CALL(read, ends[0], text, 9);
  CALL(recvmsg, to, &got, 0), SHOW(got.msg_controllen);
  // What does not fit is closed.
  CALL(sendmsg, from, &sent, 0), close(ends[0]), close(ends[1]), got.msg_controllen = CMSG_LEN(4);
  CALL(recvmsg, to, &got, 0), SHOW(got.msg_flags), CALL(read, *(int *)CMSG_DATA(&control.head), text, 9);
}

void local(void) {
  struct sockaddr_un path = {AF_UNIX, "socket"}, moved = {AF_UNIX, "moved"}, abstract = {AF_UNIX}, name;
  struct stat status;
  struct ucred peer;
  int listener = socket(AF_UNIX, SOCK_STREAM, 0), one = socket(AF_UNIX, SOCK_STREAM, 0), datagrams = socket(AF_UNIX, SOCK_DGRAM, 0);
  CALL(listen, listener, 1), CALL(bind, listener, &path, sizeof path), CALL(bind, one, &path, sizeof path), CALL(read, one, text, 1);
  CALL(stat, "socket", &status), SHOW(status.st_mode), CALL(chmod, "socket", 0700), stat("socket", &status), SHOW(status.st_mode);
  CALL(connect, one, &path, sizeof path), CALL(listen, listener, 9), CALL(connect, datagrams, &path, sizeof path), rename("socket", "moved");
  CALL(connect, one, &moved, sizeof path), CALL(connect, one, &moved, sizeof path), SHOW(events(listener));
  int other = CALL(accept, listener, &name, SIZE(name));
  SHOW(size), CALL(getpeername, one, &name, SIZE(name)), SHOW(size), TEXT(name.sun_path), SET(one, SOL_TCP, TCP_NODELAY, 1);
  CALL(getsockopt, other, SOL_SOCKET, SO_PEERCRED, &peer, SIZE(peer)), SHOW(peer.pid == getpid() && peer.uid == getuid());
  passing(one, other), SEND(one, "x"), close(other), SHOW(events(one)), CALL(read, one, text, 9), CALL(read, one, text, 9), close(one);
  one = socket(AF_UNIX, SOCK_STREAM, 0), connect(one, &moved, sizeof path), close(listener), CALL(read, one, text, 9), close(one);
  one = socket(AF_UNIX, SOCK_STREAM, 0), CALL(connect, one, &moved, sizeof path), CALL(bind, one, &moved, sizeof path);
  sprintf(abstract.sun_path + 1, "schism-calls-%d", getpid()), other = socket(AF_UNIX, SOCK_DGRAM, 0);
  CALL(sendto, other, "x", 1, 0, &abstract, 40), CALL(bind, datagrams, &abstract, 40), CALL(bind, other, &abstract, 40);
  CALL(bind, other, &abstract, 2), CALL(sendto, other, "abc", 3, 0, &abstract, 40), CALL(recvfrom, datagrams, text, 2, 0, &name, SIZE(name));
  SHOW(size), CALL(sendto, datagrams, "", 0, 0, &name, size), CALL(recvfrom, other, text, 9, 0, 0, 0);
  CALL(connect, other, &abstract, 40), close(datagrams), SEND(other, "x"), SEND(other, "x");
}

#include "calls.h"
#include <arpa/inet.h>
#include <ifaddrs.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

static char big[200000];
static int p[2], number;

static void descriptors(void) {
  CALL(pipe2, p, O_CLOEXEC), SHOW(p[0]), SHOW(p[1]), CALL(pipe2, p, 1), CALL(pipe, BAD);
  CALL(fcntl, p[0], F_GETFD), CALL(fcntl, p[0], F_SETFD, 0), CALL(fcntl, p[0], F_GETFD), CALL(fcntl, CLOSED, F_GETFD);
  CALL(dup, p[1]), CALL(fcntl, 5, F_GETFD), CALL(dup, CLOSED), CALL(dup2, p[1], 9), CALL(dup2, 9, 9), CALL(dup2, CLOSED, 9), CALL(dup2, 9, -1);
  CALL(dup3, 9, 9, 0), CALL(dup3, 9, 10, O_CLOEXEC), CALL(fcntl, 10, F_GETFD), CALL(dup3, 9, 10, 1);
  CALL(fcntl, 9, F_DUPFD, 9), CALL(fcntl, 9, F_DUPFD_CLOEXEC, 0), CALL(fcntl, 6, F_GETFD), CALL(fcntl, 9, F_DUPFD, -1);
  CALL(fcntl, 9, F_SETFL, O_NONBLOCK | O_RDWR), CALL(fcntl, p[1], F_GETFL), CALL(fcntl, p[0], F_GETFL);
  CALL(ioctl, p[0], FIONBIO, &(int){1}), CALL(fcntl, p[0], F_GETFL), CALL(ioctl, 9, FIOCLEX), CALL(fcntl, 9, F_GETFD);
  CALL(ioctl, 9, FIONCLEX), CALL(fcntl, 9, F_GETFD), CALL(ioctl, 9, TIOCGWINSZ, text), CALL(ioctl, CLOSED, TCGETS, text);
  CALL(close_range, 9, 9, CLOSE_RANGE_CLOEXEC), CALL(fcntl, 9, F_GETFD), CALL(close_range, 5, ~0U, 0), CALL(close, 10), CALL(close_range, 2, 1, 0);
}

void pipes(void) {
  struct stat status;
  descriptors();
  CALL(read, p[0], text, 1), CALL(read, p[0], text, 0), CALL(read, p[1], text, 1), CALL(write, p[0], "x", 1);
  CALL(write, p[1], "abc", 3), CALL(write, p[1], "de", 2), CALL(ioctl, p[0], FIONREAD, &number), SHOW(number);
  CALL(read, p[0], empty(), 4), TEXT(text), CALL(read, p[0], empty(), 9), TEXT(text);
  CALL(lseek, p[0], 0, SEEK_CUR), CALL(pread64, p[0], text, 1, 0), CALL(fsync, p[1]), CALL(fstat, p[0], &status), SHOW(status.st_mode);
  CALL(fcntl, p[1], F_GETPIPE_SZ), CALL(write, p[1], big, sizeof big), CALL(write, p[1], "x", 1), CALL(read, p[0], big, sizeof big);
  int again = CALL(open, "/dev/fd/4", O_WRONLY);
  CALL(write, again, "x", 1), close(again), CALL(read, p[0], text, 9);
  fcntl(p[0], F_SETFL, 0), fcntl(p[1], F_SETFL, 0);
  interrupt_often(1), CALL(read, p[0], text, 1), CALL(write, p[1], big, sizeof big), interrupt_often(0), CALL(read, p[0], big, sizeof big);
  int child = fork(), total = 0;
  if (!child) _exit(write(p[1], big, sizeof big) != sizeof big);
  close(p[1]);
  while ((number = read(p[0], text, sizeof text)) > 0) total += number;
  SHOW(total), ended(child), close(p[0]);
  CALL(pipe, p), close(p[0]), CHILD(write(p[1], "x", 1)), catch(SIGPIPE, 0), CALL(write, p[1], "x", 1), SHOW(handled);
  unsigned long count = 0;
  int counter = CALL(eventfd2, 2, EFD_NONBLOCK), semaphore = CALL(eventfd2, 2, EFD_SEMAPHORE);
  CALL(write, counter, &(long){3}, 8), CALL(read, counter, &count, 8), SHOW(count), CALL(read, counter, &count, 8);
  CALL(read, counter, &count, 4), CALL(write, counter, &(long){-1}, 8), CALL(write, counter, &(long){-2}, 8), CALL(write, counter, &(long){1}, 8);
  CALL(read, semaphore, &count, 8), SHOW(count), CALL(eventfd2, 0, 4), CALL(eventfd, 0);
}

static struct epoll_event events[4];
#define WATCH(bits, tag) (&(struct epoll_event){bits, {.u64 = tag}})
static void ready(int epoll, int most) {
  int count = CALL(epoll_wait, epoll, events, most, 0);
  for (int i = 0; i < count; i++) printf("  %lx has %#x\n", events[i].data.u64, events[i].events);
}

static void epolls(void) {
  int epoll = CALL(epoll_create1, EPOLL_CLOEXEC), counter = eventfd(0, 0), file = creat("file", 0666);
  pipe(p), CALL(epoll_create1, 1), CALL(epoll_create, 0);
  CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, p[0], WATCH(EPOLLIN, 0xfedcba9876543210)), CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, p[0], WATCH(0, 0));
  CALL(epoll_ctl, epoll, EPOLL_CTL_MOD, p[1], WATCH(0, 0)), CALL(epoll_ctl, epoll, EPOLL_CTL_DEL, p[1], 0), CALL(epoll_ctl, epoll, 9, p[0], WATCH(0, 0));
  CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, file, WATCH(0, 0)), CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, epoll, WATCH(0, 0));
  CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, CLOSED, WATCH(0, 0)), CALL(epoll_ctl, p[0], EPOLL_CTL_ADD, p[1], WATCH(0, 0));
  CALL(epoll_wait, epoll, events, 0, 0), CALL(epoll_wait, p[0], events, 1, 0), CALL(epoll_pwait, epoll, events, 1, 2, 0, 8);
  CALL(epoll_pwait2, epoll, events, 1, MS(2), BIT(SIGUSR1), 8);
  interrupt_often(1), CALL(epoll_wait, epoll, events, 1, -1), interrupt_often(0);
  write(p[1], "x", 1), ready(epoll, 4), ready(epoll, 4);
  int outer = CALL(epoll_create, 1);
  CALL(epoll_ctl, outer, EPOLL_CTL_ADD, epoll, WATCH(EPOLLIN, 5)), ready(outer, 4), CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, outer, WATCH(EPOLLIN, 6));
  CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, p[1], WATCH(EPOLLOUT, 2)), ready(epoll, 1), ready(epoll, 1), CALL(epoll_ctl, epoll, EPOLL_CTL_DEL, p[1], 0);
  CALL(epoll_ctl, epoll, EPOLL_CTL_MOD, p[0], WATCH(EPOLLIN | EPOLLET, 1)), ready(epoll, 4), ready(epoll, 4);
  write(p[1], "x", 1), ready(epoll, 4), read(p[0], text, 1), ready(epoll, 4);
  CALL(epoll_ctl, epoll, EPOLL_CTL_MOD, p[0], WATCH(EPOLLIN | EPOLLONESHOT, 1)), ready(epoll, 4), write(p[1], "x", 1), ready(epoll, 4);
  CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, counter, WATCH(EPOLLIN | EPOLLET, 3));
  eventfd_write(counter, 1), ready(epoll, 4), ready(epoll, 4), eventfd_write(counter, 1), ready(epoll, 4);
  eventfd_write(counter, 1), close(counter), ready(epoll, 4);
  CALL(epoll_ctl, epoll, EPOLL_CTL_MOD, p[0], WATCH(EPOLLIN, 1)), close(p[1]), ready(epoll, 4), read(p[0], text, 9), ready(epoll, 4);
}

void polling(void) {
  pipe(p);
  struct pollfd fds[] = {{p[0], POLLIN}, {p[1], POLLIN | POLLOUT}, {-1, POLLIN}, {CLOSED, POLLIN}};
  CALL(poll, fds, 4, -1), SHOW(fds[0].revents), SHOW(fds[1].revents), SHOW(fds[2].revents), SHOW(fds[3].revents);
  long began = now_ms();
  CALL(poll, fds, 1, 3), SHOW(now_ms() - began >= 3), CALL(poll, 0, 0, 1), CALL(poll, BAD, 1, 0);
  struct timespec left = {0, 1000000};
  CALL(ppoll, fds, 1, &left, 0, 8), SHOW(left.tv_nsec), CALL(ppoll, fds, 1, INVALID_TIME, 0, 8);
  catch(SIGUSR1, SA_RESTART), sigprocmask(SIG_BLOCK, (sigset_t *)(long[16]){1 << (SIGUSR1 - 1)}, 0), raise(SIGUSR1);
  CALL(ppoll, fds, 1, 0, BIT(SIGUSR2), 8), SHOW(handled), raise(SIGUSR1), SHOW(handled);
  CALL(pselect6, 0, 0, 0, 0, 0, ((long[]){(long)BIT(SIGUSR2), 8})), SHOW(handled);
  long in = 1 << p[0], out = 1 << p[1], urgent = in;
  struct timeval patience = {0, 1000};
  CALL(select, 9, &in, &out, &urgent, 0), SHOW(in), SHOW(out), SHOW(urgent);
  in = 1 << p[0], CALL(select, 9, &in, 0, 0, &patience), SHOW(in), SHOW(patience.tv_usec);
  in = 1 << 20, CALL(select, 21, &in, 0, 0, 0), CALL(select, -1, 0, 0, 0, 0);
  close(p[1]), CALL(poll, fds, 1, -1), SHOW(fds[0].revents), in = 1 << p[0], CALL(pselect6, 9, &in, 0, 0, MS(9), 0), SHOW(in);
  close(p[0]), pipe(p), close(p[0]), CALL(poll, fds + 1, 1, 0), SHOW(fds[1].revents), close(p[1]);
  epolls();
}

static void interfaces(void) {
  struct ifaddrs *one = 0;
  SHOW(getifaddrs(&one));
  for (; one; one = one->ifa_next) {
    if (strcmp(one->ifa_name, "lo") || one->ifa_addr->sa_family != AF_INET) continue;
    TEXT(inet_ntoa(((struct sockaddr_in *)one->ifa_addr)->sin_addr)), SHOW(one->ifa_flags & 0xff);
  }
  int netlink = socket(AF_NETLINK, SOCK_RAW, 0), network = socket(AF_INET, SOCK_STREAM, 0);
  CALL(bind, netlink, ((int[]){AF_NETLINK, 0, 0}), 12), CALL(setsockopt, network, SOL_SOCKET, SO_REUSEPORT, &(int){1}, 4);
  close(netlink), close(network);
}

void sockets(void) {
  interfaces();
  socklen_t size = sizeof number;
  struct stat status;
  CALL(socketpair, AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, p), CALL(fcntl, p[0], F_GETFL), CALL(fstat, p[0], &status), SHOW(S_ISSOCK(status.st_mode));
  CALL(sendto, p[0], "abc", 3, 0, 0, 0), CALL(write, p[0], "de", 2), CALL(recvfrom, p[1], empty(), 2, MSG_PEEK, 0, 0), TEXT(text);
  CALL(recvfrom, p[1], empty(), 9, 0, 0, 0), TEXT(text), CALL(recvfrom, p[1], text, 9, MSG_DONTWAIT, 0, 0);
  struct msghdr message = {.msg_iov = (struct iovec[]){{text, 2}, {text + 3, 2}}, .msg_iovlen = 2};
  CALL(sendmsg, p[1], &message, 0), empty(), CALL(recvmsg, p[0], &message, 0), TEXT(text), TEXT(text + 3), SHOW(message.msg_flags);
  CALL(getsockopt, p[0], SOL_SOCKET, SO_TYPE, &number, &size), SHOW(number), CALL(getsockopt, p[0], SOL_SOCKET, SO_ERROR, &number, &size), SHOW(number);
  CALL(setsockopt, p[0], SOL_SOCKET, SO_SNDBUF, &(int){65536}, 4);
  size = 99, CALL(getsockname, p[0], empty(), &size), SHOW(size), SHOW(text[0]), CALL(getpeername, p[0], text, &size);
  struct pollfd peer = {p[1], POLLIN | POLLOUT | POLLRDHUP};
  CALL(shutdown, p[0], 7), CALL(shutdown, p[0], SHUT_WR), CALL(read, p[1], text, 1), CALL(poll, &peer, 1, 0), SHOW(peer.revents);
  CALL(sendto, p[0], "x", 1, MSG_NOSIGNAL, 0, 0), CALL(write, p[1], "x", 1), CALL(read, p[0], text, 9);
  close(p[0]), CALL(poll, &peer, 1, 0), SHOW(peer.revents), CALL(sendto, p[1], "x", 1, MSG_NOSIGNAL, 0, 0), close(p[1]);
  CALL(socketpair, AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK, 0, p), write(p[0], "abc", 3), write(p[0], "de", 2);
  CALL(read, p[1], text, 2), CALL(read, p[1], empty(), 9), TEXT(text), CALL(read, p[1], text, 9), close(p[0]), CALL(read, p[1], text, 9);
  // Libraries ask local services, such as the name service cache, and do without them.
  struct sockaddr absent = {AF_UNIX, "absent"};
  int lone = CALL(socket, AF_UNIX, SOCK_STREAM, 0);
  CALL(connect, lone, &absent, sizeof absent), CALL(getpeername, lone, text, &size), CALL(write, lone, "x", 1);
  pipe(p), CALL(getsockname, p[0], text, &size), CALL(recvfrom, p[0], text, 1, 0, 0, 0), CALL(connect, p[0], &absent, sizeof absent);
}

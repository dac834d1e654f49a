// What servers do while they start, and treat as fatal if it fails.
#include "calls.h"
#include <netinet/in.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/time.h>
#include <sys/un.h>

static void users(void) {
  CALL(setuid, getuid()), CALL(setuid, -1), CALL(setgid, getgid());
  CALL(setreuid, -1, getuid()), CALL(setregid, getgid(), -1);
  CALL(setresuid, -1, getuid(), -1), CALL(setresgid, -1, -1, getgid());
}

static void settings(void) {
  CALL(prctl, PR_SET_DUMPABLE, 0), CALL(prctl, PR_GET_DUMPABLE);
  CALL(prctl, PR_SET_DUMPABLE, 2), CALL(prctl, PR_SET_DUMPABLE, 1);
  CALL(prctl, PR_SET_NO_NEW_PRIVS, 0), CALL(prctl, PR_SET_NO_NEW_PRIVS, 1), CALL(prctl, PR_GET_NO_NEW_PRIVS);
  CALL(sched_setparam, 0, &(int){0}), CALL(sched_setparam, 0, &(int){1});
  CALL(mlockall, 0), CALL(mlockall, MCL_ONFAULT), CALL(mlockall, MCL_FUTURE), CALL(munlockall);
}

// The pipe ends only when the orphan has been killed.
static void orphan(void) {
  int alive[2], ready[2], signal;
  pipe(alive), pipe(ready);
  CHILD({
    if (fork() == 0) {
      CALL(prctl, PR_SET_PDEATHSIG, 65), CALL(prctl, PR_SET_PDEATHSIG, SIGKILL);
      CALL(prctl, PR_GET_PDEATHSIG, &signal), SHOW(signal);
      write(ready[1], "", 1);
      pause();
    }
    read(ready[0], text, 1);
  });
  close(alive[1]);
  CALL(read, alive[0], text, 1);
}

static void attributes(void) {
  struct stat status;
  struct sockaddr_un address = {AF_UNIX, "socket"};
  int local = socket(AF_UNIX, SOCK_STREAM, 0);
  CALL(fchmod, local, 0770), fstat(local, &status), SHOW(status.st_mode);
  CALL(bind, local, &address, sizeof address), stat("socket", &status), SHOW(status.st_mode);
  struct timeval times[] = {{5, 0}, {7, 8000}};
  int file = creat("file", 0600);
  CALL(utimes, "file", times), fstat(file, &status), SHOW(status.st_atime), SHOW(status.st_mtim.tv_nsec);
  CALL(futimesat, file, 0, 0), fstat(file, &status), SHOW(status.st_mtime > 7);
  times[0].tv_usec = 1000000;
  CALL(futimesat, AT_FDCWD, "file", times), CALL(utimes, "none", 0);
}

static void locks(void) {
  int ends[2];
  struct flock lock = {.l_type = F_WRLCK};
  pipe(ends);
  CALL(fcntl, ends[0], F_SETLK, &lock), CALL(fcntl, ends[1], F_SETLK, &lock);
  CHILD(CALL(fcntl, ends[1], F_SETLK, &lock));
  close(dup(ends[1]));
  CHILD(CALL(fcntl, ends[1], F_SETLK, &lock));
  CALL(flock, ends[0], LOCK_EX), CALL(flock, ends[1], LOCK_EX | LOCK_NB);
  close(ends[0]);
  CALL(flock, ends[1], LOCK_EX | LOCK_NB);
}

static void packet_information(int family, int room) {
  int server = socket(family, SOCK_DGRAM, 0), client = socket(AF_INET, SOCK_DGRAM, 0), on = 1;
  struct sockaddr_in6 address = {family};
  bind(server, &address, sizeof address);
  getsockname(server, &address, &(socklen_t){sizeof address});
  CALL(setsockopt, server, IPPROTO_IP, IP_PKTINFO, &on, sizeof on);
  CALL(setsockopt, server, IPPROTO_IPV6, IPV6_RECVPKTINFO, &on, sizeof on);
  struct sockaddr_in target = {AF_INET, address.sin6_port, htonl(INADDR_LOOPBACK)};
  sendto(client, "a", 1, 0, &target, sizeof target);
  unsigned control[32] = {0};
  struct msghdr message = {&address, sizeof address, &(struct iovec){text, 1}, 1, control, room};
  CALL(recvmsg, server, &message, 0), SHOW(message.msg_flags);
  for (int i = 0; i < message.msg_controllen / 4; i++) SHOW(control[i]);
  if (message.msg_flags == 0) CALL(sendmsg, server, &message, 0), CALL(read, client, text, 9);
}

void startup(void) {
  users(), settings(), orphan(), attributes(), locks();
  packet_information(AF_INET, 128), packet_information(AF_INET, 20), packet_information(AF_INET6, 128);
}

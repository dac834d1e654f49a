// choices PART right|wrong: the wrong form of each part relies on a choice that Linux leaves open.
// The right form also checks the model.
#define _GNU_SOURCE
#include <assert.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <stdio.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static int is_right;
static char body[300000];

static void folder(void) {
  struct dirent **names;
  usleep(1000); // A trace has no logs of the first step.
  for (char name[] = "a"; *name < 'k'; ++*name) creat(name, 0600);
  for (int i = scandir(".", &names, 0, is_right ? alphasort : 0); --i > 0;) assert(strcmp(names[i - 1]->d_name, names[i]->d_name) < 0);
}

// A monotonic time means something only until the next boot, which empties /dev/shm.
static void uptime(void) {
  struct timespec before = {0}, now, later;
  int file = open(is_right ? "/dev/shm/time" : "time", O_RDWR | O_CREAT, 0600);
  read(file, &before, sizeof before), clock_gettime(CLOCK_MONOTONIC, &now), pwrite(file, &now, sizeof now, 0), sync();
  assert(now.tv_sec >= before.tv_sec);
  if (!is_right) return;
  assert(before.tv_sec == 0 || now.tv_sec < before.tv_sec + 3);
  now.tv_sec++, alarm(2), clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &now, 0), alarm(0);
  syscall(SYS_clock_gettime, CLOCK_MONOTONIC, &later), assert(later.tv_sec == now.tv_sec);
}

static void stream(void) {
  struct addrinfo *at, hints = {.ai_family = AF_INET};
  struct epoll_event event = {EPOLLOUT | EPOLLET};
  int own = socket(AF_INET, SOCK_STREAM, 0), epoll = epoll_create(1), done = 0;
  getaddrinfo("node-1", "7000", &hints, &at);
  if (bind(own, at->ai_addr, at->ai_addrlen) != 0) {
    usleep(100000), alarm(is_right);
    if (connect(own, at->ai_addr, at->ai_addrlen) != 0) return;
    assert(recv(own, body, sizeof body, MSG_WAITALL) == sizeof body), alarm(0);
    return;
  }
  listen(own, 1), own = accept4(own, 0, 0, SOCK_NONBLOCK), epoll_ctl(epoll, EPOLL_CTL_ADD, own, &event);
  do epoll_wait(epoll, &event, 1, -1), done += write(own, body + done, sizeof body - done);
  while (is_right && done < sizeof body);
  close(own);
}

static void full(void) {
  struct statfs disk;
  int log = creat("log", 0600), reserved = creat("reserved", 0600);
  fallocate(reserved, 0, 0, sizeof body), usleep(700000);
  long taken = write(log, body, sizeof body);
  assert(taken < 0 || lseek(log, 0, SEEK_END) == (is_right ? taken : sizeof body));
  if (!is_right) return;
  assert(write(log, body, sizeof body) < 0 && errno == ENOSPC && mkdir("new", 0700) < 0 && fallocate(log, 0, 0, sizeof body) < 0);
  assert(write(reserved, body, sizeof body) == sizeof body && fsync(reserved) == 0);
  assert(write(creat("/dev/shm/new", 0600), body, 1) == 1 && statfs(".", &disk) == 0 && disk.f_bavail == 0);
}

static void waits(void) {
  for (int epoll = epoll_create(1);;) assert(epoll_wait(epoll, (void *)body, 1, -1) >= 0 || (is_right && errno == EINTR));
}

int main(int count, char **arguments) {
  struct { char *name; void (*run)(void); } parts[] = {{"folder", folder}, {"uptime", uptime}, {"stream", stream}, {"full", full}, {"waits", waits}};
  is_right = !strcmp(arguments[2], "right"), chdir("/data");
  for (int i = 0; i < sizeof parts / sizeof *parts; i++)
    if (!strcmp(arguments[1], parts[i].name)) parts[i].run();
  sleep(1000);
}

// The rarer forms of calls: other kinds of file, other flags, and the details of a file's status.
#include "calls.h"
#include <dirent.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/statfs.h>

enum { PAGE = 4096, BOTH = PROT_READ | PROT_WRITE, LARGE = 600000 };
static struct stat status;
#define STAT(fd) (fstat(fd, &status), status)

static int file_with(char *name, char *content) {
  int fd = open(name, O_RDWR | O_CREAT, 0666);
  return pwrite(fd, content, strlen(content), 0), fd;
}

static void connect_pair(int *ends) {
  struct sockaddr_in at = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}};
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  bind(listener, (void *)&at, sizeof at), listen(listener, 1), getsockname(listener, (void *)&at, &(socklen_t){sizeof at});
  connect(ends[0] = socket(AF_INET, SOCK_STREAM, 0), (void *)&at, sizeof at), ends[1] = accept(listener, 0, 0), close(listener);
}

static int ready(int fd, int wanted, int ms) {
  struct pollfd one = {fd, wanted};
  return poll(&one, 1, ms), one.revents;
}

static void streams(void) {
  int fd = file_with("sent", "0123456789"), tcp[2], local[2], p[2], count = -1, epoll = epoll_create(1), pid;
  long offset = 2, total = 0;
  connect_pair(tcp), socketpair(AF_UNIX, SOCK_STREAM, 0, local), pipe(p), catch(SIGPIPE, 0);
  CALL(ioctl, tcp[0], SIOCOUTQ, &count), SHOW(count), CALL(ioctl, p[1], SIOCOUTQ, &count);
  CALL(sendfile, tcp[0], fd, &offset, 99), SHOW(offset), SHOW(ready(tcp[1], POLLRDNORM, -1)), SHOW(ready(tcp[0], POLLWRNORM, 0));
  CALL(recvfrom, tcp[1], empty(), 3, MSG_TRUNC), TEXT(text), CALL(read, tcp[1], text, 99), TEXT(text);
  CALL(sendfile, p[1], fd, 0, 4), CALL(lseek, fd, 0, SEEK_CUR), SHOW(ready(RAW(SYS_eventfd, 1), POLLRDNORM | POLLIN, 0));
  struct epoll_event event = {EPOLLRDNORM};
  CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, p[0], &event), CALL(epoll_wait, epoll, &event, 1, 0), SHOW(event.events);
  CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, open("/dev/null", 0), &event), event.events = EPOLLOUT | EPOLLEXCLUSIVE;
  CALL(epoll_ctl, epoll, EPOLL_CTL_ADD, p[1], &event), CALL(epoll_ctl, epoll, EPOLL_CTL_MOD, p[0], &event);
  ftruncate(fd, 2 * LARGE), SHOW(TRY(sendfile, p[1], fd, 0, LARGE) < LARGE), close(p[0]), CALL(sendfile, p[1], fd, 0, 1), SHOW(handled);
  if (!(pid = fork())) { while (total < LARGE) total += read(local[1], text, sizeof text); _exit(0); }
  CALL(sendfile, local[0], fd, &offset, LARGE), SHOW(offset), ended(pid);
  write(local[0], "x", 1), CALL(ioctl, local[0], SIOCOUTQ, &count), SHOW(count > 0), CALL(socket, AF_UNIX, SOCK_STREAM, 6);
  shutdown(tcp[1], SHUT_RDWR), CALL(read, tcp[0], text, 1), CALL(write, tcp[0], "late", 4), ready(tcp[0], 0, -1), ready(tcp[1], 0, -1);
  CALL(write, tcp[0], "late", 4), SHOW(read(tcp[1], text, 9) > 0);
}

static void mapped(void) {
  int fd = file_with("private", "file"), zero = open("/dev/zero", O_RDWR);
  char *area = mmap(0, 4, BOTH, MAP_PRIVATE, fd, 0), *fixed = mmap(0, 4, PROT_READ, MAP_PRIVATE, fd, 0);
  unlink("private"), close(fd), strcpy(area, "changed"), CALL(madvise, area, PAGE, MADV_DONTNEED), TEXT(area);
  CALL(madvise, fixed, PAGE, MADV_DONTNEED), TEXT(fixed), CALL(madvise, area, PAGE, MADV_FREE), CALL(madvise, area, PAGE, 6);
  TRY(mmap, area, PAGE, BOTH, MAP_PRIVATE | MAP_FIXED, zero, 0), *area = 'x', CALL(madvise, area, PAGE, MADV_DONTNEED), TEXT(area);
  area = (char *)TRY(mmap, 0, PAGE, BOTH, MAP_SHARED, zero, 0), CHILD(*area = 'c'), TEXT(area);
  CALL(pread64, zero, text, 3, 9), CALL(pwrite64, zero, text, 3, 9), CALL(fadvise64, zero, 0, 0, 0);
}

static void waits(void) {
  int fd = file_with("held", ""), p[2], pid;
  struct flock all = {F_WRLCK};
  pipe(p), catch(SIGUSR1, SA_RESTART);
  if (!(pid = fork())) fcntl(fd, F_SETLK, &all), write(p[1], "", 1), usleep(5000), kill(getppid(), SIGUSR1), usleep(5000), _exit(0);
  read(p[0], text, 1), CALL(fcntl, fd, F_SETLKW, &all), CALL(wait4, pid, 0, __WCLONE, 0), ended(pid), SHOW(handled);
  CALL(kill, getppid(), 0), CALL(waitid, P_ALL, 0, text, WEXITED | 64, 0), CALL(membarrier, 0, 2);
  CALL(timer_create, CLOCK_MONOTONIC, (&(struct sigevent){.sigev_signo = SIGUSR1, .sigev_notify = 9}), text);
}

static void names(void) {
  struct dirent **entries;
  char path[64], memory[] = "/dev/shm/calls-XXXXXX";
  mkdir("\xc3\xa9", 0777), file_with("\xc3\xa9/\xfe", "1"), SHOW(STAT(file_with("\xc3\xa9/\xff", "")).st_size);
  for (int i = scandir("\xc3\xa9", &entries, 0, alphasort); i-- > 0;) SHOW(entries[i]->d_name[0]), SHOW(strlen(entries[i]->d_name));
  symlink("\xc3\xa9/\xfe", "soft"), CALL(readlink, "soft", text, 99), SHOW(text[3]), empty();
  for (int i = 0; i < 128; i++) strcat(text, "\xc3\xa9");
  CALL(mkdir, text, 0777), CALL(linkat, AT_FDCWD, "soft", AT_FDCWD, "hard", AT_SYMLINK_FOLLOW), lstat("hard", &status), SHOW(status.st_mode);
  CALL(linkat, AT_FDCWD, "soft", AT_FDCWD, "x", 1), CALL(newfstatat, AT_FDCWD, "soft", &status, 1), CALL(faccessat2, AT_FDCWD, "soft", 0, 1);
  CALL(fchownat, AT_FDCWD, "soft", -1, -1, 1), CALL(utimensat, AT_FDCWD, "soft", 0, 1);

  int fd = TRY(open, ".", O_TMPFILE | O_RDWR, 0640);
  write(fd, "unnamed", 7), SHOW(STAT(fd).st_nlink), SHOW(status.st_mode), sprintf(path, "/proc/self/fd/%d", fd), CALL(read, open(path, 0), text, 99);
  CALL(linkat, AT_FDCWD, path, AT_FDCWD, "named", AT_SYMLINK_FOLLOW), SHOW(STAT(open("named", 0)).st_size), unlink("named");
  CALL(linkat, AT_FDCWD, path, AT_FDCWD, "named", AT_SYMLINK_FOLLOW), CALL(open, ".", O_TMPFILE, 0), CALL(open, "hard", O_TMPFILE | O_RDWR, 0);
  sprintf(path, "/proc/self/fd/%d", open(".", O_TMPFILE | O_RDWR | O_EXCL, 0600)), CALL(linkat, AT_FDCWD, path, AT_FDCWD, "x", AT_SYMLINK_FOLLOW);

  struct statfs system;
  fd = mkstemp(memory), CALL(rename, memory, "x"), CALL(link, memory, "x"), CALL(fsync, fd), unlink(memory), fstatfs(fd, &system), SHOW(system.f_type);
  fd = open("hard", O_PATH | O_RDWR | O_TRUNC), SHOW(STAT(fd).st_size), CALL(fsync, fd), CALL(fchmod, fd, 0), CALL(lseek, fd, 0, 0);
  CALL(flock, fd, 1), CALL(fcntl, fd, F_SETFL, 0), SHOW(ready(fd, POLLIN, 0)), CALL(dup2, fd, 90), TRY(mmap, 0, 1, PROT_READ, MAP_PRIVATE, fd, 0);
  CALL(open, "/dev/null", O_DIRECTORY), CALL(open, "/dev/null", O_CREAT | O_EXCL, 0);
}

static void details(void) {
  int fd = file_with("dated", "");
  struct timespec old[] = {{1000}, {2000}};
  futimens(fd, old), SHOW(STAT(fd).st_atime), SHOW(status.st_mtime), SHOW(status.st_ctime > 2000), ftruncate(fd, 0), SHOW(STAT(fd).st_mtime > 2000);
  SHOW(status.st_atime), old[0].tv_nsec = -1, CALL(utimensat, fd, 0, old, 0);
  struct timespec before = status.st_ctim;
  usleep(20000), rename("dated", "moved"), fstat(fd, &status), SHOW(memcmp(&before, &status.st_ctim, sizeof before) != 0);
  ftruncate(fd, 99 * PAGE), SHOW(STAT(fd).st_blocks), pwrite(fd, "x", 1, 20 * PAGE), SHOW(STAT(fd).st_blocks), fsync(fd);
  fallocate(fd, 0, 20 * PAGE, 9 * PAGE), SHOW(STAT(fd).st_blocks), ftruncate(fd, 25 * PAGE + 1), SHOW(STAT(fd).st_blocks);
  fallocate(fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 21 * PAGE + 1, 2 * PAGE), SHOW(STAT(fd).st_blocks);
  mkdir("top", 0777), mkdir("top/a", 0777), file_with("top/b", ""), SHOW(STAT(open("top", 0)).st_nlink);
  SHOW(STAT(open(self, 0)).st_mode & 0755), *strrchr(strcpy(text, self), '/') = 0, SHOW(STAT(open(text, 0)).st_mode & 0755);

  struct dirent **entries;
  int count = scandir("/proc/self/fd", &entries, 0, 0);
  dup2(socket(AF_UNIX, SOCK_STREAM, 0), 91), SHOW(scandir("/proc/self/fd", &entries, 0, 0) - count), readlink("/proc/self/fd/91", empty(), 8), TEXT(text);
  read(open("/proc/self/status", 0), empty(), 4000), SHOW(atoi(strstr(text, "\nPid:") + 5) == getpid()), SHOW(atoi(strstr(text, "Threads:") + 8));
  read(open("/proc/uptime", 0), empty(), 99), SHOW(atof(text) > 0);
}

void corners(void) { streams(), mapped(), waits(), names(), details(); }

#include "calls.h"
#include <linux/futex.h>
#include <sys/file.h>

enum { PAGE = 4096, BOTH = PROT_READ | PROT_WRITE };
static const long GB = 1L << 30;
static volatile char loaded;

#define SHARED(length, protection, fd, offset) (char *)TRY(mmap, 0, length, protection, MAP_SHARED, fd, offset)
#define FILE_TEXT(fd, offset) pread(fd, empty(), 99, offset), TEXT(text)

// As bbolt does: a read-only mapping that is far larger than the file, and follows its writes.
static void following(void) {
  int fd = open("db", O_RDWR | O_CREAT, 0666);
  write(fd, "first", 6);
  char *area = SHARED(10 * GB, PROT_READ, fd, 0);
  TEXT(area), pwrite(fd, "F", 1, 0), TEXT(area), SHOW(area[PAGE - 1]), CHILD(loaded = area[PAGE]), CHILD(*area = 1);
  pwrite(fd, "far", 4, 5 * GB), TEXT(area + 5 * GB), SHOW(area[GB]), CALL(write, 1, area, 5), puts("");
  CALL(madvise, area, PAGE, MADV_DONTNEED), TEXT(area), CALL(madvise, area, 10 * GB, MADV_RANDOM);
  ftruncate(fd, 2), TEXT(area), CHILD(loaded = area[5 * GB]), ftruncate(fd, 6 * GB), SHOW(area[5 * GB]);
  CHILD(pwrite(fd, "child", 6, 0)), TEXT(area), unlink("db"), close(fd), TEXT(area);
  CALL(munmap, area, 10 * GB), CHILD(loaded = *area);
}

static void storing(void) {
  int fd = open("log", O_RDWR | O_CREAT, 0666), reader = open("log", O_RDONLY);
  ftruncate(fd, 3 * PAGE + 10);
  char *area = SHARED(4 * PAGE, BOTH, fd, 0);
  strcpy(area, "stored"), FILE_TEXT(reader, 0), strcpy(area + PAGE - 2, "across"), FILE_TEXT(reader, PAGE - 2);
  *area = 'S', pwrite(fd, "T", 1, 1), TEXT(area), FILE_TEXT(reader, 0), CALL(pread64, fd, area + 2 * PAGE, 7, 0), FILE_TEXT(fd, 2 * PAGE);
  CALL(msync, area, 4 * PAGE, MS_SYNC), CALL(msync, area, 1, MS_ASYNC), CALL(msync, area + 1, 1, MS_SYNC);
  CALL(msync, area, 1, MS_SYNC | MS_ASYNC), CALL(msync, area, 1, 64);
  strcpy(area, "parent"), CHILD(TEXT(area), strcpy(area, "child")), TEXT(area), CHILD(strcpy(area, "killed"), raise(SIGKILL)), TEXT(area);
  CALL(mprotect, area + PAGE, PAGE, PROT_READ), CHILD(area[PAGE] = 1), area[0] = area[2 * PAGE] = 'x';
  CALL(mprotect, area, 2 * PAGE, PROT_NONE), CHILD(loaded = *area), CALL(mprotect, area, 2 * PAGE, BOTH), strcpy(area + PAGE, "again");
  CALL(munmap, area + PAGE, PAGE), FILE_TEXT(fd, PAGE), CALL(msync, area, 3 * PAGE, MS_SYNC), TEXT(area + 2 * PAGE);
  TRY(mmap, area, PAGE, BOTH, MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0), strcpy(area, "private"), FILE_TEXT(fd, 0);
  area = (char *)TRY(mremap, area + 2 * PAGE, 2 * PAGE, 99 * PAGE, MREMAP_MAYMOVE), TEXT(area), *area = 'M', FILE_TEXT(fd, 2 * PAGE);
  SHOW(TRY(mremap, area, 99 * PAGE, PAGE, 0) == (long)area), CALL(munmap, area, PAGE);
  area = SHARED(PAGE, PROT_READ, reader, 0), CALL(mprotect, area, PAGE, BOTH), munmap(area, PAGE);
  TRY(mmap, 0, PAGE, BOTH, MAP_SHARED_VALIDATE | MAP_SYNC, fd, 0);

  // Two processes map one page at different addresses, and meet at a futex in it.
  int pid = fork();
  volatile int *word = (int *)((char *)mmap(0, pid ? PAGE : 3 * PAGE, BOTH, MAP_SHARED, fd, pid ? 2 * PAGE : 0) + (pid ? 64 : 2 * PAGE + 64));
  if (!pid) usleep(2000), *word = 1, RAW(SYS_futex, word, FUTEX_WAKE, 1), _exit(0);
  while (*word == 0) RAW(SYS_futex, word, FUTEX_WAIT, 0, 0);
  ended(pid), close(fd), close(reader);
}

static void space(void) {
  int fd = open("sparse", O_RDWR | O_CREAT, 0666);
  CALL(pwrite64, fd, "abcdef", 6, 20 * GB), CALL(fsync, fd), CALL(pread64, fd, empty(), 9, GB), SHOW(text[8]);
  CALL(fallocate, fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, 20 * GB + 2), FILE_TEXT(fd, 20 * GB + 2), SHOW(pread(fd, text, 9, 20 * GB) + text[1]);
  CALL(fallocate, fd, FALLOC_FL_PUNCH_HOLE, 0, 1), CALL(ftruncate, fd, 0), CALL(write, fd, "abcdef", 6);
  CALL(fallocate, fd, FALLOC_FL_KEEP_SIZE, 0, 9999), CALL(lseek, fd, 0, SEEK_END), CALL(fallocate, fd, FALLOC_FL_ZERO_RANGE, 3, 7);
  CALL(lseek, fd, 0, SEEK_END), FILE_TEXT(fd, 0), CALL(lseek, fd, 1, SEEK_DATA), CALL(lseek, fd, 1, SEEK_HOLE), CALL(lseek, fd, 10, SEEK_DATA);
  CALL(sync_file_range, fd, 0, 0, SYNC_FILE_RANGE_WRITE), CALL(sync_file_range, fd, 0, 0, 64), CALL(sync_file_range, CLOSED, 0, 0, 0);
  CALL(readahead, fd, 0, 9), CALL(readahead, CLOSED, 0, 9), CALL(syncfs, CLOSED);
  if (!strcmp(getenv("HOME") ?: "", "/run/home")) CALL(sync);
  else puts("sync() = 0"); // It cannot fail, and would write back all of the host's files.
  CALL(pwritev2, fd, (&(struct iovec){"XY", 2}), 1, 0, 0, RWF_DSYNC), FILE_TEXT(fd, 0), close(fd);
  int idle = RAW(SYS_eventfd2, 0, 0);
  CALL(preadv2, idle, (&(struct iovec){text, 8}), 1, -1, 0, RWF_NOWAIT), close(idle);

  fd = open("sparse", O_RDWR | O_SYNC), SHOW(fcntl(fd, F_GETFL) & O_SYNC), CALL(write, fd, "s", 1), close(fd);
  char *aligned = aligned_alloc(PAGE, PAGE);
  fd = open("sparse", O_RDWR | O_DIRECT), CALL(pread64, fd, aligned, PAGE, 0), TEXT(aligned), CALL(pwrite64, fd, aligned, PAGE, PAGE);
  CALL(pwrite64, fd, aligned, 100, 0), CALL(pwrite64, fd, aligned, PAGE, 1), CALL(pread64, fd, aligned, 100, 0), SHOW(fcntl(fd, F_GETFL) & O_DIRECT);
  CALL(fcntl, fd, F_SETFL, 0), CALL(pwrite64, fd, aligned, 100, 0), CALL(fcntl, fd, F_SETFL, O_DIRECT), CALL(pwrite64, fd, aligned, 100, 0), close(fd);
}

#define RANGE(type, start, length) (&(struct flock){type, SEEK_SET, start, length})

static void holder(int fd, int command, int type, long start, long length) {
  struct flock range = *RANGE(type, start, length);
  CALL(fcntl, fd, command, &range), SHOW(range.l_type), SHOW(range.l_start), SHOW(range.l_len);
  SHOW(range.l_pid > 0 ? range.l_pid == getppid() : range.l_pid);
}

static void ranges(void) {
  int fd = open("locked", O_RDWR | O_CREAT, 0666), reader = open("locked", O_RDONLY), ready[2];
  CALL(fcntl, reader, F_SETLK, RANGE(F_WRLCK, 0, 1)), CALL(fcntl, fd, F_SETLK, RANGE(7, 0, 1)), CALL(fcntl, fd, F_SETLK, RANGE(F_RDLCK, -1, 1));
  fcntl(fd, F_SETLK, RANGE(F_WRLCK, 0, 10)), fcntl(fd, F_SETLK, RANGE(F_WRLCK, 20, -10)), CHILD(holder(fd, F_GETLK, F_RDLCK, 15, 1));
  fcntl(fd, F_SETLK, RANGE(F_RDLCK, 5, 5)), fcntl(fd, F_SETLK, RANGE(F_UNLCK, 12, 2)), fcntl(fd, F_SETLK, RANGE(F_RDLCK, 99, 0));
  CHILD(for (int at = 4; at < 16; at += 2) holder(fd, F_GETLK, F_WRLCK, at, 1); holder(fd, F_GETLK, F_WRLCK, GB, 1));
  CHILD(CALL(fcntl, fd, F_SETLK, RANGE(F_RDLCK, 5, 5)), CALL(fcntl, fd, F_SETLK, RANGE(F_RDLCK, 4, 2)), CALL(flock, fd, LOCK_EX | LOCK_NB));
  close(reader), CHILD(CALL(fcntl, fd, F_SETLK, RANGE(F_WRLCK, 0, 0))); // Closing any descriptor releases them.

  int other = open("locked", O_RDWR);
  CALL(fcntl, other, F_OFD_SETLK, RANGE(F_WRLCK, 0, 3)), CALL(fcntl, fd, F_OFD_SETLK, RANGE(F_RDLCK, 2, 3));
  CALL(fcntl, other, F_SETLK, RANGE(F_RDLCK, 2, 3)), holder(fd, F_OFD_GETLK, F_RDLCK, 0, 0), close(dup(other)), holder(fd, F_GETLK, F_RDLCK, 0, 0);
  close(other), CALL(fcntl, fd, F_OFD_SETLKW, RANGE(F_RDLCK, 2, 3)), fcntl(fd, F_OFD_SETLK, RANGE(F_UNLCK, 0, 0));

  // Each waits for the other's byte. The one that comes second is refused, and the other goes on.
  pipe(ready), fcntl(fd, F_SETLK, RANGE(F_WRLCK, 0, 1));
  int pid = fork(), child = 0;
  if (!pid) fcntl(fd, F_SETLK, RANGE(F_WRLCK, 1, 1)), write(ready[1], "", 1), _exit(fcntl(fd, F_SETLKW, RANGE(F_WRLCK, 0, 1)) ? errno : 0);
  read(ready[0], text, 1);
  int own = fcntl(fd, F_SETLKW, RANGE(F_WRLCK, 1, 1)) ? errno : 0;
  close(fd), waitpid(pid, &child, 0), SHOW(own + WEXITSTATUS(child) == EDEADLK);
}

void disk(void) { following(), storing(), space(), ranges(); }

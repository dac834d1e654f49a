/* The operating system as the server sees it: waits, processes, clocks, randomness and syncs. */
#include "shared.h"
#include <fcntl.h>
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>

static int fail(int number) {
  errno = number;
  return -1;
}

/* Waiting. Background processes have no timeouts: they would fill every run with idle steps. */

static int wait_once(int64_t us) {
  before_wait();
  yield(WAITING, us >= 0 && self->connection ? machine->steady + us : 0);
  self->blockers[0] = 0;
  return self->wake_at && self->wake_at <= machine->steady ? 0 : fail(EINTR);
}

/* A background process sleeps only to poll for another one, and a boot takes no time. */
static int nap(int64_t us) {
  if (self->connection) return wait_once(us);
  yield(POLLING, 0);
  return 0;
}

REPLACES int epoll_wait(int set, struct epoll_event *events, int most, int ms) {
  int ready = REAL(epoll_wait)(set, events, most, 0);
  if (ready || !ms) return ready;
  return is_recovery_polling() ? nap(ms * 1000LL) : wait_once(ms * 1000LL);
}

REPLACES int select(int count, fd_set *in, fd_set *out, fd_set *errors, struct timeval *limit) {
  int64_t us = limit ? limit->tv_sec * 1000000LL + limit->tv_usec : -1;
  if (count == 0) return nap(us);
  int ready = REAL(select)(count, in, out, errors, &(struct timeval){0, 0});
  return ready ? ready : wait_once(us);
}

REPLACES int nanosleep(const struct timespec *span, struct timespec *rest) {
  if (!self) return REAL(nanosleep)(span, rest);
  return nap(span->tv_sec * 1000000LL + span->tv_nsec / 1000);
}

REPLACES int sem_wait(sem_t *semaphore) {
  while (sem_trywait(semaphore) < 0) yield(ON_SEMAPHORE, 0);
  return 0;
}

REPLACES int sem_post(sem_t *semaphore) {
  if (self) EACH_PROCESS(one) if (one->state == ON_SEMAPHORE) one->state = RUNNABLE;
  return REAL(sem_post)(semaphore);
}

/* Sockets. The size of the kernel's buffers must not decide when another process runs. */

REPLACES ssize_t send(int socket, const void *bytes, size_t count, int flags) {
  ssize_t sent;
  while ((sent = REAL(send)(socket, bytes, count, flags | MSG_DONTWAIT)) < 0 && errno == EAGAIN) {
    if (!self) break;
    yield(NEEDS_SOCKET, 0);
  }
  return sent;
}

REPLACES ssize_t recv(int socket, void *bytes, size_t count, int flags) {
  ssize_t got;
  while ((got = REAL(recv)(socket, bytes, count, flags)) < 0 && errno == EAGAIN) {
    if (!self || !self->has_input) break;
    yield(NEEDS_SOCKET, 0);
  }
  return got;
}

/* Processes. Pids and signals exist only in our table, so the server cannot signal the host. */

REPLACES pid_t fork(void) {
  if (!self) return REAL(fork)();
  Process *child = add_process(machine->connecting);
  machine->connecting = 0;
  if (!child) return fail(EAGAIN);
  pid_t real_pid = REAL(fork)();
  /* The server would carry on without the process, and the run would not be reproducible. */
  if (real_pid < 0) abort();
  if (real_pid > 0) {
    child->real_pid = real_pid;
    return child->pid;
  }
  enter_process(child);
  if (child->connection) on_client_process();
  return 0;
}

REPLACES pid_t getpid(void) { return self ? self->pid : syscall(SYS_getpid); }
REPLACES pid_t setsid(void) { return getpid(); }

REPLACES int kill(pid_t pid, int number) {
  if (!self) return REAL(kill)(pid, number);
  /* A negative number names a group, and each process is alone in its own. */
  Process *target = find_process(abs(pid));
  if (!target) return fail(ESRCH);
  if (number == 0) return 0;
  if (target != self) signal_process(target, number);
  else if (number != SIGURG) raise(number);
  return 0;
}

REPLACES pid_t waitpid(pid_t which, int *status, int options) {
  if (!self) return REAL(waitpid)(which, status, options);
  while (REAL(waitpid)(-1, NULL, WNOHANG) > 0) continue;
  EACH_PROCESS(one) {
    if (one->state != EXITED || one->parent != self->pid) continue;
    one->state = FREE;
    *status = one->exit_code << 8;
    return one->pid;
  }
  return 0;
}

REPLACES void _exit(int code) {
  if (self) leave_process(code);
  for (;;) syscall(SYS_exit_group, code);
}

REPLACES void exit(int code) { _exit(code); }

/* Shared memory. The snapshot holds all of it, and none outlives a killed server. */

REPLACES void *mmap(void *address, size_t size, int access, int flags, int file, off_t offset) {
  if (!self || self->parent != 1 || !machine->uses_arena || !(flags & MAP_SHARED))
    return (void *)syscall(SYS_mmap, address, size, access, flags, file, offset);
  size_t start = machine->arena_used, end = (start + size + 0xffff) & ~(size_t)0xffff;
  if (end > ARENA_BYTES) return errno = ENOMEM, MAP_FAILED;
  machine->arena_used = end;
  return arena + start;
}

REPLACES int shmget(key_t key, size_t size, int flags) { return 1; }
REPLACES int shmctl(int id, int command, struct shmid_ds *status) { return 0; }
REPLACES int shmdt(const void *address) { return 0; }
REPLACES void *shmat(int id, const void *address, int flags) {
  return mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
}

/* Time. Each reading by a client's process takes a microsecond, so no two readings are equal. */

static int64_t read_wall(void) { return self->connection ? machine->wall++ : machine->wall; }

REPLACES int clock_gettime(clockid_t clock, struct timespec *now) {
  if (!self) return syscall(SYS_clock_gettime, clock, now);
  int64_t us = clock == CLOCK_REALTIME ? read_wall() : machine->steady;
  *now = (struct timespec){us / 1000000, us % 1000000 * 1000};
  return 0;
}

int read_time_of_day(struct timeval *now, void *zone) __asm__("gettimeofday");
REPLACES int read_time_of_day(struct timeval *now, void *zone) {
  struct timespec exact;
  clock_gettime(CLOCK_REALTIME, &exact);
  *now = (struct timeval){exact.tv_sec, exact.tv_nsec / 1000};
  return 0;
}

REPLACES time_t time(time_t *copy) {
  time_t now = machine ? machine->wall / 1000000 : 0;
  return copy ? *copy = now : now;
}

int set_alarm(int which, const struct itimerval *to, struct itimerval *old) __asm__("setitimer");
REPLACES int set_alarm(int which, const struct itimerval *to, struct itimerval *old) {
  int64_t us = to->it_value.tv_sec * 1000000LL + to->it_value.tv_usec;
  self->alarm_at = us && self->connection ? machine->steady + us : 0;
  return 0;
}

/* Randomness: OpenSSL's, and libuuid's for the extension uuid-ossp. */

REPLACES int RAND_status(void) { return 1; }
REPLACES int RAND_poll(void) { return 1; }
REPLACES int RAND_bytes(unsigned char *bytes, int count) {
  for (int i = 0; i < count; i++) bytes[i] = draw();
  return 1;
}

static void mark_uuid(unsigned char *id, int version) {
  id[6] = (id[6] & 0x0f) | version << 4;
  id[8] = (id[8] & 0x3f) | 0x80;
}

REPLACES void uuid_generate_random(unsigned char *id) {
  RAND_bytes(id, 16);
  mark_uuid(id, 4);
}

REPLACES void uuid_generate_time(unsigned char *id) {
  /* Tenths of a microsecond since 1582, with the low part first. */
  uint64_t ticks = read_wall() * 10 + 0x01b21dd213814000u;
  static const int shifts[] = {24, 16, 8, 0, 40, 32, 56, 48};
  for (int i = 0; i < 8; i++) id[i] = ticks >> shifts[i];
  RAND_bytes(id + 8, 8);
  mark_uuid(id, 1);
}

/* Syncs go to the simulated disk, through the stand-in; the real disk is not synced. */

REPLACES int fsync(int file) { return machine->has_synced = true, 0; }
REPLACES int fdatasync(int file) { return fsync(file); }
REPLACES int syncfs(int file) { return fsync(file); }
REPLACES int sync_file_range(int file, off_t from, off_t count, unsigned flags) { return 0; }

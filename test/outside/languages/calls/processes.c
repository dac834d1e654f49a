#include "calls.h"
#include <asm/prctl.h>
#include <linux/futex.h>
#include <linux/membarrier.h>
#include <sched.h>
#include <semaphore.h>
#include <sys/prctl.h>
#include <sys/shm.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

static int word, other, status;
static __thread int own;

static void *sleeper(void *bits) { return own = 5, (void *)RAW(SYS_futex, &word, FUTEX_WAIT_BITSET_PRIVATE, 0, 0, 0, bits); }
static void *leaver(void *unused) { return SHOW(gettid() != getpid()), puts("exit() ends one thread"), (void *)RAW(SYS_exit, 0); }
static void *receiver(void *unused) {
  RAW(SYS_rt_sigsuspend, BIT(SIGHUP), 8);
  return (void *)(long)handled;
}
static long joined(pthread_t thread) {
  void *result;
  return pthread_join(thread, &result), (long)result;
}

// Returns when the new thread waits on `other`.
static pthread_t parked(long bits) {
  pthread_t thread;
  pthread_create(&thread, 0, sleeper, (void *)bits);
  while (RAW(SYS_futex, &word, FUTEX_CMP_REQUEUE_PRIVATE, 0, 1, &other, 0) != 1) usleep(100);
  return thread;
}

void threads(void) {
  CALL(futex, &word, FUTEX_WAIT, 1, 0), CALL(futex, &word, FUTEX_WAIT, 0, MS(1)), CALL(futex, &word, FUTEX_WAIT, 0, INVALID_TIME);
  CALL(futex, BAD, FUTEX_WAIT, 0, 0), CALL(futex, (char *)&word + 1, FUTEX_WAIT, 0, 0), CALL(futex, &word, FUTEX_WAKE, 1);
  CALL(futex, &word, FUTEX_WAIT_BITSET, 0, MS(0), 0, 0), CALL(futex, &word, FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME, 0, MS(5000), 0, -1);
  CALL(futex, &word, FUTEX_CMP_REQUEUE, 1, 1, &other, 9);
  interrupt_often(1), CALL(futex, &word, FUTEX_WAIT, 0, 0), interrupt_often(0);
  pthread_t a = parked(1), b = parked(2), c = parked(2), d = parked(2);
  CALL(futex, &other, FUTEX_WAKE_BITSET_PRIVATE, 9, 0, 0, 4), CALL(futex, &other, FUTEX_WAKE_BITSET_PRIVATE, 9, 0, 0, 1), SHOW(joined(a));
  CALL(futex, &other, FUTEX_WAKE_PRIVATE, 1), SHOW(joined(b));
  CALL(futex, &word, FUTEX_WAKE_OP_PRIVATE, 1, 1, &other, FUTEX_OP(FUTEX_OP_ADD, 3, FUTEX_OP_CMP_NE, 0)), SHOW(other);
  CALL(futex, &word, FUTEX_WAKE_OP_PRIVATE, 1, 1, &other, FUTEX_OP(FUTEX_OP_XOR, 1, FUTEX_OP_CMP_GT, 2)), SHOW(other), SHOW(joined(c));
  CALL(futex, &other, FUTEX_REQUEUE_PRIVATE, 1, 1, &word), SHOW(joined(d)), SHOW(own);
  pthread_create(&a, 0, leaver, 0), joined(a);
  catch(SIGUSR1, 0), RAW(SYS_rt_sigprocmask, SIG_BLOCK, BIT(SIGUSR1), 0, 8);
  pthread_create(&a, 0, receiver, 0), kill(getpid(), SIGUSR1), SHOW(joined(a));
  CHILD(pthread_create(&a, 0, sleeper, (void *)1), puts("exit_group() ends all threads"), RAW(SYS_exit_group, 259));
  long base;
  CALL(arch_prctl, ARCH_GET_FS, &base), SHOW(base == (long)pthread_self()), SHOW(TRY(gettid) == TRY(getpid));
  SHOW(TRY(set_tid_address, &word) == gettid()), CALL(set_robust_list, text, 1), CALL(sched_yield);
  TRY(prctl, PR_CAPBSET_READ, 1), TRY(prctl, PR_CAPBSET_READ, 99);
  CALL(prctl, PR_SET_NAME, "a name that is too long"), CALL(prctl, PR_GET_NAME, empty()), TEXT(text);
  CALL(membarrier, MEMBARRIER_CMD_REGISTER_PRIVATE_EXPEDITED, 0), CALL(membarrier, MEMBARRIER_CMD_PRIVATE_EXPEDITED, 0);
}

static void script(char *name, char *content, int mode) {
  int fd = creat(name, mode);
  write(fd, content, strlen(content)), close(fd);
}

static void executions(void) {
  char *arguments[] = {"calls", "executed", "two words", "", 0}, *environment[] = {"NAME=value", 0};
  script("plain", "#!/bin/sh\n", 0644), script("garbage", "text", 0755), script("lost", "#!/absent\n", 0755);
  script("script", "#!/bin/sh -e\necho \"  $0 got $1\"; false; echo more\n", 0755);
  CALL(execve, "no", arguments, 0), CALL(execve, "plain", arguments, 0), CALL(execve, "garbage", arguments, 0);
  CALL(execve, "lost", arguments, 0), CALL(execve, ".", arguments, 0), CALL(execve, self, BAD, 0);
  dup2(1, 20), dup3(1, 21, O_CLOEXEC), catch(SIGUSR1, 0), signal(SIGUSR2, SIG_IGN);
  CHILD(CALL(execve, self, arguments, environment)), CHILD(CALL(execve, "./script", arguments, 0));
}

void processes(void) {
  int p[2], me = getpid(), child;
  siginfo_t info;
  CALL(wait4, -1, 0, 0, 0), CALL(waitid, P_ALL, 0, &info, WEXITED, 0), pipe(p), catch(SIGCHLD, SA_RESTART);
  if (!(child = RAW(SYS_fork))) read(p[0], text, 1), word = 1, _exit(TRY(getppid) == me ? 3 : 4);
  puts("fork() has returned"), CALL(wait4, child, &status, WNOHANG, 0), CALL(wait4, me, 0, 0, 0), CALL(wait4, child, 0, 0x100, 0);
  CALL(waitid, P_PID, child, &info, WEXITED | WNOHANG, 0), SHOW(info.si_pid), CALL(waitid, P_PID, child, &info, 0, 0), write(p[1], "x", 1);
  CALL(waitid, P_PID, child, &info, WEXITED | WNOWAIT, 0), SHOW(info.si_pid == child), SHOW(info.si_code), SHOW(info.si_status);
  CALL(kill, child, 0), SHOW(TRY(wait4, -1, &status, 0, text) == child), SHOW(status), SHOW(word), CALL(kill, child, 0);
  SHOW(handled), SHOW(last.si_code), SHOW(last.si_status), SHOW(last.si_pid == child);
  if (!(child = RAW(SYS_clone, SIGCHLD))) for (;;) pause();
  puts("clone() has returned"), CALL(setpgid, child, child), SHOW(TRY(getpgid, child) == child), CALL(kill, -child, SIGKILL);
  CALL(waitid, P_PGID, child, &info, WEXITED, 0), SHOW(info.si_code), SHOW(info.si_status), CALL(getpgid, child);
  if (!(child = vfork())) _exit(5);
  puts("vfork() has returned"), ended(child);
  extern int posix_spawn(int *, char *, void *, void *, char **, char **);
  SHOW(posix_spawn(&child, "absent", 0, 0, (char *[]){"absent", 0}, 0)); // the child reports through shared memory
  CHILD(SHOW(TRY(setsid) == getpid()), SHOW(TRY(getsid, 0) == getpid()), SHOW(TRY(getpgrp) == getpid()), TRY(setsid));
  signal(SIGCHLD, SIG_IGN);
  if (!fork()) _exit(0);
  CALL(wait4, -1, 0, 0, 0), signal(SIGCHLD, SIG_DFL), executions();
}

#define MAP(address, size, flags) TRY(mmap, address, size, PROT_READ | PROT_WRITE, MAP_ANONYMOUS | (flags), -1, 0)

static void segments(void) {
  struct shmid_ds about;
  int key = 0x5c000000 + getpid();
  CALL(shmget, key, 56, 0), CALL(shmget, key, 0, IPC_CREAT | 0600);
  int id = TRY(shmget, key, 56, IPC_CREAT | IPC_EXCL | 0600);
  CALL(shmget, key, 56, IPC_CREAT | IPC_EXCL | 0600), CALL(shmget, key, 57, 0), SHOW(TRY(shmget, key, 0, 0) == id);
  char *area = (char *)TRY(shmat, id, 0, 0);
  SHOW(area[4095]), CHILD(area[4095] = 7, shmctl(id, IPC_STAT, &about), SHOW(about.shm_nattch)), SHOW(area[4095]);
  CALL(shmctl, id, IPC_STAT, &about), SHOW(about.shm_nattch), SHOW(about.shm_segsz), SHOW(about.shm_cpid == getpid());
  *area = 3, CALL(shmdt, area + 1), CALL(shmdt, area), CALL(shmdt, area), CALL(shmctl, id, IPC_STAT, BAD);
  area = (char *)TRY(shmat, id, 0, SHM_RDONLY), SHOW(*area), CHILD(*area = 1);
  CALL(shmctl, id, IPC_RMID, 0), CALL(shmget, key, 0, 0), SHOW(*area);
  CALL(shmctl, id, IPC_STAT, &about), SHOW(about.shm_perm.mode), SHOW(about.shm_perm.__key), SHOW(about.shm_perm.uid == getuid());
  CALL(shmdt, area), CALL(shmctl, id, IPC_STAT, &about), TRY(shmat, id, 0, 0), TRY(shmat, -1, 0, 0);
}

void memory(void) {
  segments();
  char *area = (char *)MAP(0, 3 * 4096, MAP_PRIVATE);
  MAP(0, 0, MAP_PRIVATE), MAP(0, 4096, 0), MAP(area + 1, 4096, MAP_PRIVATE | MAP_FIXED), MAP(area, 4096, MAP_PRIVATE | MAP_FIXED_NOREPLACE);
  area[0] = area[4096] = area[8192] = 1, MAP(area, 4096, MAP_PRIVATE | MAP_FIXED), SHOW(area[0]);
  CALL(madvise, area + 4096, 4096, MADV_DONTNEED), SHOW(area[4096]), CALL(madvise, area + 1, 1, MADV_DONTNEED), CALL(madvise, area, 1, 999);
  CALL(madvise, area, 4096, MADV_WILLNEED), CALL(mincore, area + 8192, 4096, text), SHOW(text[0] & 1), CALL(mlock, area, 1), CALL(munlock, area, 1);
  TRY(mremap, area + 1, 4096, 8192, MREMAP_MAYMOVE), area = (char *)TRY(mremap, area, 3 * 4096, 99 * 4096, MREMAP_MAYMOVE), SHOW(area[8192]);
  SHOW(TRY(mremap, area, 99 * 4096, 4096, 0) == (long)area), CALL(mprotect, area, 4096, PROT_READ), CHILD(*area = 1);
  CALL(munmap, area, 4096), CALL(munmap, area + 1, 1), CALL(msync, area, 4096, MS_SYNC), CALL(mincore, area, 4096, text);
  area = (char *)MAP(0, 4096, MAP_SHARED), CHILD(*area = 9), SHOW(*area);
  int fd = open("mapped", O_RDWR | O_CREAT, 0666);
  write(fd, "content", 8), TRY(mmap, 0, 8, PROT_READ, MAP_PRIVATE, CLOSED, 0), TRY(mmap, 0, 8, PROT_READ, MAP_PRIVATE, fd, 1);
  area = (char *)TRY(mmap, 0, 8, PROT_READ | PROT_WRITE, MAP_PRIVATE, fd, 0), TEXT(area), *area = 'C', pread(fd, text, 8, 0), TEXT(text);
  TRY(mmap, 0, 8, PROT_WRITE, MAP_SHARED, open("mapped", O_RDONLY), 0);
  char name[40];
  sprintf(name, "/calls-%d", getpid());
  sem_t *semaphore = sem_open(name, O_CREAT, 0600, 0); // a shared mapping of a file, and a futex between processes
  sem_unlink(name);
  if (!fork()) usleep(2000), sem_post(semaphore), _exit(0);
  SHOW(sem_wait(semaphore)), wait(0);
  long end = TRY(brk, 0), grown = TRY(brk, end + 9000);
  SHOW(grown - end), ((char *)end)[8999] = 1, SHOW(TRY(brk, 1) == grown), TRY(brk, end), TRY(brk, grown), SHOW(((char *)end)[8999]), TRY(brk, end);
}

void machine(void) {
  struct utsname name;
  struct sysinfo system;
  struct rlimit limit;
  unsigned ids[3], core;
  CALL(uname, &name), TEXT(name.sysname), TEXT(name.machine), CALL(uname, BAD), CALL(sysinfo, &system), SHOW(system.totalram > 0);
  SHOW(TRY(getuid) == TRY(geteuid)), SHOW(TRY(getgid) == TRY(getegid)), TRY(getgroups, 0, 0);
  CALL(getresuid, ids, ids + 1, ids + 2), SHOW(ids[2] == getuid()), CALL(getresgid, ids, ids + 1, ids + 2), SHOW(ids[0] == getgid());
  CALL(getrandom, text, 300, 0), CALL(getrandom, text + 300, 300, 1), SHOW(!memcmp(text, text + 300, 300)), CALL(getrandom, text, 1, 64), CALL(getrandom, BAD, 1, 0);
  CALL(setrlimit, RLIMIT_NOFILE, &((struct rlimit){5, 4})), CALL(prlimit64, 0, RLIMIT_NOFILE, &((struct rlimit){20, 30}), 0);
  CALL(getrlimit, RLIMIT_NOFILE, &limit), SHOW(limit.rlim_cur), SHOW(limit.rlim_max), CALL(getrlimit, 99, &limit);
  CALL(dup2, 1, 20), CALL(fcntl, 1, F_DUPFD, 19), CALL(fcntl, 1, F_DUPFD, 19);
  int header[2] = {7, 0};
  CALL(capget, header, text), SHOW(header[0]), CALL(capget, header, text), CALL(capget, BAD, text);
  CALL(getrusage, RUSAGE_SELF, text), CALL(getrusage, 9, text), CALL(getcpu, &core, 0);
  TRY(sched_getaffinity, 0, 128, empty()), SHOW(CPU_ISSET(core, (cpu_set_t *)text)), CALL(sched_getaffinity, 0, 1, text);
  CALL(sched_setaffinity, 0, 128, text), CALL(sched_setaffinity, 0, 128, empty());
  CALL(sched_setscheduler, 0, SCHED_OTHER, &(int){0}), CALL(sched_getscheduler, 0), CALL(sched_getparam, 0, &status), SHOW(status), CALL(sched_get_priority_max, SCHED_FIFO), CALL(sched_get_priority_min, SCHED_OTHER);
  CALL(ioprio_get, 1, 0), CALL(ioprio_get, 0, 0), CALL(ioprio_get, 4, 0), CALL(ioprio_get, 1, 0x7fffffff);
  CALL(setpriority, PRIO_PROCESS, 0, 19), CALL(getpriority, PRIO_PROCESS, 0), CALL(getpriority, 9, 0);
}

/* One process runs at a time: the supervisor gives it the turn, and it gives the turn back. */
#include "shared.h"
#include <limits.h>
#include <linux/futex.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>

Shared *shared;
Machine *machine;
char *arena;
Process *self;
static pid_t real_pid;

/* SplitMix64. */
uint64_t draw(void) {
  uint64_t x = machine->random += 0x9e3779b97f4a7c15u;
  x = (x ^ x >> 30) * 0xbf58476d1ce4e5b9u;
  x = (x ^ x >> 27) * 0x94d049bb133111ebu;
  return x ^ x >> 31;
}

Process *find_process(pid_t pid) {
  EACH_PROCESS(one) if (one->state != FREE && one->pid == pid) return one;
  return NULL;
}

Process *add_process(int connection) {
  int index = 0;
  while (index < machine->process_count && machine->processes[index].state != FREE) index++;
  if (index == MAX_PROCESSES) return NULL;
  if (index == machine->process_count) machine->process_count++;
  Process *process = &machine->processes[index];
  *process = (Process){.state = RUNNABLE, .pid = ++machine->last_pid, .connection = connection};
  process->parent = self ? self->pid : 1;
  return process;
}

void signal_process(Process *process, int number) {
  if (process->state == EXITED) return;
  /* SIGURG only ends a wait: the process then finds its latch set. */
  if (number != SIGURG) process->signals |= 1ull << number;
  process->state = RUNNABLE;
}

static void set_futex(int32_t *word, int32_t value) {
  __atomic_store_n(word, value, __ATOMIC_SEQ_CST);
  syscall(SYS_futex, word, FUTEX_WAKE, INT_MAX, NULL, NULL, 0);
}

void give_turn(Process *process) {
  __atomic_store_n(&shared->supervisor_turn, 0, __ATOMIC_SEQ_CST);
  set_futex(&process->turn, process->real_pid);
}

bool await_turn_back(int ms) {
  struct timespec limit = {0, ms * 1000000L};
  int32_t *word = &shared->supervisor_turn;
  if (!__atomic_load_n(word, __ATOMIC_SEQ_CST))
    syscall(SYS_futex, word, FUTEX_WAIT, 0, &limit, NULL, 0);
  return __atomic_load_n(word, __ATOMIC_SEQ_CST);
}

/* A frozen process stays as it is for later runs; it returns from here only as a copy. */
static void await_turn(void) {
  for (;;) {
    int32_t seen;
    while ((seen = __atomic_load_n(&self->turn, __ATOMIC_SEQ_CST)) != real_pid)
      syscall(SYS_futex, &self->turn, FUTEX_WAIT, seen, NULL, NULL, 0);
    self->turn = 0;
    if (!self->is_frozen) return;
    pid_t copy = REAL(fork)();
    if (copy < 0) syscall(SYS_exit_group, 1);
    if (copy == 0) break;
    while (REAL(waitpid)(copy, NULL, 0) < 0 && errno == EINTR) continue;
  }
  self->real_pid = real_pid = syscall(SYS_getpid);
  self->is_frozen = false;
}

/* The first thing that a new process does. */
void enter_process(Process *process) {
  self = process;
  real_pid = syscall(SYS_getpid);
  await_turn();
}

/* Lets others run. Signals and the alarm arrive when this process has the turn again. */
void yield(enum state state, int64_t wake_at) {
  /* The one real signal, SIGCHLD, must not run its handler out of turn. */
  sigset_t all, before;
  sigfillset(&all);
  bool has_children = self->parent == 1;
  if (has_children) sigprocmask(SIG_SETMASK, &all, &before);
  self->state = state;
  self->wake_at = wake_at;
  set_futex(&shared->supervisor_turn, 1);
  await_turn();
  if (has_children) sigprocmask(SIG_SETMASK, &before, NULL);
  if (state == NEEDS_SOCKET) return;
  if (self->alarm_at && self->alarm_at <= machine->steady) {
    self->alarm_at = 0;
    self->signals |= 1ull << SIGALRM;
  }
  while (self->signals) {
    int number = __builtin_ctzll(self->signals);
    self->signals &= self->signals - 1;
    raise(number);
  }
}

void sleep_for(int64_t us) {
  for (int64_t end = machine->steady + us; machine->steady < end;) yield(WAITING, end);
}

void leave_process(int code) {
  fflush(NULL);
  self->state = EXITED;
  self->exit_code = code;
  Process *parent = find_process(self->parent);
  if (parent) signal_process(parent, SIGCHLD);
  set_futex(&shared->supervisor_turn, 1);
  for (;;) syscall(SYS_exit_group, 0);
}

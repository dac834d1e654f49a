/* What the supervisor and the processes of the server share. See ../README.md for the design. */
#pragma once
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/types.h>
#include <unistd.h>

/* Only replacements of library functions are exported. */
#define REPLACES __attribute__((visibility("default")))
/* The C library's own version of a function that we replace. */
#define REAL(name) \
  ({ static __typeof__(&name) real; real ? real : (real = dlsym(RTLD_NEXT, #name)); })

enum { MAX_PROCESSES = 1200, MAX_BLOCKERS = 8, ARENA_BYTES = 1 << 30 };
enum state { FREE, RUNNABLE, WAITING, POLLING, NEEDS_SOCKET, ON_SEMAPHORE, EXITED };

typedef struct {
  int32_t turn; /* A futex: the real pid of the process that may run. */
  enum state state;
  pid_t real_pid, pid, parent; /* The server only ever sees `pid` and `parent`. */
  int exit_code;
  int connection;   /* 0: a process that serves no client. */
  bool is_frozen;   /* It belongs to the snapshot: it forks a copy to take its turns. */
  bool flushes_log; /* The background writer of the write-ahead log. */
  bool has_input;   /* The supervisor holds bytes that did not fit into the socket. */
  int pauses;       /* How often it may still pause within the present request. */
  uint64_t signals; /* Delivered when it next runs. */
  int64_t wake_at, alarm_at; /* On the steady clock; 0: never. */
  pid_t blockers[MAX_BLOCKERS]; /* The processes whose locks it waits for; ends with 0. */
} Process;

/* Times are microseconds. */
typedef struct {
  int64_t wall, given_wall, steady;
  uint64_t random;
  pid_t last_pid;
  int connecting;  /* The connection that the next `accept` takes. */
  int log_flushes; /* Rounds that the log writer needs to save all asynchronous commits. */
  bool has_synced;
  bool uses_arena; /* The shared memory of this boot goes into the snapshot. */
  size_t arena_used;
  int process_count;
  Process processes[MAX_PROCESSES];
} Machine;

typedef struct {
  int32_t supervisor_turn; /* A futex. */
  Machine machine;
} Shared;

extern Shared *shared;
extern Machine *machine;
extern char *arena;
extern Process *self; /* Null in the supervisor. */

#define EACH_PROCESS(one) \
  for (Process *one = machine->processes; one < machine->processes + machine->process_count; one++)

/* turns.c */
uint64_t draw(void);
Process *find_process(pid_t pid);
Process *add_process(int connection);
void enter_process(Process *process);
void signal_process(Process *process, int number);
void give_turn(Process *process);
bool await_turn_back(int ms);
void yield(enum state state, int64_t wake_at);
void sleep_for(int64_t us);
_Noreturn void leave_process(int code);

/* janitor.c */
void leave_janitor(void);

/* confine.c */
void note_folder(void);

/* files.c */
bool restore_folder(int from_parent, const char *from, const char *to);
void remove_folder(const char *path);

/* postgres.c */
const char *missing_symbol(void);
void on_client_process(void);
bool is_recovery_polling(void);
void before_wait(void);
const char *library_folder(void);
const char *share_folder(void);

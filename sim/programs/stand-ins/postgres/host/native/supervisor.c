/* Takes over the server's process before its `main`, and carries out Node's commands. A boot is a
 * fork that continues into `main`. It ends when Node closes the channel, or dies. */
#include "clients.h"
#include <fcntl.h>
#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>

enum { POLL_MS = 50, MAX_IDLE_POLLS = 400, MAX_TURNS = 200000, MAX_OUTPUT = 64 << 20 };
enum { LOG_WRITER_DELAY_US = 200000, FIRST_PID = 100 };

static Machine frozen;
static char *frozen_arena;

static bool fail(enum reply kind, const char *why) {
  reply(kind, 0, why, strlen(why));
  return false;
}

/* Kills the whole group; the janitor then removes the folder. */
static _Noreturn void clean_up(void) {
  kill(0, SIGKILL);
  _exit(1);
}

/* The state letter and the processor time of a real process; 'Z' if it is gone. */
static char inspect(pid_t pid, long *cpu_ms) {
  char path[32], state = 'Z';
  long user = 0, kernel = 0;
  snprintf(path, sizeof path, "/proc/%d/stat", pid);
  FILE *file = fopen(path, "r");
  if (!file) return state;
  const char *fields = "%*d (%*[^)]) %c %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %ld %ld";
  if (fscanf(file, fields, &state, &user, &kernel) != 3) state = 'Z';
  fclose(file);
  *cpu_ms = (user + kernel) * 1000 / sysconf(_SC_CLK_TCK);
  return state;
}

static bool run_turn(Process *process, long cpu_limit_ms) {
  write_input(process);
  give_turn(process);
  long first_ms = -1, cpu_ms = 0;
  for (int idle = 0; !await_turn_back(POLL_MS);) {
    if (poll(&(struct pollfd){COMMANDS, POLLIN, 0}, 1, 0) > 0) clean_up();
    char state = inspect(process->real_pid, &cpu_ms);
    if (state == 'Z' && !await_turn_back(0)) return fail(FAILED, "one of its processes crashed");
    if (first_ms < 0) first_ms = cpu_ms;
    if (cpu_ms - first_ms > cpu_limit_ms) return reply(ENDLESS, process->connection, "", 0), false;
    idle = state == 'S' ? idle + 1 : 0;
    if (idle > MAX_IDLE_POLLS) return fail(FAILED, "one of its processes hangs in a system call");
  }
  return true;
}

static int64_t deadline(const Process *process) {
  if (process->state != WAITING) return 0;
  int64_t wake_at = process->wake_at, alarm_at = process->alarm_at;
  return alarm_at && (!wake_at || alarm_at < wake_at) ? alarm_at : wake_at;
}

/* The seed decides which of several runnable processes goes first. */
static Process *pick_process(void) {
  Process *picked = NULL;
  int count = 0;
  EACH_PROCESS(one) {
    if (one->state == NEEDS_SOCKET) return one;
    count += one->state == RUNNABLE;
  }
  int skip = count > 1 ? draw() % count : 0;
  EACH_PROCESS(one) if (one->state == RUNNABLE && skip-- == 0) picked = one;
  if (!picked) EACH_PROCESS(one) if (one->state == POLLING) return one;
  return picked;
}

static bool run_until_idle(const Command *command) {
  EACH_PROCESS(one) {
    if (!deadline(one) || deadline(one) > machine->steady) continue;
    one->state = RUNNABLE;
    if (one->flushes_log) machine->log_flushes--;
  }
  size_t output = 0;
  Process *process;
  for (int turns = 0; (process = pick_process()); turns++) {
    if (!run_turn(process, command->cpu_ms)) return false;
    output += read_output(process);
    if (output > MAX_OUTPUT || turns > MAX_TURNS)
      return reply(ENDLESS, process->connection, "", 0), false;
    if (process->state != EXITED) continue;
    if (process->parent == 1 && command->kind != SHUT_DOWN) return fail(FAILED, "it stopped");
    if (process->exit_code > 1) return fail(FAILED, "one of its processes crashed");
  }
  return true;
}

static void report_done(void) {
  int64_t next = 0;
  EACH_PROCESS(one) {
    if (one->flushes_log && one->state == WAITING && !one->wake_at && machine->log_flushes > 0)
      one->wake_at = machine->steady + LOG_WRITER_DELAY_US;
    if (deadline(one) && (!next || deadline(one) < next)) next = deadline(one);
  }
  double facts[] = {next, machine->has_synced};
  reply(DONE, 0, facts, sizeof facts);
}

/* All processes wait for their turn, so none of them writes anything more. */
static void stop_processes(void) {
  EACH_PROCESS(one) {
    bool is_alive = one->state != FREE && one->state != EXITED;
    if (is_alive && !one->is_frozen) kill(one->real_pid, SIGKILL);
  }
  drop_clients();
  machine->process_count = machine->log_flushes = machine->connecting = 0;
  while (waitpid(-1, NULL, WNOHANG) > 0) continue;
}

static const char *socket_path(void) { return machine->uses_arena ? "frozen" : "booted"; }

/* Returns true in the new process. */
static bool boot(bool uses_arena) {
  stop_processes();
  unlink("data/postmaster.pid");
  machine->uses_arena = uses_arena;
  Process *process = add_process(0);
  pid_t real_pid = fork();
  if (real_pid < 0) clean_up();
  if (real_pid > 0) return process->real_pid = real_pid, false;
  for (int file = COMMANDS; file <= CACHE; file++) close(file);
  enter_process(process);
  return true;
}

static bool freeze(void) {
  EACH_PROCESS(one) one->is_frozen = true;
  frozen = *machine;
  int access = PROT_READ | PROT_WRITE;
  frozen_arena = mmap(NULL, frozen.arena_used, access, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (frozen_arena == MAP_FAILED) return false;
  madvise(frozen_arena, frozen.arena_used, MADV_DONTFORK);
  memcpy(frozen_arena, arena, frozen.arena_used);
  return restore_folder(AT_FDCWD, "data", "image") && restore_folder(AT_FDCWD, "image", "data");
}

static bool reset(void) {
  stop_processes();
  memcpy(machine, &frozen, offsetof(Machine, processes) + frozen.process_count * sizeof(Process));
  memcpy(arena, frozen_arena, frozen.arena_used);
  return ftruncate(STDERR_FILENO, 0) == 0 && restore_folder(AT_FDCWD, "image", "data");
}

static void set_clocks(const Command *command) {
  /* Each reading has advanced the clock. It goes back only if the node's clock does. */
  bool is_set_back = command->wall < machine->given_wall;
  if (is_set_back || command->wall > machine->wall) machine->wall = command->wall;
  machine->given_wall = command->wall;
  machine->steady = command->steady;
  machine->random = command->seed;
  machine->has_synced = false;
}

static void wake_client(const Command *command) {
  EACH_PROCESS(one) {
    if (one->connection != command->connection || one->state != WAITING) continue;
    one->state = RUNNABLE;
    one->pauses = command->pauses;
  }
}

static bool carry_out(const Command *command, const char *bytes) {
  Process *first = machine->processes;
  switch ((enum command)command->kind) {
    case LOAD:
      return restore_folder(CACHE, bytes, "data") || fail(FAILED, strerror(errno));
    case FREEZE:
      return freeze() || fail(FAILED, strerror(errno));
    case RESET:
      return reset() || fail(FAILED, strerror(errno));
    case BOOT:
      if (!run_until_idle(command)) return false;
      /* The frozen server keeps its socket while a later boot has another. */
      unlink(".s.PGSQL.5432.lock");
      return rename(".s.PGSQL.5432", socket_path()) == 0 || fail(FAILED, strerror(errno));
    case SHUT_DOWN:
      signal_process(first, SIGINT);
      break;
    case OPEN:
      if (!open_client(command->connection, socket_path())) return fail(FAILED, strerror(errno));
      machine->connecting = command->connection;
      queue_input(command->connection, bytes, command->size);
      first->state = RUNNABLE;
      break;
    case BYTES:
      queue_input(command->connection, bytes, command->size);
      wake_client(command);
      break;
    case CLOSE:
      close_input(command->connection);
      wake_client(command);
      break;
    case WAKE:
      break;
  }
  return run_until_idle(command);
}

static void read_exactly(void *bytes, size_t size) {
  for (size_t done = 0; done < size;) {
    ssize_t count = read(COMMANDS, (char *)bytes + done, size - done);
    if (count <= 0) clean_up();
    done += count;
  }
}

static void *share(size_t size) {
  int flags = MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE;
  void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, flags, -1, 0);
  if (memory == MAP_FAILED) _exit(1);
  return memory;
}

__attribute__((constructor)) static void supervise(void) {
  leave_janitor();
  note_folder();
  unsetenv("LD_PRELOAD");
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  signal(SIGPIPE, SIG_IGN);
  shared = share(sizeof *shared);
  arena = share(ARENA_BYTES);
  machine = &shared->machine;
  machine->last_pid = FIRST_PID;
  const char *missing = missing_symbol();
  for (;;) {
    Command command;
    read_exactly(&command, sizeof command);
    char *bytes = calloc(command.size + 1, 1);
    read_exactly(bytes, command.size);
    if (missing) {
      fprintf(stderr, "FATAL:  this build of the server lacks %s\n", missing);
      fail(FAILED, "it cannot be simulated");
    } else {
      set_clocks(&command);
      if (command.kind == BOOT && boot(command.connection)) return;
      if (carry_out(&command, bytes)) report_done();
    }
    free(bytes);
  }
}

// The stepper: an empty process into which the driver (../stepper.ts) loads a program.
//
// A seccomp filter turns the program's system calls into SIGSYS. The handler saves the registers, reports to the
// driver, obeys its commands, and returns into whichever thread the driver names. So all threads of the program share
// one real thread, and fork copies them all. The stepper knows the meaning of few calls: see `on_signal`.
//
// There is no C library, because the thread pointer and the address space belong to the program.
#define _GNU_SOURCE
#include <asm/prctl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/prctl.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <ucontext.h>

// These must agree with ../stepper.ts and ../reports.ts.
enum { COMMANDS = 3, COMMANDS_FAR_END, REPORTS_FAR_END, REPORTS };
enum { WRITE, READ, CALL, FORK, RESULT, RUN, CONTINUE, NEW_CODE, SET_TRAPS, FORESEE };
enum { GAVE_WAY = -100, STUCK = -101, SPINNING = -102, OUT_OF_MEMORY = -103, TRAPPED = -104, CHANGES_CODE = -105 };
enum { MOST_THREADS = 1024, CALL_NUMBERS = 512, MOST_READ = 32768, EPOCH = 1767225600 };

enum { SECOND = 1000000000, CALL_NS = 1000, CLOCK_READ_NS = 100, CLOCK_READS_PER_TURN = 200 };
// For a program under test. Its first readings after a call count 1 ns each, and are a part of the next call's time.
enum { TESTED_READS_PER_TURN = 2000, FREE_READS = 200 };
enum { LOWEST_ADDRESS = 65536, FILE_MAPPINGS_HIGH = 0x1800, EFAULT = 14 };
enum { TICK_US = 4000, TRAP_FLAG = 0x100, RESUME_FLAG = 0x10000, ARITHMETIC_FLAGS = 0xcd5, SA_RESTORER = 0x04000000 };
// Where the kernel notes the size of the XSAVE area in a signal frame.
enum { XSAVE_SIZE_AT = 468 };

static struct thread {
  greg_t registers[NGREG];
  long thread_pointer;
  char fpu[3904];
} threads[MOST_THREADS], *current = threads;

// What the driver sets once.
static struct {
  long most_ticks, most_kilobytes;
  // The memory that is sent along with each call, which saves a round trip. Arguments count from 1; 0 is none.
  struct { unsigned char address_argument, length_argument; unsigned short length; } ahead[CALL_NUMBERS][2];
} settings;

static _Alignas(long) char reports[2 * MOST_READ];
// The one that is being written. `answered_at` is 0 if the thread waits for the driver.
static struct __attribute__((may_alias)) {
  long what, values[6], now, lengths[2], answered_at, answer;
  char bytes[];
} *report = (void *)reports;
static long now, wall_offset, clock_shift, clock_reads_left, thread_pointer, ticks, has_write_failed, quiet_epoll;
static long is_tested, free_reads, has_polled, has_spun;
// What the selects of Go may still cost in this turn (../go-select.ts). It starts at the rest of a thread that spins.
enum { SELECT_NS_PER_TURN = 10000000 };
static long select_budget;
static char scratch[8192], signal_stack[65536];

#define HIDDEN __attribute__((visibility("hidden")))
HIDDEN long real_call(long number, long a, long b, long c, long d, long e, long f);
// Returns the number of bytes that it could not copy: on_signal skips the instruction if it faults.
HIDDEN long copy(void *to, const void *from, long length);
HIDDEN extern const char return_from_signal[], after_real_call[], copy_instruction[];
__asm__("return_from_signal: mov $15, %eax; jmp 1f\n"
        "real_call: mov %rdi, %rax; mov %rsi, %rdi; mov %rdx, %rsi; mov %rcx, %rdx\n"
        "  mov %r8, %r10; mov %r9, %r8; mov 8(%rsp), %r9\n"
        "1: syscall\n"
        "after_real_call: ret\n"
        "copy: mov %rdx, %rcx\n"
        "copy_instruction: rep movsb; mov %rcx, %rax; ret\n"
        ".globl _start\n"
        "_start: and $-16, %rsp; call start");
#define REAL(name, a, b, c) real_call(SYS_##name, (long)(a), (long)(b), (long)(c), 0, 0, 0)

#include "traps.h"

static void leave(void) { REAL(exit_group, 0, 0, 0); }

// Takes bytes from the driver. The end of the pipe means that this process is no longer needed.
static long receive(void *to, long length) {
  static char buffer[65536];
  static long at, end;
  long missed = 0;
  while (length > 0) {
    if (at == end) {
      at = 0;
      end = REAL(read, COMMANDS, buffer, sizeof buffer);
      if (end <= 0) leave();
    }
    long part = length < end - at ? length : end - at;
    missed += copy(to, buffer + at, part);
    to = (char *)to + part, at += part, length -= part;
  }
  return missed;
}

// Adds as much of this memory to the report as is readable.
static void attach(int index, long address, unsigned long length) {
  if (address < LOWEST_ADDRESS) return;
  report->lengths[index] = length - copy(report->bytes + (index ? report->lengths[0] : 0), (void *)address, length);
}

static void begin_report(char *at) {
  report = (void *)at;
  report->lengths[0] = report->lengths[1] = report->answered_at = 0;
}

// Returns the address after it.
static char *end_report(long what) {
  report->what = what, report->now = now;
  return report->bytes + ((report->lengths[0] + report->lengths[1] + 7) & -8);
}

#include "foresight.h"

static void send_report(long what) {
  long size = end_report(what) - reports;
  if (REAL(write, REPORTS, reports, size) != size) leave();
  begin_report(reports);
}

static void describe_call(long number, const greg_t *r) {
  static const char order[] = {REG_RDI, REG_RSI, REG_RDX, REG_R10, REG_R8, REG_R9};
  for (int i = 0; i < 6; i++) report->values[i] = r[(int)order[i]];
  for (int i = 0; i < 2 && number < CALL_NUMBERS; i++) {
    typeof(settings.ahead[0][0]) wanted = settings.ahead[number][i];
    if (!wanted.address_argument) break;
    unsigned long length = wanted.length_argument ? report->values[wanted.length_argument - 1] : wanted.length;
    attach(i, report->values[wanted.address_argument - 1], length < wanted.length ? length : wanted.length);
  }
}

// `pipes`: two new pipes, which become the child's channel.
static void fork_stepper(const long *pipes) {
  long pid = REAL(fork, 0, 0, 0);
  if (pid == 0) {
    REAL(dup2, pipes[0], COMMANDS, 0);
    REAL(dup2, pipes[3], REPORTS, 0);
    REAL(setitimer, ITIMER_PROF, (&(struct itimerval){{0, TICK_US}, {0, TICK_US}}), 0);
  }
  for (int i = 0; i < 4; i++) REAL(close, pipes[i], 0, 0);
  if (pid != 0) send_report(pid);
}

// Returns when the driver has named the thread that runs next.
static void obey(void) {
  for (;;) {
    long command[9], *given = command + 1, padding;
    receive(command, sizeof command);
    switch (command[0]) {
    case WRITE:
      has_write_failed |= receive((void *)given[0], given[1]);
      receive(&padding, -given[1] & 7);
      break;
    case READ:
      attach(0, given[0], given[1]);
      send_report(0);
      break;
    case CALL: {
      long result = real_call(given[1], given[2], given[3], given[4], given[5], given[6], given[7]);
      if (given[0]) *(long *)given[0] = result;
      else send_report(result);
      break;
    }
    case FORK:
      fork_stepper(given);
      break;
    case RESULT:
      threads[given[0]].registers[REG_RAX] = has_write_failed ? -EFAULT : given[1];
      has_write_failed = 0;
      break;
    case NEW_CODE:
      code_from = given[0], code_to = given[1], is_tested = given[2], trap_count = 0;
      break;
    case SET_TRAPS:
      adopt_traps(given[0]);
      break;
    case FORESEE:
      foreseen = (struct foresight){given[0], given[1], given[2], given[3], given[4], given[5]};
      break;
    case CONTINUE:
      return;
    case RUN:
      current = threads + given[0], now = given[1], wall_offset = given[2], quiet_epoll = given[3];
      clock_shift = given[4];
      begin_turn();
      return;
    }
  }
}

// The functions of the vDSO (../vdso.ts). They run as a part of the program, without a trap.
static long read_clock(int is_wall) {
  long number = SYS_sched_yield;
  // A loop that only watches the clock has to let other threads run.
  if (--clock_reads_left < 0) __asm__ volatile("syscall" : "+a"(number) : : "rcx", "r11", "memory");
  if (is_tested && free_reads < FREE_READS) free_reads++;
  else now += CLOCK_READ_NS;
  return now + free_reads + (is_wall ? wall_offset + (long)EPOCH * SECOND : 0);
}

static int vdso_clock_gettime(int clock, struct timespec *to) {
  int is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  int is_processor = clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
  long time = read_clock(is_wall) + (is_wall || is_processor ? 0 : clock_shift * SECOND);
  to->tv_sec = time / SECOND, to->tv_nsec = time % SECOND;
  return 0;
}

static int vdso_gettimeofday(struct timeval *to) {
  long time = read_clock(1);
  if (to) to->tv_sec = time / SECOND, to->tv_usec = time % SECOND / 1000;
  return 0;
}

static long vdso_time(long *to) {
  long seconds = read_clock(1) / SECOND;
  if (to) *to = seconds;
  return seconds;
}

// rdtsc and rdtscp fault (PR_SET_TSC), and count virtual nanoseconds.
static int emulate_rdtsc(greg_t *r) {
  const unsigned char *code = (void *)r[REG_RIP];
  int has_core = code[0] == 0x0f && code[1] == 0x01 && code[2] == 0xf9;
  if (!has_core && !(code[0] == 0x0f && code[1] == 0x31)) return 0;
  now += CLOCK_READ_NS;
  r[REG_RAX] = (unsigned)now, r[REG_RDX] = now >> 32, r[REG_RIP] += has_core ? 3 : 2;
  if (has_core) r[REG_RCX] = 0;
  return 1;
}

// A thread that computes for long is single-stepped for a while. If its registers at each step of a loop repeat
// from round to round, it only waits for another thread. A round may pass that address several times, as when it takes
// two locks. Stopping it at the least of those states is the same whenever the watch began, so runs stay deterministic.
enum { FIRST_WATCHED_STEPS = 1000, WATCHED_STEPS_PER_TICK = 40, EQUAL_ROUNDS = 8, MOST_VISITS = 12, SERVER_PATIENCE = 8 };
static struct { long steps_left, rounds, visits; unsigned long lowest, least, round, last_round; } watch;

static int is_spinning(const greg_t *r, const long *fpu) {
  watch.steps_left--;
  unsigned long state = r[REG_EFL] & ARITHMETIC_FLAGS;
  for (int i = 0; i < REG_EFL; i++) state = state * 1000003 + r[i];
  // Every step counts, because a loop that works may keep its counter in memory while it passes the lowest address.
  if ((unsigned long)r[REG_RIP] > watch.lowest) return watch.round = watch.round * 1000003 + state, 0;
  for (int i = 4; i < 52; i++) state = state * 1000003 + fpu[i]; // The x87 and XMM registers.
  if ((unsigned long)r[REG_RIP] < watch.lowest) watch.lowest = r[REG_RIP], watch.least = -1, watch.visits = 0;
  if (state != watch.least) {
    if (state < watch.least) watch.least = state, watch.rounds = watch.round = 0;
    else watch.round = watch.round * 1000003 + state;
    if (++watch.visits > MOST_VISITS) watch.steps_left = 0;
    return 0;
  }
  if (watch.rounds > 0 && watch.round != watch.last_round) return watch.steps_left = 0;
  watch.last_round = watch.round, watch.round = watch.visits = 0;
  return ++watch.rounds > EQUAL_ROUNDS;
}

// Runs after every TICK_US of processor time. Returns what to report, or 0.
static long on_tick(greg_t *r) {
  struct rusage usage;
  struct pollfd channel = {REPORTS, 0, 0};
  if (REAL(poll, &channel, 1, 0) > 0) leave(); // The driver has died.
  REAL(getrusage, RUSAGE_SELF, &usage, 0);
  if (usage.ru_maxrss > settings.most_kilobytes) return OUT_OF_MEMORY;
  if (watch.steps_left > 0) return 0; // Single steps are slow, and are not the program's time.
  if (++ticks > settings.most_ticks) return STUCK;
  // Real servers compute for long while they start, and rarely spin.
  if (ticks > (is_tested || has_spun ? 1 : SERVER_PATIENCE) && (ticks & (ticks - 1)) == 0) {
    watch.steps_left = FIRST_WATCHED_STEPS + WATCHED_STEPS_PER_TICK * ticks, watch.lowest = -1; // A round may be long.
    r[REG_EFL] |= TRAP_FLAG;
  }
  return 0;
}

// What to report for a signal other than SIGSYS; 0 if the thread just continues.
static long classify(int signal, const siginfo_t *info, greg_t *r, const long *fpu) {
  if (signal == SIGPROF) return on_tick(r);
  if (passing) end_passing(r), ticks = watch.steps_left = 0;
  struct trap *trap = signal == SIGTRAP && info->si_code != TRAP_TRACE ? trap_at(r[REG_RIP] - 1) : 0;
  if (trap) return ticks = watch.steps_left = 0, hit_trap(trap, r) ? TRAPPED : 0;
  if (signal == SIGTRAP && info->si_code == TRAP_TRACE) {
    if (watch.steps_left > 0 && is_spinning(r, fpu)) return has_spun = 1, SPINNING;
    if (watch.steps_left == 0) r[REG_EFL] &= ~TRAP_FLAG;
    return 0;
  }
  if (signal == SIGILL && select_budget < 0) {
    r[REG_RIP] = r[REG_R12]; // The entry of the function, where Go can read the stack.
    return SPINNING;
  }
  if (signal == SIGSEGV && info->si_code == SI_KERNEL && emulate_rdtsc(r)) return --clock_reads_left < 0 ? GAVE_WAY : 0;
  return -signal;
}

static void on_signal(int signal, siginfo_t *info, ucontext_t *context) {
  greg_t *r = context->uc_mcontext.gregs;
  char *fpu = (char *)context->uc_mcontext.fpregs;
  if (r[REG_RIP] == (long)copy_instruction) {
    r[REG_RIP] += 2;
    return;
  }
  long what = signal == SIGSYS ? (unsigned)info->si_syscall : classify(signal, info, r, (long *)fpu);
  if (signal != SIGSYS && what == 0) return;
  if (what == SYS_sched_yield && is_tested && clock_reads_left < 0) what = GAVE_WAY;
  if (what == SYS_mprotect && (r[REG_RDI] >> 32 & ~0x7ff) != FILE_MAPPINGS_HIGH) {
    int is_code = gives_up_traps(r[REG_RDI], r[REG_RSI]);
    r[REG_RAX] = REAL(mprotect, r[REG_RDI], r[REG_RSI], r[REG_RDX]), r[REG_R11] &= ~TRAP_FLAG;
    if (!is_code) return;
    what = CHANGES_CODE;
  }

  // Clear whatever depends on the host or on the watch.
  r[REG_EFL] &= ~(TRAP_FLAG | RESUME_FLAG);
  r[REG_TRAPNO] = r[REG_ERR] = r[REG_CR2] = r[REG_OLDMASK] = 0;
  if (signal == SIGSYS) r[REG_R11] = r[REG_EFL];
  ticks = watch.steps_left = 0;
  // The first such poll of a turn is never reported.
  if (!has_polled && is_idle_poll(what, r, quiet_epoll)) {
    r[REG_RAX] = 0, has_polled = 1, now += CALL_NS;
    return;
  }
  if (what >= 0) describe_call(what, r);
  else if (what != TRAPPED)
    report->values[0] = info->si_code, report->values[1] = (long)info->si_addr, report->values[2] = r[REG_RIP];
  if (answers_alone(what, r)) return;
  // A trap without a pause changes nothing.
  if (what != TRAPPED) foreseen.kinds = 0;

  unsigned fpu_size = *(unsigned *)(fpu + XSAVE_SIZE_AT);
  if (fpu_size > sizeof current->fpu) leave();
  copy(current->registers, r, sizeof current->registers);
  copy(current->fpu, fpu, fpu_size);

  send_report(what);
  obey();

  copy(r, current->registers, sizeof current->registers);
  copy(fpu, current->fpu, fpu_size);
  end_pause(r);
  if (current->thread_pointer != thread_pointer) REAL(arch_prctl, ARCH_SET_FS, thread_pointer = current->thread_pointer, 0);
}

static void catch_signals(void) {
  static const char caught[] = {SIGSYS, SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGPROF};
  // A fault in `copy` has to reach the handler while it runs.
  long blocked = ~(1L << (SIGSEGV - 1) | 1L << (SIGBUS - 1)), none = 0;
  long handle[] = {(long)on_signal, SA_SIGINFO | SA_ONSTACK | SA_NODEFER | SA_RESTORER, (long)return_from_signal, blocked};
  long ignore[] = {(long)SIG_IGN, 0, 0, 0};
  REAL(sigaltstack, (&(stack_t){signal_stack, 0, sizeof signal_stack}), 0, 0);
  for (unsigned i = 0; i < sizeof caught; i++) real_call(SYS_rt_sigaction, caught[i], (long)handle, 0, 8, 0, 0);
  real_call(SYS_rt_sigaction, SIGCHLD, (long)ignore, 0, 8, 0, 0);
  real_call(SYS_rt_sigprocmask, SIG_SETMASK, (long)&none, 0, 8, 0, 0);
}

#define LOAD(field, offset) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field) + offset)
#define RETURN(action) BPF_STMT(BPF_RET, SECCOMP_RET_##action)
#define UNLESS(value, action) BPF_JUMP(BPF_JMP | BPF_JEQ, value, 1, 0), RETURN(action)
#define ALLOW(name) BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_##name, 0, 1), RETURN(ALLOW)

// The program's own munmap is real, except among the mappings of files (../address-space.ts). All other
// real calls come from `real_call`, and none of them can make a socket, start a program or open a file for writing.
static long install_filter(void) {
  struct sock_filter filter[] = {
      LOAD(arch, 0), UNLESS(AUDIT_ARCH_X86_64, KILL_PROCESS),
      LOAD(args, 4), BPF_STMT(BPF_ALU | BPF_AND, ~0x7ffu), BPF_JUMP(BPF_JMP | BPF_JEQ, FILE_MAPPINGS_HIGH, 3, 0),
      LOAD(nr, 0), ALLOW(munmap),
      LOAD(instruction_pointer, 0), UNLESS((unsigned)(long)after_real_call, TRAP),
      LOAD(instruction_pointer, 4), UNLESS((long)after_real_call >> 32, TRAP),
      LOAD(nr, 0), ALLOW(read), ALLOW(write), ALLOW(rt_sigreturn), ALLOW(arch_prctl), ALLOW(mmap), ALLOW(mremap),
      ALLOW(mprotect), ALLOW(munmap),
      ALLOW(madvise), ALLOW(close), ALLOW(pipe), ALLOW(dup2), ALLOW(fork), ALLOW(setitimer), ALLOW(poll),
      ALLOW(getrusage), ALLOW(getcpu), ALLOW(sched_getaffinity), ALLOW(sched_setaffinity), ALLOW(exit_group),
      UNLESS(SYS_open, KILL_PROCESS), LOAD(args, 8), UNLESS(0 /* O_RDONLY */, KILL_PROCESS), RETURN(ALLOW),
  };
  struct sock_fprog program = {sizeof filter / sizeof *filter, filter};
  return REAL(prctl, PR_SET_NO_NEW_PRIVS, 1, 0) ?: REAL(seccomp, SECCOMP_SET_MODE_FILTER, 0, &program);
}

// Greets the driver on standard output, and waits on standard input until it has opened the far ends of the pipes.
__attribute__((used)) static void start(void) {
  int pipes[2];
  long number = SYS_getpid;
  for (int descriptor = COMMANDS; descriptor <= REPORTS; descriptor++) REAL(close, descriptor, 0, 0);
  REAL(pipe, pipes, 0, 0);
  REAL(pipe, pipes, 0, 0);
  REAL(setpgid, 0, 0, 0); // Ctrl-C is for the driver, which may still want to finish a run.
  REAL(prctl, PR_SET_CHILD_SUBREAPER, 1, 0);
  REAL(setrlimit, RLIMIT_CORE, (&(struct rlimit){0, 0}), 0);
  catch_signals();
  long error = REAL(prctl, PR_SET_TSC, PR_TSC_SIGSEGV, 0) ?: install_filter();
  long greeting[] = {error, (long)threads, (long)&settings, (long)scratch, (long)traps, (long)&select_budget,
                     (long)vdso_clock_gettime, (long)vdso_gettimeofday, (long)vdso_time};
  REAL(write, 1, greeting, sizeof greeting);
  if (error || REAL(read, 0, scratch, 1) != 1) leave();
  REAL(close, COMMANDS_FAR_END, 0, 0);
  REAL(close, REPORTS_FAR_END, 0, 0);
  // The first trap. The driver never resumes this thread.
  __asm__ volatile("syscall" : "+a"(number) : : "rcx", "r11", "memory");
}

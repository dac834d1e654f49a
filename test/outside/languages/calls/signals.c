#include "calls.h"
#include <setjmp.h>
#include <sys/signalfd.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/times.h>

static unsigned long set;
static char stack[65536];
static sigjmp_buf back;
static int p[2];

static void on_stack(int signal) {
  stack_t now;
  SHOW((char *)&now > stack && (char *)&now < stack + sizeof stack);
  CALL(sigaltstack, 0, &now), SHOW(now.ss_flags), CALL(sigaltstack, &((stack_t){stack, 0, sizeof stack}), 0);
  CALL(rt_sigprocmask, SIG_BLOCK, 0, &set, 8), SHOW(set);
}
static void on_fault(int signal, siginfo_t *info, void *context) { SHOW(info->si_code), SHOW(info->si_addr), siglongjmp(back, 1); }
static void feed(int signal) { write(p[1], "x", 1); }

static void handlers(void) {
  long action[4] = {(long)SIG_IGN, SA_RESTART, 0, 6}, old[4];
  CALL(rt_sigaction, SIGHUP, action, 0, 8), CALL(rt_sigaction, SIGHUP, 0, old, 8), SHOW(old[0]), SHOW(old[1]), SHOW(old[3]);
  CALL(rt_sigaction, SIGKILL, action, 0, 8), CALL(rt_sigaction, 0, 0, old, 8), CALL(rt_sigaction, 65, 0, old, 8);
  CALL(rt_sigaction, SIGHUP, 0, old, 4), CALL(rt_sigaction, SIGHUP, BAD, 0, 8), CALL(kill, getpid(), SIGHUP), CALL(kill, getpid(), SIGWINCH);
  catch(SIGUSR1, 0), CALL(kill, getpid(), SIGUSR1), SHOW(handled), SHOW(last.si_code), SHOW(last.si_pid == getpid());
  CALL(tgkill, getpid(), gettid(), SIGUSR1), SHOW(last.si_code), CALL(tkill, gettid(), SIGUSR1), SHOW(handled);
  printf("rt_sigreturn() has returned from %d handlers\n", handled);
  CALL(kill, getpid(), 0), CALL(kill, getpid(), 65), CALL(kill, 0x7ffffff0, 0), CALL(tgkill, getpid(), 0x7ffffff0, 0), CALL(tgkill, 0, 0, 0);
  CHILD(catch(SIGUSR1, SA_RESETHAND), raise(SIGUSR1), SHOW(handled), raise(SIGUSR1));
  CHILD(abort()), CHILD(*(volatile int *)BAD = 1), CHILD(signal(SIGSEGV, SIG_IGN), *(volatile int *)BAD = 1), CHILD(__builtin_trap());
  stack_t before;
  CALL(sigaltstack, &((stack_t){stack, 0, 100}), 0), CALL(sigaltstack, &((stack_t){stack, 77, sizeof stack}), 0);
  CALL(sigaltstack, &((stack_t){stack, 0, sizeof stack}), &before), SHOW(before.ss_flags);
  sigaction(SIGUSR2, &(struct sigaction){.sa_handler = on_stack, .sa_flags = SA_ONSTACK, .sa_mask = {{1}}}, 0), raise(SIGUSR2);
  sigaction(SIGSEGV, &(struct sigaction){.sa_sigaction = on_fault, .sa_flags = SA_SIGINFO}, 0);
  if (!sigsetjmp(back, 1)) *(volatile int *)BAD = 1;
  pipe(p), signal(SIGALRM, feed), ualarm(2000, 0), CALL(read, p[0], text, 1);
}

static void masks(void) {
  siginfo_t info;
  CALL(rt_sigprocmask, SIG_SETMASK, &(long){-1}, &set, 8), SHOW(set), CALL(rt_sigprocmask, 9, &set, 0, 8);
  CALL(rt_sigprocmask, SIG_UNBLOCK, BIT(SIGINT), &set, 8), SHOW(set), CALL(rt_sigprocmask, SIG_BLOCK, 0, 0, 4);
  catch(SIGUSR1, 0), catch(40, 0), kill(getpid(), SIGUSR1), kill(getpid(), SIGUSR1), raise(40), raise(40);
  CALL(rt_sigpending, &set, 8), SHOW(set), CALL(rt_sigsuspend, BIT(40), 8), SHOW(handled);
  CALL(rt_sigprocmask, SIG_UNBLOCK, BIT(40), 0, 8), SHOW(handled);
  raise(SIGUSR1), signal(SIGUSR1, SIG_IGN), CALL(rt_sigpending, &set, 8), SHOW(set), catch(SIGUSR1, 0);
  CALL(rt_sigtimedwait, BIT(SIGUSR1), &info, MS(1), 8), CALL(rt_sigtimedwait, BIT(SIGUSR1), 0, INVALID_TIME, 8);
  ualarm(2000, 0), CALL(rt_sigtimedwait, BIT(SIGALRM), &info, 0, 8), SHOW(info.si_code);
  info = (siginfo_t){.si_code = SI_QUEUE}, info.si_int = 42;
  CALL(rt_sigqueueinfo, getpid(), SIGUSR1, &info), CALL(rt_sigtimedwait, BIT(SIGUSR1), &last, 0, 8), SHOW(last.si_int);
  struct signalfd_siginfo read_info[2];
  int fd = CALL(signalfd4, -1, BIT(SIGUSR1), 8, SFD_NONBLOCK);
  struct pollfd waiting = {fd, POLLIN};
  CALL(read, fd, read_info, sizeof read_info), kill(getpid(), SIGUSR1), CALL(poll, &waiting, 1, 0), CALL(read, fd, read_info, 8);
  CALL(read, fd, read_info, sizeof read_info), SHOW(read_info->ssi_signo), SHOW(read_info->ssi_pid == getpid());
  CALL(signalfd, fd, BIT(SIGALRM), 8), ualarm(2000, 0), CALL(poll, &waiting, 1, -1), CALL(signalfd4, 1, BIT(SIGALRM), 8, 0);
}

void signals(void) { handlers(), masks(); }

static void clocks(void) {
  struct timespec time, left;
  struct timeval day;
  CALL(clock_gettime, CLOCK_REALTIME, &time), CALL(gettimeofday, &day, 0), SHOW(labs(day.tv_sec - time.tv_sec) < 100);
  SHOW(labs(TRY(time, 0) - time.tv_sec) < 100), CALL(clock_gettime, 77, &time), CALL(clock_gettime, CLOCK_BOOTTIME, BAD);
  CALL(clock_gettime, CLOCK_PROCESS_CPUTIME_ID, &time),  TRY(times, text);
  CALL(clock_getres, CLOCK_MONOTONIC, &time), SHOW(time.tv_sec), CALL(clock_getres, 77, &time), CALL(clock_getres, CLOCK_REALTIME, 0);
  long began = now_ms();
  CALL(nanosleep, MS(3), 0), SHOW(now_ms() - began >= 3), CALL(nanosleep, INVALID_TIME, 0), CALL(nanosleep, BAD, 0), CALL(nanosleep, 0, 0);
  clock_gettime(CLOCK_REALTIME, &time), time.tv_nsec = (time.tv_nsec + 3000000) % 1000000000;
  CALL(clock_nanosleep, CLOCK_REALTIME, TIMER_ABSTIME, &time, 0), clock_gettime(CLOCK_REALTIME, &left);
  SHOW(left.tv_sec > time.tv_sec || left.tv_nsec >= time.tv_nsec);
  CALL(clock_nanosleep, CLOCK_MONOTONIC, TIMER_ABSTIME, MS(0), 0), CALL(clock_nanosleep, 77, 0, MS(1), 0);
  interrupt_often(1), CALL(nanosleep, MS(900000), &left), SHOW(left.tv_sec / 100), CALL(pause);
  CALL(clock_nanosleep, CLOCK_MONOTONIC, 0, MS(500000), &left), SHOW(left.tv_sec / 100), interrupt_often(0);
}

#define SETTING(interval, first) (&(struct itimerspec){*MS(interval), *MS(first)})

void timers(void) {
  clocks();
  struct itimerval interval;
  CALL(alarm, 950), CALL(getitimer, ITIMER_REAL, &interval), SHOW(interval.it_value.tv_sec / 100), SHOW(TRY(alarm, 0) / 100);
  CALL(setitimer, ITIMER_REAL, &((struct itimerval){{7, 0}, {950, 0}}), 0), CHILD(CALL(alarm, 0));
  CALL(setitimer, ITIMER_REAL, &((struct itimerval){}), &interval), SHOW(interval.it_interval.tv_sec), CALL(setitimer, 9, &interval, 0);
  CALL(setitimer, ITIMER_REAL, &((struct itimerval){{0, 0}, {0, 1000000}}), 0), CHILD(signal(SIGALRM, SIG_DFL), ualarm(1000, 0), pause());

  int timer;
  struct itimerspec setting;
  struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGUSR1, .sigev_value = {42}};
  RAW(SYS_rt_sigprocmask, SIG_BLOCK, BIT(SIGUSR1), 0, 8);
  CALL(timer_create, 77, &event, &timer), CALL(timer_create, CLOCK_MONOTONIC, &event, &timer);
  CALL(timer_settime, timer, 0, SETTING(1, 1), 0), usleep(10000), CALL(rt_sigtimedwait, BIT(SIGUSR1), &last, 0, 8);
  SHOW(last.si_code), SHOW(last.si_int), SHOW(last.si_overrun > 4), SHOW(TRY(timer_getoverrun, timer) > 4);
  CALL(timer_settime, timer, 0, SETTING(0, 950000), &setting), SHOW(setting.it_interval.tv_nsec);
  CALL(timer_gettime, timer, &setting), SHOW(setting.it_value.tv_sec / 100);
  CALL(timer_delete, timer), CALL(timer_delete, timer), CALL(timer_gettime, timer, &setting);

  long count;
  int fd = CALL(timerfd_create, CLOCK_MONOTONIC, 0), wall = CALL(timerfd_create, CLOCK_REALTIME, TFD_NONBLOCK);
  CALL(timerfd_create, 77, 0), CALL(read, wall, &count, 8), CALL(timerfd_settime, 1, 0, SETTING(0, 1), 0);
  CALL(timerfd_settime, fd, 0, SETTING(0, 2), 0), CALL(read, fd, &count, 8), SHOW(count), CALL(read, fd, &count, 4);
  CALL(timerfd_settime, fd, 0, SETTING(1, 1), 0), usleep(10000), CALL(read, fd, &count, 8), SHOW(count > 5);
  CALL(timerfd_gettime, fd, &setting), SHOW(setting.it_interval.tv_nsec), CALL(write, fd, &count, 8);
  CALL(timerfd_settime, wall, TFD_TIMER_ABSTIME, SETTING(0, 1000), 0), CALL(poll, &((struct pollfd){wall, POLLIN}), 1, -1);
  CALL(timerfd_settime, wall, 0, SETTING(0, 0), 0), CALL(read, wall, &count, 8);
}

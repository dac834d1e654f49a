// calls PART: tests one group of system calls, in a new folder below /tmp.
#include "calls.h"
#include <ftw.h>
#include <sys/time.h>

char text[4096], *self;
volatile int handled;
siginfo_t last;

long report(const char *name, const char *arguments, int is_exact, long result) {
  if (result == -1) printf("%s(%s) = %s\n", name, arguments, strerrorname_np(errno));
  else if (is_exact) printf("%s(%s) = %ld\n", name, arguments, result);
  else printf("%s(%s) = ok\n", name, arguments);
  return result;
}

char *empty(void) { return memset(text, 0, sizeof text); }

static void count(int signal, siginfo_t *info, void *context) { handled++, last = *info; }

void catch(int signal, int flags) {
  handled = 0;
  sigaction(signal, &(struct sigaction){.sa_sigaction = count, .sa_flags = SA_SIGINFO | flags}, 0);
}

void interrupt_often(int is_on) {
  catch(SIGALRM, is_on ? 0 : SA_RESTART);
  setitimer(ITIMER_REAL, &(struct itimerval){{0, 5000 * is_on}, {0, 5000 * is_on}}, 0);
}

void ended(int pid) {
  int status = -1;
  while (waitpid(pid, &status, 0) < 0 && errno == EINTR) {}
  printf("  the child ended with %#x\n", status & ~0x80); // core dumps depend on the machine
}

long now_ms(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

static int erase(const char *path, const struct stat *status, int kind, struct FTW *place) { return remove(path); }

int main(int count, char **arguments) {
  struct { char *name; void (*run)(void); } parts[] = {
      {"files", files},     {"folders", folders}, {"pipes", pipes},     {"polling", polling},     {"sockets", sockets},
      {"signals", signals}, {"timers", timers},   {"threads", threads}, {"processes", processes}, {"memory", memory},
      {"machine", machine}, {"disk", disk},       {"tcp", tcp},         {"udp", udp},             {"local", local},
      {"corners", corners}, {"aio", aio},         {"startup", startup}, {"flags", ignored_flags},
      {"semaphores", semaphores}};
  setvbuf(stdout, 0, _IOLBF, 0);
  if (!strcmp(arguments[1], "executed")) {
    for (int i = 2; i < count; i++) TEXT(arguments[i]);
    TEXT(getenv("NAME") ?: "unset");
    SHOW(fcntl(20, F_GETFD)), SHOW(fcntl(21, F_GETFD));
    SHOW(signal(SIGUSR1, SIG_DFL)), SHOW(signal(SIGUSR2, SIG_DFL));
    return 7;
  }
  if (!strcmp(arguments[1], "one")) { // one NUMBER ARGUMENT…
    long values[7] = {0};
    for (int i = 2; i < count; i++) values[i - 2] = atol(arguments[i]);
    return report("one", "", 1, RAW(values[0], values[1], values[2], values[3], values[4], values[5])), 0;
  }
  char folder[] = "/tmp/calls-XXXXXX";
  self = realpath("/proc/self/exe", 0);
  for (int fd = 3; fd < 64; fd++) close(fd);
  setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
  umask(022);
  if (chdir(mkdtemp(folder))) return 1;
  for (unsigned i = 0; i < sizeof parts / sizeof *parts; i++)
    if (!strcmp(arguments[1], parts[i].name)) parts[i].run();
  SHOW(nftw(folder, erase, 8, FTW_DEPTH | FTW_PHYS));
  return 0;
}

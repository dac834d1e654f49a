// One program that runs on Linux and on the model, and must print the same on both. It prints nothing that depends on
// the machine, the user or the speed: no process id, address or duration.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

long report(const char *name, const char *arguments, int is_exact, long result);
#define PADDED(number, a, b, c, d, e, f, ...) \
  syscall(number, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))
#define RAW(...) PADDED(__VA_ARGS__, 0, 0, 0, 0, 0, 0, 0)
// Makes a system call, without the C library's wrapper, and prints its result or error.
#define CALL(name, ...) report(#name, #__VA_ARGS__, 1, RAW(SYS_##name, ##__VA_ARGS__))
// The same for a result that differs between machines: prints only "ok" or the error.
#define TRY(name, ...) report(#name, #__VA_ARGS__, 0, RAW(SYS_##name, ##__VA_ARGS__))
#define SHOW(value) printf("  %s is %ld\n", #value, (long)(value))
#define TEXT(value) printf("  %s is \"%s\"\n", #value, (char *)(value))
// Runs statements in a child, and prints how it ended.
#define CHILD(...) ({ int child_ = fork(); if (!child_) { __VA_ARGS__; _exit(0); } ended(child_); })

#define BAD ((void *)8) // an address that is not mapped
#define CLOSED 99       // a descriptor that is not open
#define MS(n) (&(struct timespec){(n) / 1000, (n) % 1000 * 1000000})
#define INVALID_TIME (&(struct timespec){0, 1000000000})
#define BIT(signal) (&(unsigned long){1UL << ((signal) - 1)})

extern char text[4096], *self;
extern volatile int handled;
extern siginfo_t last;
char *empty(void);                   // clears `text`
void catch(int signal, int flags);   // counts in `handled`, and keeps the details in `last`
void interrupt_often(int is_on);     // SIGALRM every 5 ms, caught without SA_RESTART
void ended(int pid);
long now_ms(void);
void files(void), folders(void), pipes(void), polling(void), sockets(void), signals(void), timers(void), corners(void), aio(void);
void threads(void), processes(void), memory(void), machine(void), disk(void), tcp(void), udp(void), local(void);
void startup(void), ignored_flags(void), semaphores(void);

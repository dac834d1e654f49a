// Loaded into real servers that are written in C++, for what no system call reveals.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <sched.h>
#include <sys/random.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { LOCKS_PER_TURN = 5000, YIELDS_PER_TURN = 64 };

// The scheduler lets a thread rest that only yields. WiredTiger also yields in the middle of its work.
int sched_yield(void) {
  static unsigned yields;
  return ++yields % YIELDS_PER_TURN == 0 ? syscall(SYS_sched_yield) : 0;
}

// A thread may wait for another by taking a free mutex again and again, as in MongoDB. Only one thread runs at a time,
// so the counter needs no lock.
int pthread_mutex_lock(pthread_mutex_t *mutex) {
  static int (*next)(pthread_mutex_t *);
  static unsigned locks;
  if (next == NULL) next = dlsym(RTLD_NEXT, "pthread_mutex_lock");
  if (++locks % LOCKS_PER_TURN == 0) syscall(SYS_sched_yield);
  return next(mutex);
}

// std::random_device::_M_getval, which would execute rdseed.
unsigned draw(void *device) __asm__("_ZNSt13random_device9_M_getvalEv");
unsigned draw(void *device) {
  unsigned value = 0;
  while (getrandom(&value, sizeof value, 0) < 0) {}
  return value;
}

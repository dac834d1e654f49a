// Wrong: the loop clears the flag that merges wake-ups after it has run the tasks, not before.
#include "serve.h"
#include <semaphore.h>
#include <stdatomic.h>
#include <sys/eventfd.h>

struct task {
  struct task *next;
  sem_t done;
};
static struct task *_Atomic tasks;
static atomic_int signalled;
static int wake;

static void *loop(void *unused) {
  for (eventfd_t count;;) {
    if (eventfd_read(wake, &count) != 0) continue;
    if (!wrong) signalled = 0;
    for (struct task *task, *next; (task = atomic_exchange(&tasks, NULL));)
      for (; task; task = next) {
        next = task->next;
        sem_post(&task->done);
      }
    if (wrong) signalled = 0;
  }
}

static void start(void) {
  MUST((wake = eventfd(0, 0)) >= 0);
  spawn(loop, NULL);
}

static const char *handle(const char *verb, long key) {
  struct task task = {tasks};
  sem_init(&task.done, 0, 0);
  while (!atomic_compare_exchange_weak(&tasks, &task.next, &task)) continue;
  if (!atomic_exchange(&signalled, 1)) MUST(eventfd_write(wake, 1) == 0);
  while (sem_wait(&task.done) != 0) continue;
  sem_destroy(&task.done);
  return "ok";
}

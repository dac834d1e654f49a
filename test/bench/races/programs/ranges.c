// Wrong: other threads hand out ids of a new range while its limit is still being saved.
#include "serve.h"
#include <fcntl.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static long next, limit;
static int file;

static void start(void) {
  MUST((file = open("limit", O_RDWR | O_CREAT, 0644)) >= 0 && pread(file, &limit, 8, 0) >= 0);
  next = limit;
}

static const char *handle(const char *verb, long key) {
  static _Thread_local char reply[32];
  pthread_mutex_lock(&lock);
  long id = next++, raised = id == limit ? (limit += 8) : 0;
  if (wrong) pthread_mutex_unlock(&lock);
  if (raised) MUST(pwrite(file, &raised, 8, 0) == 8 && fdatasync(file) == 0);
  if (!wrong) pthread_mutex_unlock(&lock);
  snprintf(reply, sizeof reply, "granted %ld", id);
  return reply;
}

// Wrong: the index names a value before the data file has it.
#include "serve.h"
#include <fcntl.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int data, entries, damaged;

static void start(void) {
  data = open("data", O_RDWR | O_CREAT | O_APPEND, 0644);
  entries = open("index", O_RDWR | O_CREAT | O_APPEND, 0644);
  long last = lseek(entries, 0, SEEK_END) - 8, offset, value;
  if (last >= 0)
    damaged = pread(entries, &offset, 8, last) != 8 || pread(data, &value, 8, offset) != 8;
}

static const char *handle(const char *verb, long value) {
  if (damaged) return "damaged: the index points past the data";
  pthread_mutex_lock(&lock);
  long offset = lseek(data, 0, SEEK_END);
  if (wrong) MUST(write(entries, &offset, 8) == 8);
  MUST(write(data, &value, 8) == 8);
  if (!wrong) MUST(write(entries, &offset, 8) == 8);
  pthread_mutex_unlock(&lock);
  return "ok";
}

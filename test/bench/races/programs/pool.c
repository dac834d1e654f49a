// Wrong: the worker sees an empty queue, and does not look again under the lock before it waits.
#include "serve.h"

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t queued = PTHREAD_COND_INITIALIZER, finished = PTHREAD_COND_INITIALIZER;
static long submitted, done;

static int run_one(void) {
  pthread_mutex_lock(&lock);
  int has_job = done < submitted;
  done += has_job;
  pthread_mutex_unlock(&lock);
  if (has_job) pthread_cond_broadcast(&finished);
  return has_job;
}

static void *work(void *unused) {
  for (;;) {
    if (run_one()) continue;
    pthread_mutex_lock(&lock);
    if (wrong || done == submitted) pthread_cond_wait(&queued, &lock);
    pthread_mutex_unlock(&lock);
  }
}

static void start(void) { spawn(work, NULL); }

static const char *handle(const char *verb, long key) {
  pthread_mutex_lock(&lock);
  long job = ++submitted;
  pthread_cond_signal(&queued);
  while (done < job) pthread_cond_wait(&finished, &lock);
  pthread_mutex_unlock(&lock);
  return "ok";
}

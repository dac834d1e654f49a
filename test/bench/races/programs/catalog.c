// Wrong: a query takes a pooled connection and then the schema lock; a migration does the reverse.
// The deadlock needs three threads, because the pool has two connections.
#include "serve.h"
#include <semaphore.h>

static pthread_rwlock_t schema = PTHREAD_RWLOCK_INITIALIZER;
static sem_t pool;
static long version;

static void start(void) { sem_init(&pool, 0, 2); }

static void borrow(void) {
  while (sem_wait(&pool) != 0) continue;
}

static const char *handle(const char *verb, long wanted) {
  if (strcmp(verb, "migrate") == 0) {
    if (!wrong) borrow();
    pthread_rwlock_wrlock(&schema);
    if (wrong) borrow();
    version = wanted;
  } else {
    borrow();
    pthread_rwlock_rdlock(&schema);
  }
  int is_current = version == wanted;
  pthread_rwlock_unlock(&schema);
  sem_post(&pool);
  return is_current ? "ok" : "old";
}

// Wrong: a transfer locks its source first, so a payment and a refund can wait for each other.
#include "serve.h"

static struct account {
  pthread_mutex_t lock;
  long balance;
} accounts[2];

static void start(void) {
  for (int i = 0; i < 2; i++) pthread_mutex_init(&accounts[i].lock, NULL);
}

static const char *handle(const char *verb, long amount) {
  int refund = strcmp(verb, "refund") == 0;
  struct account *from = &accounts[refund], *to = &accounts[!refund];
  int source_first = wrong || from < to;
  pthread_mutex_lock(source_first ? &from->lock : &to->lock);
  pthread_mutex_lock(source_first ? &to->lock : &from->lock);
  from->balance -= amount;
  to->balance += amount;
  pthread_mutex_unlock(&to->lock);
  pthread_mutex_unlock(&from->lock);
  return "ok";
}

// Answers "ok" on port 7000. Its argument names its one bug, and each bug needs another ability of the simulator.
#include <assert.h>
#include <fcntl.h>
#include <netdb.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static const char *bug = "";
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int count;

static int has(const char *name) { return strcmp(bug, name) == 0; }

static void *add(void *unused) {
  pthread_mutex_lock(&lock);
  int seen = count;
  if (has("race")) {
    pthread_mutex_unlock(&lock);
    pthread_mutex_lock(&lock);
  }
  count = seen + 1;
  pthread_mutex_unlock(&lock);
  return unused;
}

static void write_identity(void) {
  char byte;
  int file = open("/data/identity", O_RDONLY);
  if (file >= 0 && read(file, &byte, 1) == 1) return;
  int is_empty = file >= 0;
  if (has("first-start")) assert(!is_empty);
  file = open("/data/identity", O_WRONLY | O_CREAT, 0600);
  if (write(file, "1", 1) != 1) exit(1);
}

static void append(int log) {
  static char record[20000] = "entry";
  long size = has("short-write") ? sizeof record : strlen(record);
  long written = write(log, record, size);
  // A server may abort when its disk is full, so this bug needs a worse end.
  if (has("short-write") && written > 0 && written < size) raise(SIGSEGV);
  time_t began = time(0);
  fsync(log);
  if (has("hung-disk")) assert(time(0) - began < 2);
}

static void report(void) {
  if (has("two-leaders")) fputs("schism: {\"role\":\"leader\",\"term\":1,\"commitIndex\":0,\"log\":[]}\n", stderr);
  if (!has("wrong-read")) return;
  fputs("schism: {\"operation\":1,\"input\":{\"type\":\"write\",\"key\":\"x\",\"value\":1}}\n", stderr);
  fputs("schism: {\"operation\":1,\"outcome\":\"ok\"}\n", stderr);
  fputs("schism: {\"operation\":2,\"input\":{\"type\":\"read\",\"key\":\"x\"}}\n", stderr);
  fputs("schism: {\"operation\":2,\"outcome\":\"ok\",\"output\":7}\n", stderr);
}

int main(int length, char **arguments) {
  if (length > 1) bug = arguments[1];
  write_identity();
  int log = open("/data/log", O_WRONLY | O_CREAT | O_APPEND, 0600);
  // It does not listen on loopback.
  struct addrinfo *own;
  getaddrinfo(getenv("HOSTNAME"), "7000", &(struct addrinfo){.ai_family = AF_INET}, &own);
  int server = socket(AF_INET, SOCK_STREAM, 0);
  bind(server, own->ai_addr, own->ai_addrlen);
  listen(server, 8);
  for (int served = 1;; served++) {
    int peer = accept(server, 0, 0);
    pthread_t other;
    pthread_create(&other, 0, add, 0);
    add(0);
    pthread_join(other, 0);
    assert(count == 2 * served);
    append(log);
    if (served == 3) report();
    if (has("asserts")) assert(served < 4);
    send(peer, "ok", 2, MSG_NOSIGNAL);
    close(peer);
  }
}

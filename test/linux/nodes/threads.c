// A node for Maelstrom's unique-ids with a thread for each request. Its argument says how it counts.
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

static const char *variant;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int last, unlocked;
#define IS(name) (strcmp(variant, name) == 0)

static int next(void) {
  if (IS("update")) __asm__ volatile("incl %0" : "+m"(unlocked));
  pthread_mutex_lock(&lock);
  int id = last + 1;
  if (IS("gap")) pthread_mutex_unlock(&lock), pthread_mutex_lock(&lock);
  if (IS("update") && unlocked < id) abort();
  last = id;
  pthread_mutex_unlock(&lock);
  return id;
}

static void *answer(void *line) {
  char client[16];
  struct timespec now;
  sscanf(strstr(line, "\"src\":"), "\"src\":\"%15[^\"]", client);
  if (IS("print")) clock_gettime(CLOCK_REALTIME, &now), fprintf(stderr, "at %ld\n", now.tv_nsec);
  char id[32] = "";
  struct timespec began;
  if (IS("deadline")) clock_gettime(CLOCK_MONOTONIC, &began);
  if (!strstr(line, "init")) sprintf(id, ",\"id\":%d", next());
  if (IS("deadline") && (clock_gettime(CLOCK_MONOTONIC, &now), now.tv_nsec - began.tv_nsec > 1000000)) abort();
  dprintf(1, "{\"src\":\"n0\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%d%s}}\n", client,
          *id ? "generate" : "init", atoi(strstr(line, "\"msg_id\":") + 9), id);
  return 0;
}

int main(int count, char **args) {
  char line[1024], code[512];
  pthread_t thread;
  variant = args[1];
  memcpy(code, next, sizeof code);
  for (int i = 0; fgets(line, sizeof line, stdin); i++) {
    if (IS("patch") && i == 20) mprotect((void *)((long)next & -4096), 4096, PROT_READ | PROT_WRITE | PROT_EXEC);
    if (IS("patch") && i >= 20 && memcmp(code, next, sizeof code) != 0) abort();
    pthread_create(&thread, 0, answer, strdup(line));
    pthread_detach(thread);
  }
}

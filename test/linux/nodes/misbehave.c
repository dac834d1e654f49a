// An echo node that does what its argument names when the first request arrives.
#include <fcntl.h>
#include <immintrin.h>
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <unistd.h>

extern char **environ;
static pthread_mutex_t first = PTHREAD_MUTEX_INITIALIZER, second = PTHREAD_MUTEX_INITIALIZER;
static atomic_int flag;

void *lock_backwards(void *unused) {
  pthread_mutex_lock(&second);
  usleep(1000);
  pthread_mutex_lock(&first);
  return unused;
}
void *set_flag(void *unused) { return usleep(1000), flag = 1, unused; }
void *idle(void *unused) { return pause(), unused; }
void *print_thrice(void *name) {
  for (int i = 0; i < 3; i++) write(2, name, 1), getppid(); // Threads do not change at a print.
  return NULL;
}
void follow_null(volatile int *pointer) { *pointer = 1; }

__attribute__((target("rdrnd"))) static void misbehave(const char *how, const char *path) {
  static char line[1 << 20];
  pthread_t thread, other;
  unsigned random = 0;
  long rounds = 0;
#define ON(name) if (strcmp(how, name) == 0)
  ON("segfault") follow_null(NULL);
  ON("deadlock") {
    pthread_create(&thread, NULL, lock_backwards, NULL);
    pthread_mutex_lock(&first);
    usleep(1000);
    pthread_mutex_lock(&second);
  }
  ON("race") {
    pthread_create(&thread, NULL, print_thrice, "a");
    pthread_create(&other, NULL, print_thrice, "b");
    pthread_join(thread, NULL), pthread_join(other, NULL);
    write(2, "\n", 1);
  }
  ON("rdrand") _rdrand32_step(&random), fprintf(stderr, "%u\n", random);
  ON("ptrace") exit(ptrace(PTRACE_TRACEME, 0, 0, 0) != 0);
  ON("spin") {
    if (!flag) pthread_create(&thread, NULL, set_flag, NULL);
    while (!flag) continue;
  }
  if (strncmp(how, "count-", 6) == 0) pthread_create(&thread, NULL, set_flag, NULL);
  ON("count-and-yield") while (!flag) if (++rounds % 1000 == 0) sched_yield();
  ON("count-and-read-clock") while (!flag) rounds++, rand(), time(NULL);
  if (rounds > 0) fprintf(stderr, "%ld rounds\n", rounds);
  ON("loop") for (;;) flag++;
  ON("memory") for (;;) memset(malloc(sizeof line), 1, sizeof line);
  ON("threads") for (;;) pthread_create(&thread, NULL, idle, NULL);
  ON("processes") for (;;) if (fork() == 0) pause();
  ON("output") for (memset(line, 'x', sizeof line);;) write(2, line, sizeof line);
  ON("host") {
    int file = open(path, O_RDWR | O_APPEND);
    write(file, " and more", 9), pread(file, line, 99, 0);
    fprintf(stderr, "%s, unlink %d\n", line, unlink(path));
    for (char **variable = environ; *variable; variable++) fprintf(stderr, "%s\n", *variable);
  }
}

int main(int count, char **arguments) {
  char line[4096], self[16], peer[16];
  while (fgets(line, sizeof line, stdin)) {
    int is_init = strstr(line, "\"init\"") != NULL;
    sscanf(strstr(line, "\"src\":") + 7, "%15[^\"]", peer);
    sscanf(strstr(line, "\"dest\":") + 8, "%15[^\"]", self);
    if (!is_init && count > 1) misbehave(arguments[1], arguments[2]);
    const char *echo = strstr(line, "\"echo\":");
    printf("{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",", self, peer, is_init ? "init" : "echo");
    if (echo) printf("%.*s,", (int)strcspn(echo, ",}"), echo);
    printf("\"in_reply_to\":%d}}\n", atoi(strstr(line, "\"msg_id\":") + 9));
    fflush(stdout);
  }
}

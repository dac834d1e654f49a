// A line server with a thread for each connection. Arguments: wrong|right host port folder.
#include <arpa/inet.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MUST(holds) ((holds) ? (void)0 : (perror(#holds), exit(1)))

static int wrong;
static void start(void);
static const char *handle(const char *verb, long key);

static void *converse(void *connection) {
  FILE *in = connection;
  char line[64], verb[16];
  long key;
  while (fgets(line, sizeof line, in) && sscanf(line, "%15s %ld", verb, &key) == 2)
    dprintf(fileno(in), "%s\n", handle(verb, key));
  fclose(in);
  return NULL;
}

static void spawn(void *(*run)(void *), void *argument) {
  pthread_t thread;
  MUST(pthread_create(&thread, NULL, run, argument) == 0);
  pthread_detach(thread);
}

int main(int count, char **args) {
  MUST(count == 5 && chdir(args[4]) == 0);
  wrong = strcmp(args[1], "wrong") == 0;
  signal(SIGPIPE, SIG_IGN);
  start();
  struct sockaddr_in address = {AF_INET, htons(atoi(args[3])), {inet_addr(args[2])}};
  int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  MUST(bind(listener, (void *)&address, sizeof address) == 0 && listen(listener, 16) == 0);
  dprintf(1, "listening\n");
  for (;;) {
    int fd = accept(listener, NULL, NULL);
    if (fd >= 0) spawn(converse, fdopen(fd, "r"));
  }
}

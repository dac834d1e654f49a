// Counts in a file every 100 ms, and reports the count and its clock. With "sync" it syncs each write.
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

static void on_term(int signal) {
  write(2, "stopping\n", 9);
  _exit(signal != SIGTERM);
}

int main(int count, char **arguments) {
  int file = open("/data/count", O_RDWR | O_CREAT, 0644), value = 0;
  signal(SIGTERM, on_term);
  pread(file, &value, sizeof value, 0);
  fprintf(stderr, "starts at %d\n", value);
  if (count > 1) fsync(open("/data", O_RDONLY));
  for (;;) {
    usleep(100000);
    value++;
    pwrite(file, &value, sizeof value, 0);
    if (count > 1) fsync(file);
    fprintf(stderr, "count %d in second %ld\n", value, time(NULL) % 86400);
  }
}

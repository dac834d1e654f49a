// Counts in one thread while another waits, and crashes at the fifth round.
#include <pthread.h>
#include <stdio.h>
#include <unistd.h>

int rounds;

static void *wait_for_ever(void *unused) {
  pause();
  return unused;
}

static void crash(int doubled) { *(volatile int *)0 = doubled; }

int main(void) {
  pthread_t thread;
  pthread_create(&thread, NULL, wait_for_ever, NULL);
  while (rounds < 5) {
    usleep(100000);
    fprintf(stderr, "round %d\n", ++rounds);
  }
  crash(2 * rounds);
}

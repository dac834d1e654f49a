// A server that misbehaves as its argument says, at its third connection or at its second start.
#include <assert.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

#define IS(mode) (strstr(argv[1], mode) != NULL)

void follow_null(int signal) { *(volatile int *)0 = signal; }

void write_report(int signal) { puts("fatal error at 0x0\nerr 0x0"), fflush(stdout); }
void report_and_abort(int number) { write_report(number), signal(SIGABRT, SIG_DFL), abort(); }
void report_and_exit(int number) { write_report(number), _exit(1); }

sigjmp_buf before_probe;
void skip_probe(int signal) { siglongjmp(before_probe, 1); }
void ignore(int signal) {}

int main(int argc, char **argv) {
  int is_restart = access("/data/log", F_OK) == 0;
  int log = open("/data/log", O_CREAT | O_WRONLY | O_APPEND, 0644);
  printf("this is %s\n", strrchr(argv[0], '/') + 1), fflush(stdout);
  if (IS("watches")) inotify_init1(0);
  if (is_restart && IS("panics")) fputs("== PANIC ==\nthe key is gone\n9\n8\n7\n6\n5\n4\n3\n2\n1\n", stderr), abort();
  if (is_restart && IS("refuses")) return puts("cannot read the log"), 1;
  if (is_restart && IS("removed")) return puts("this member was removed"), 1;
  if (is_restart && IS("lingers")) return puts("this member was removed\n8\n7\n6\n5\n4\n3\n2\n1\nstopped"), 1;
  if (is_restart && IS("quits")) return puts("already running"), 0;
  if (is_restart && IS("hangs")) pause();
  if (IS("header") && write(log, "h", 1) < 0) abort();
  if (IS("shutdown")) signal(SIGTERM, follow_null);
  if (IS("catches")) signal(SIGSEGV, report_and_abort), signal(SIGABRT, report_and_abort);
  if (IS("hides")) signal(SIGSEGV, report_and_exit);
  if (IS("probes") && (signal(SIGSEGV, skip_probe), !sigsetjmp(before_probe, 1))) follow_null(0);
  if (IS("survives")) signal(SIGSEGV, ignore), raise(SIGSEGV);
  if (IS("drains")) signal(SIGTERM, SIG_IGN);
  int server = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
  struct sockaddr_in address = {AF_INET, htons(7000)};
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  bind(server, (void *)&address, sizeof address), listen(server, 8);
  for (int served = 1;; served++) {
    int peer = accept(server, 0, 0);
    if (!IS("mute")) send(peer, "ok", 2, MSG_NOSIGNAL);
    close(peer);
    if (write(log, "x", 1) < 0) IS("careless") ? follow_null(0) : abort();
    if (IS("asserts") && !is_restart) assert(served < 3);
    if (IS("leaves") && is_restart) return 0;
    if (IS("null") && served == 3) follow_null(0);
    if (IS("needs-log") && served == 9) assert(is_restart);
  }
}

/* The first process only waits for the supervisor. When that ends in any way, it cleans up. */
#include "shared.h"
#include <grp.h>
#include <limits.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>

/* Postgres refuses to run as root. The same user id is in ../supervisor.ts. */
enum { GUEST = 65534 };

/* Returns in the supervisor, which leads a process group of its own and is not root. */
void leave_janitor(void) {
  char folder[PATH_MAX];
  if (!getcwd(folder, sizeof folder)) _exit(1);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  pid_t supervisor = fork();
  if (supervisor == 0) {
    if (setpgid(0, 0)) _exit(1);
    if (getuid() == 0 && (setgroups(0, NULL) || setgid(GUEST) || setuid(GUEST))) _exit(1);
    return;
  }
  signal(SIGTERM, SIG_IGN);
  if (supervisor > 0) {
    siginfo_t end;
    while (waitid(P_PID, supervisor, &end, WEXITED | WNOWAIT) < 0 && errno == EINTR) continue;
    kill(-supervisor, SIGKILL);
    while (wait(NULL) > 0) continue;
  }
  /* `initdb` may still be writing, if Node was killed during the first start. */
  for (int tries = 0; tries < 100 && access(folder, F_OK) == 0; tries++) {
    if (tries) poll(NULL, 0, 50);
    remove_folder(folder);
  }
  _exit(0);
}

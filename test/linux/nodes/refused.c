// refused HOW: makes calls that the model lacks, and then goes on in one of several ways.
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/fs.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <unistd.h>

#define ON(name) if (strcmp(arguments[1], name) == 0)

int main(int count, char **arguments) {
  ON("needs-absent") return memfd_create("memory", 0) < 0;
  int file = creat("table", 0600);
  inotify_init1(0);
  fcntl(file, F_GETLEASE);
  ON("exits") return 1;
  ON("syncs") ioctl(file, FS_IOC_SETFLAGS, &(long){FS_SYNC_FL});
  ON("never-stops") signal(SIGTERM, SIG_IGN);
  for (;;) sleep(1);
}

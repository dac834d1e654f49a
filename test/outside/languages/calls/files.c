#include "calls.h"
#include <dirent.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/statfs.h>

static struct stat status;

static void contents(void) {
  CALL(open, "a", O_RDONLY), CALL(open, "", O_RDONLY), CALL(open, BAD, O_RDONLY);
  int fd = CALL(openat, AT_FDCWD, "a", O_RDWR | O_CREAT | O_EXCL, 0666);
  CALL(open, "a", O_RDWR | O_CREAT | O_EXCL, 0666), CALL(open, "a", O_DIRECTORY), CALL(open, "a/b", O_RDONLY);
  CALL(open, "a/", O_RDONLY), CALL(open, ".", O_WRONLY), CALL(open, "no/a", O_CREAT, 0666);
  CALL(openat, CLOSED, "a", O_RDONLY), CALL(openat, fd, "a", O_RDONLY);
  CALL(write, fd, "hello world", 11), CALL(write, fd, "", 0), CALL(write, fd, BAD, 1), CALL(write, CLOSED, "x", 1);
  CALL(read, fd, text, 5), CALL(lseek, fd, -5, SEEK_END), CALL(read, fd, BAD, 5), CALL(read, fd, empty(), 99), TEXT(text);
  CALL(lseek, fd, -1, SEEK_SET), CALL(lseek, fd, 0, 77), CALL(lseek, fd, 4, SEEK_CUR), CALL(write, fd, "!", 1);
  CALL(pread64, fd, empty(), 99, 9), SHOW(text[3]), CALL(pread64, fd, text, 1, -1), CALL(pwrite64, fd, "J", 1, 0);
  struct iovec out[] = {{"ab", 2}, {"", 0}, {"cd", 2}}, in[] = {{empty(), 3}, {text + 3, 2}};
  CALL(writev, fd, out, 3), CALL(pwritev, fd, out, 3, 1), CALL(preadv, fd, in, 2, 0), TEXT(text);
  CALL(pwritev2, fd, out, 1, 2), CALL(lseek, fd, 0, SEEK_SET), CALL(preadv2, fd, in, 2, -1), TEXT(text);
  CALL(readv, fd, in, 2), TEXT(text), CALL(readv, fd, in, -1), CALL(readv, fd, BAD, 1), CALL(writev, fd, out, 1025);
  CALL(fstat, fd, &status), SHOW(status.st_size), SHOW(status.st_mode), SHOW(status.st_nlink);
  SHOW(status.st_uid == getuid()), SHOW(labs(status.st_mtime - time(0)) < 100);
  CALL(fstat, CLOSED, &status), CALL(fstat, fd, BAD);
  CALL(ftruncate, fd, 3), CALL(ftruncate, fd, -1), CALL(truncate, "a", 5), CALL(truncate, ".", 0), CALL(truncate, "no", 0);
  CALL(pread64, fd, empty(), 99, 0), TEXT(text), CALL(ioctl, fd, TCGETS, text);
  CALL(fallocate, fd, 0, 0, 100), CALL(fallocate, fd, 0, 0, 0), CALL(lseek, fd, 0, SEEK_END);
  CALL(fsync, fd), CALL(fdatasync, fd), CALL(fsync, CLOSED), CALL(fadvise64, fd, 0, 0, 2), CALL(fadvise64, fd, 0, 0, 77);
  int reader = CALL(open, "a", O_RDONLY), appender = CALL(open, "a", O_WRONLY | O_APPEND | O_TRUNC);
  CALL(write, reader, "x", 1), CALL(read, appender, text, 1), CALL(ftruncate, reader, 0);
  CALL(write, appender, "12", 2), CALL(lseek, appender, 0, SEEK_SET), CALL(write, appender, "34", 2);
  CALL(unlink, "a"), CALL(read, reader, empty(), 99), TEXT(text), CALL(fstat, fd, &status), SHOW(status.st_nlink);
  int copy = CALL(creat, "b", 0600);
  long offset = 1;
  CALL(sendfile, copy, reader, &offset, 99), SHOW(offset), CALL(sendfile, copy, reader, 0, 9), CALL(sendfile, reader, fd, 0, 1);
  CALL(close, fd), CALL(close, fd), CALL(close, reader), CALL(close, appender), CALL(close, copy);
}

static void locks(void) {
  int one = open("lock", O_RDWR | O_CREAT, 0666), two = open("lock", O_RDWR);
  CALL(flock, one, LOCK_SH), CALL(flock, two, LOCK_SH), CALL(flock, two, LOCK_UN), CALL(flock, one, LOCK_EX);
  CALL(flock, two, LOCK_SH | LOCK_NB), CALL(flock, two, 0), CALL(close, one), CALL(flock, two, LOCK_EX | LOCK_NB);
  struct flock range = {F_WRLCK, SEEK_SET, 0, 10};
  CALL(fcntl, two, F_SETLK, &range), CALL(fcntl, two, F_GETLK, &range), SHOW(range.l_type);
  range.l_type = F_UNLCK;
  CALL(fcntl, two, F_SETLKW, &range), close(two);
}

static void attributes(void) {
  CALL(umask, 077), close(creat("c", 0666)), CALL(umask, 022), CALL(stat, "c", &status), SHOW(status.st_mode);
  CALL(access, "c", R_OK | W_OK), CALL(access, "c", X_OK), CALL(access, "no", F_OK), CALL(access, "c", 8);
  CALL(chmod, "c", 0750), CALL(faccessat, AT_FDCWD, "c", X_OK), CALL(faccessat2, AT_FDCWD, "c", X_OK, AT_EACCESS);
  int fd = open("c", O_RDONLY);
  CALL(fchmod, fd, 0640), CALL(fchmodat, AT_FDCWD, "no", 0600), CALL(newfstatat, fd, "", &status, AT_EMPTY_PATH);
  SHOW(status.st_mode), CALL(newfstatat, fd, "", &status, 0);
  CALL(chown, "c", -1, -1), CALL(lchown, "no", -1, -1), CALL(fchown, fd, getuid(), getgid());
  CALL(fchownat, AT_FDCWD, "c", -1, -1, 0);
  CALL(utimensat, AT_FDCWD, "c", ((struct timespec[]){{0, UTIME_OMIT}, {1234, 5}}), 0), CALL(utimensat, fd, 0, ((struct timespec[]){{1, 0}, {0, UTIME_OMIT}}), 0);
  CALL(stat, "c", &status), SHOW(status.st_mtime), CALL(utimensat, AT_FDCWD, "no", 0, 0);
  struct statfs disk;
  CALL(statfs, ".", &disk), SHOW(disk.f_namelen), CALL(fstatfs, fd, &disk), CALL(statfs, "no", &disk);
  TRY(listxattr, "no", text, 99), TRY(llistxattr, "no", text, 99), TRY(flistxattr, CLOSED, text, 99);
  TRY(getxattr, "no", "user.a", text, 99), TRY(lgetxattr, "no", "user.a", text, 99), TRY(fgetxattr, CLOSED, "user.a", text, 99);
  close(fd);
}

static void devices(void) {
  int null = open("/dev/null", O_RDWR), zero = open("/dev/zero", O_RDONLY), random = open("/dev/urandom", O_RDONLY);
  CALL(write, null, "abc", 3), CALL(read, null, text, 3), CALL(lseek, null, 5, SEEK_SET), CALL(fsync, null);
  CALL(read, zero, strcpy(text, "abc"), 3), TEXT(text), CALL(read, random, text, 64), CALL(write, random, "x", 1);
  CALL(fstat, null, &status), SHOW(status.st_mode), SHOW(status.st_rdev);
  int host = CALL(open, self, O_RDONLY);
  CALL(read, host, empty(), 4), TEXT(text + 1), CALL(fstat, host, &status), SHOW(lseek(host, 0, SEEK_END) == status.st_size);
}

void files(void) { contents(), locks(), attributes(), devices(); }

static void list(char *path) {
  struct dirent **entries;
  int count = scandir(path, &entries, 0, alphasort);
  for (int i = 0; i < count; i++) printf("  %s has %s of type %d\n", path, entries[i]->d_name, entries[i]->d_type);
}

static void links(void) {
  CALL(symlink, "d/f", "l"), CALL(symlink, "x", "l"), CALL(symlink, "", "m"), CALL(symlinkat, "loop", AT_FDCWD, "loop");
  CALL(readlink, "l", empty(), 99), TEXT(text), CALL(readlinkat, AT_FDCWD, "l", empty(), 2), TEXT(text);
  CALL(readlink, "d", text, 99), CALL(readlink, "no", text, 99), CALL(readlink, "l", text, 0);
  CALL(lstat, "l", &status), SHOW(status.st_mode), SHOW(status.st_size), CALL(stat, "l", &status), SHOW(status.st_mode);
  CALL(stat, "loop", &status), CALL(open, "l", O_NOFOLLOW), CALL(symlink, "d/e", "deep"), CALL(access, "deep/../f", F_OK);
  CALL(symlink, "made", "dangling"), close(CALL(open, "dangling", O_CREAT, 0666)), CALL(access, "made", F_OK);
  CALL(link, "d/f", "hard"), CALL(link, "d/f", "hard"), CALL(link, "d", "other"), CALL(linkat, AT_FDCWD, "no", AT_FDCWD, "x", 0);
  CALL(stat, "hard", &status), SHOW(status.st_nlink);
  long inode = status.st_ino;
  CALL(rename, "hard", "d/f"), CALL(stat, "d/f", &status), SHOW(status.st_ino == inode), list(".");
}

void folders(void) {
  CALL(mkdir, "d", 0777), CALL(mkdir, "d", 0777), CALL(mkdir, "no/d", 0777), CALL(mkdir, "/tmp", 0777), CALL(mkdir, "/usr", 0777);
  int d = CALL(open, "d", O_DIRECTORY), top = open(".", O_PATH);
  CALL(mkdirat, d, "e/", 0700), close(CALL(openat, d, "f", O_CREAT, 0666)), CALL(read, d, text, 1), CALL(fsync, d);
  CALL(stat, "d/e", &status), SHOW(status.st_mode), CALL(read, top, text, 1), list("d");
  CALL(getdents64, d, text, 8), CALL(getdents64, d, text, 999), CALL(getdents64, d, text, 999), CALL(lseek, d, 0, SEEK_SET);
  CALL(getdents64, d, text, 999), CALL(getdents64, 1, text, 999);
  CALL(chdir, "d/f"), CALL(chdir, "no"), CALL(chdir, "d/e/.."), CALL(getcwd, empty(), 99), TEXT(text + 17), CALL(getcwd, text, 3);
  CALL(fchdir, top), CALL(fchdir, 1), links();
  CALL(rename, "no", "x"), CALL(rename, "d", "d/e/x"), CALL(rename, "made", "d"), CALL(rename, "d", "made");
  CALL(mkdir, "g", 0777), CALL(rename, "g", "d"), CALL(renameat, AT_FDCWD, "g", d, "e"), CALL(rename, "d", "moved");
  CALL(faccessat, d, "f", F_OK), CALL(renameat2, AT_FDCWD, "made", d, "f", RENAME_NOREPLACE), CALL(renameat2, AT_FDCWD, "made", d, "f", 0);
  CALL(rmdir, "moved"), CALL(rmdir, "hard"), CALL(rmdir, "no"), CALL(rmdir, "moved/e/."), CALL(unlink, "moved"), CALL(unlink, "no");
  CALL(unlinkat, d, "e", AT_REMOVEDIR), CALL(unlinkat, d, "f", 0), CALL(unlinkat, d, "f", 1), CALL(rmdir, "moved"), CALL(unlink, "l");
  CALL(openat, d, "x", O_CREAT, 0666), CALL(mkdir, memset(empty(), 'x', 300), 0777), list(".");
}

/* Programs connect as a superuser, so Postgres itself would let them use the host. Here the server
 * gets its own folder, may read its installation, and gets EPERM for all else. The stand-in takes
 * that error for a limit of Schism (../../server/limits.ts). */
#include "shared.h"
#include <limits.h>
#include <linux/fcntl.h>

enum { READS, WRITES, NO_SUCH_HOST = -4 /* EAI_FAIL */ };

static char folder[PATH_MAX];

void note_folder(void) {
  if (!getcwd(folder, sizeof folder)) _exit(1);
}

static bool is_in(const char *path, const char *parent) {
  size_t size = strlen(parent);
  return size && !strncmp(path, parent, size) && (path[size] == '/' || !path[size]);
}

static bool goes_up(const char *path) {
  for (const char *at = path; (at = strstr(at, "..")); at++)
    if ((at == path || at[-1] == '/') && (at[2] == '/' || !at[2])) return true;
  return false;
}

static bool is_allowed(const char *path, bool writes) {
  /* Only a client's process can pass on what it reads. */
  if (!self || (!writes && !self->connection)) return true;
  /* The socket and its lock file lie beside the data folder. */
  if (!strncmp(path, "../.s.PGSQL.", 12)) path += 3;
  if (goes_up(path)) return false;
  if (path[0] != '/' || is_in(path, folder) || !strcmp(path, "/dev/null")) return true;
  return !writes &&
         (is_in(path, library_folder()) || is_in(path, share_folder()) || is_in(path, "/usr/share"));
}

/* Replaces a function whose arguments are all pointers or integers. The C name differs, so that
 * the headers' declarations, which vary between versions of the C library, do not matter. */
#define GUARD(name, type, failure, condition, parameters, ...)            \
  type guard_##name parameters __asm__(#name);                            \
  REPLACES type guard_##name parameters {                                 \
    static type(*real) parameters;                                        \
    if (!(condition)) return errno = EPERM, failure;                      \
    return (real ? real : (real = dlsym(RTLD_NEXT, #name)))(__VA_ARGS__); \
  }

typedef const char *Text;

#define ON_PATH(name, writes) \
  GUARD(name, int, -1, is_allowed(path, writes), (Text path, long more), path, more)
#define ON_TWO_PATHS(name)                                                                     \
  GUARD(name, int, -1, is_allowed(from, WRITES) && is_allowed(to, WRITES), (Text from, Text to), \
        from, to)
#define OPEN(name)                                                                  \
  GUARD(name, int, -1, is_allowed(path, flags & (O_ACCMODE | O_CREAT | O_TRUNC)), \
        (Text path, int flags, int mode), path, flags, mode)
#define FOPEN(name)                                                                          \
  GUARD(name, void *, NULL, is_allowed(path, strpbrk(mode, "wa+")), (Text path, Text mode), path, \
        mode)
#define OLD_STAT(name)                                                                          \
  GUARD(name, int, -1, is_allowed(path, READS), (int version, Text path, void *status), version, \
        path, status)

OPEN(open) OPEN(open64) FOPEN(fopen) FOPEN(fopen64)
ON_PATH(stat, READS) ON_PATH(stat64, READS) OLD_STAT(__xstat) OLD_STAT(__xstat64)
ON_PATH(lstat, READS) ON_PATH(lstat64, READS) OLD_STAT(__lxstat) OLD_STAT(__lxstat64)
ON_PATH(mkdir, WRITES) ON_PATH(rmdir, WRITES) ON_PATH(unlink, WRITES) ON_PATH(chmod, WRITES)
ON_PATH(truncate, WRITES) ON_PATH(truncate64, WRITES)
ON_TWO_PATHS(rename) ON_TWO_PATHS(link) ON_TWO_PATHS(symlink)
GUARD(opendir, void *, NULL, is_allowed(path, READS), (Text path), path)

/* Interpreters such as PL/Python make system calls that nothing here sees. */
static bool may_load(const char *path) {
  const char *name = path ? strrchr(path, '/') : NULL;
  if (!self || !name) return true;
  /* SQL can write into the folder, and a path has many spellings. */
  char real[PATH_MAX];
  if (realpath(path, real) && is_in(real, folder)) return false;
  return strncmp(name, "/pl", 3) || !strncmp(name, "/plpgsql", 8) || !strncmp(name, "/plv8", 5);
}

GUARD(dlopen, void *, NULL, may_load(path), (Text path, int flags), path, flags)

/* No commands and no connections, whatever an extension offers. */

GUARD(system, int, -1, false, (Text command), command)
GUARD(popen, void *, NULL, false, (Text command, Text mode), command, mode)
GUARD(connect, int, -1, !self, (int socket, void *address, int size), socket, address, size)
GUARD(getaddrinfo, int, NO_SUCH_HOST, !self || !self->connection,
      (Text host, Text port, void *hints, void *found), host, port, hints, found)

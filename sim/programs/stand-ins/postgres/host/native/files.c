/* Makes one folder equal to another. Restored files get the time 0, so a later call copies only
 * what the server has changed since. */
#include "shared.h"
#include <dirent.h>
#include <fcntl.h>
#include <sys/sendfile.h>
#include <sys/stat.h>

static const struct timespec UNCHANGED[2];

static int open_folder(int parent, const char *name) {
  return openat(parent, name, O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW);
}

static const char *next_name(DIR *listing) {
  for (struct dirent *entry; listing && (entry = readdir(listing));)
    if (strcmp(entry->d_name, ".") && strcmp(entry->d_name, "..")) return entry->d_name;
  return NULL;
}

static void remove_at(int parent, const char *name) {
  if (unlinkat(parent, name, 0) == 0 || errno == ENOENT) return;
  DIR *listing = fdopendir(open_folder(parent, name));
  if (!listing) return;
  for (const char *inner; (inner = next_name(listing));) remove_at(dirfd(listing), inner);
  closedir(listing);
  unlinkat(parent, name, AT_REMOVEDIR);
}

void remove_folder(const char *path) { remove_at(AT_FDCWD, path); }

/* Overwrites in place: truncating first would make some file systems flush the file. */
static bool copy_file(int from, int to, const char *name, off_t size) {
  int source = openat(from, name, O_RDONLY), target = openat(to, name, O_WRONLY | O_CREAT, 0600);
  off_t done = 0;
  while (done < size && sendfile(target, source, &done, size - done) > 0) continue;
  bool is_copied = done == size && !ftruncate(target, size) && !futimens(target, UNCHANGED);
  close(source);
  close(target);
  return is_copied;
}

static bool restore_at(int from_parent, const char *from_name, int to_parent, const char *to_name);

static bool restore_entry(int from, int to, const char *name) {
  struct stat wanted;
  if (fstatat(from, name, &wanted, 0) < 0) return remove_at(to, name), true;
  if (S_ISDIR(wanted.st_mode)) return restore_at(from, name, to, name);
  return copy_file(from, to, name, wanted.st_size);
}

static bool restore_at(int from_parent, const char *from_name, int to_parent, const char *to_name) {
  mkdirat(to_parent, to_name, 0700);
  int from = open_folder(from_parent, from_name), to = open_folder(to_parent, to_name);
  struct stat status;
  if (from < 0 || to < 0 || fstat(to, &status) < 0) return false;
  bool may_lack_entries = status.st_mtime != 0, is_restored = true;
  DIR *present = fdopendir(to), *wanted = fdopendir(from);
  for (const char *name; is_restored && (name = next_name(present));) {
    if (fstatat(to, name, &status, AT_SYMLINK_NOFOLLOW) < 0) continue;
    if (S_ISDIR(status.st_mode) || status.st_mtime) is_restored = restore_entry(from, to, name);
  }
  for (const char *name; may_lack_entries && is_restored && (name = next_name(wanted));)
    if (faccessat(to, name, F_OK, 0) < 0) is_restored = restore_entry(from, to, name);
  if (may_lack_entries) futimens(to, UNCHANGED);
  closedir(present);
  closedir(wanted);
  return is_restored;
}

bool restore_folder(int from_parent, const char *from, const char *to) {
  return restore_at(from_parent, from, AT_FDCWD, to);
}

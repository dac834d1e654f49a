// Mistakes that show only with a fault at one file call. Arguments: a part, and right or wrong.
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static const char *part;
static int is_right, file;
static volatile int is_saved;
#define IS(name) (strcmp(part, name) == 0)

// Only the first start writes this file.
static void identify(void) {
  char id;
  if ((file = open("/data/id", O_RDONLY)) < 0) {
    file = creat(is_right ? "/data/new" : "/data/id", 0600);
    write(file, "7", 1);
    fsync(file);
    if (is_right) rename("/data/new", "/data/id");
  } else if (read(file, &id, 1) != 1) exit(1);
}

static void append(void) {
  file = open("/data/log", O_WRONLY | O_CREAT | O_APPEND, 0600);
  time_t began = time(0);
  int has_head = write(file, "h", 1) == 1;
  if (has_head || !is_right) {
    int has_body = write(file, "b", 1) == 1;
    if (IS("unchecked") && has_body && !has_head) exit(1);
  }
  int holds_lease = !is_right || time(0) == began;
  if (IS("lease") && holds_lease && time(0) > began + 1) exit(1);
  close(file);
}

static void *save(void *unused) {
  write(file, "x", 1);
  if (IS("fsync")) fsync(file);
  if (IS("msync")) msync(mmap(0, 1, PROT_READ, MAP_SHARED, file, 0), 1, MS_SYNC);
  is_saved = 1;
  return 0;
}

static void save_in_thread(void) {
  pthread_t saver;
  file = open("/data/log", O_RDWR | O_CREAT | (IS("dsync") ? O_DSYNC : 0), 0600);
  pthread_create(&saver, 0, save, 0);
  if (is_right) pthread_join(saver, 0);
  else usleep(100);
  exit(!is_saved);
}

// A submitted write is durable only if it asks for a sync, and its event has arrived.
static void save_with_aio(void) {
  char byte = 0;
  file = open("/data/log", O_RDWR | O_CREAT, 0600);
  if (access("/data/saved", F_OK) == 0) exit(read(file, &byte, 1) != 1 || byte != 'x');
  aio_context_t context = 0;
  struct io_event event;
  struct iocb request = {.aio_lio_opcode = IOCB_CMD_PWRITE, .aio_fildes = file, .aio_buf = (long)"x",
                         .aio_nbytes = 1, .aio_rw_flags = is_right ? RWF_DSYNC : 0}, *list = &request;
  syscall(SYS_io_setup, 1, &context), syscall(SYS_io_submit, context, 1L, &list);
  if (is_right && syscall(SYS_io_getevents, context, 0L, 1L, &event, 0L) != 0) exit(2);
  syscall(SYS_io_getevents, context, 1L, 1L, &event, 0L);
  fsync(creat("/data/saved", 0600)), fsync(open("/data", O_RDONLY)), pause();
}

int main(int count, char **args) {
  part = args[1], is_right = strcmp(args[2], "right") == 0;
  if (strstr(part, "sync")) save_in_thread();
  if (IS("aio")) save_with_aio();
  if (IS("start")) identify();
  int server = socket(AF_INET, SOCK_STREAM, 0);
  bind(server, (void *)&(struct sockaddr_in){AF_INET, htons(80)}, sizeof(struct sockaddr_in));
  listen(server, 1);
  for (;; usleep(500000))
    if (!IS("start")) append();
}

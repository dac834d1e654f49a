#include "calls.h"
#include <linux/aio_abi.h>
#include <sys/eventfd.h>

static aio_context_t context;
static struct iocb request, *list[] = {&request, BAD};
static struct io_event events[4];

static void submit(struct iocb given) {
  request = given;
  if (CALL(io_submit, context, 1, list) != 1) return;
  CALL(io_getevents, context, 1, 4, events, 0);
  SHOW(events[0].data), SHOW(events[0].obj == (long)&request), SHOW(events[0].res), SHOW(events[0].res2);
}
#define SUBMIT(command, file, ...) submit((struct iocb){.aio_lio_opcode = IOCB_CMD_##command, .aio_fildes = file, __VA_ARGS__})
#define BYTES(address, length) .aio_buf = (long)(address), .aio_nbytes = length

void aio(void) {
  int file = open("aio", O_RDWR | O_CREAT, 0600), only_read = open("aio", O_RDONLY), counter = eventfd(0, 0);
  struct iovec parts[] = {{"de", 2}, {"f", 1}}, into = {text, 2};
  long count;
  CALL(io_setup, 0, &context), CALL(io_setup, 4, BAD), CALL(io_setup, 4, &context), CALL(io_setup, 4, &context);
  SUBMIT(PWRITE, file, BYTES("abc", 3), .aio_data = -2), SUBMIT(PWRITEV, file, BYTES(parts, 2), .aio_offset = 3, .aio_rw_flags = RWF_DSYNC);
  SUBMIT(PREAD, file, BYTES(empty(), 9), .aio_offset = 1), TEXT(text), SUBMIT(PREADV, file, BYTES(&into, 1)), TEXT(text);
  SUBMIT(FSYNC, file), SUBMIT(FDSYNC, file, .aio_flags = IOCB_FLAG_RESFD, .aio_resfd = counter), CALL(read, counter, &count, 8), SHOW(count);
  SUBMIT(FSYNC, file, .aio_offset = 1), SUBMIT(FSYNC, CLOSED), SUBMIT(NOOP, file), SUBMIT(FSYNC, file, .aio_reserved2 = 1);
  SUBMIT(FSYNC, file, .aio_flags = IOCB_FLAG_RESFD, .aio_resfd = file), SUBMIT(PWRITE, only_read, BYTES("x", 1));
  SUBMIT(PWRITE, file, BYTES("x", 1), .aio_offset = -1), SUBMIT(PWRITE, file, BYTES(BAD, 1)), SUBMIT(PREAD, file, BYTES(text, 1), .aio_offset = 99);
  CALL(io_submit, context, 2, list), CALL(io_submit, context, 1, list + 1), CALL(io_submit, context, 0, list), CALL(io_submit, context, -1, list);
  CALL(io_getevents, context, 1, 1, BAD, 0), CALL(io_getevents, context, 2, 4, events, MS(5)), CALL(io_getevents, context, 0, 4, events, 0);
  CALL(io_getevents, context, 2, 1, events, 0), CALL(lseek, file, 0, SEEK_CUR), CHILD(CALL(io_submit, context, 1, list));
  interrupt_often(1), CALL(io_getevents, context, 1, 1, events, 0), interrupt_often(0);
  CALL(io_destroy, context), CALL(io_destroy, context), CALL(io_submit, context, 1, list);
}

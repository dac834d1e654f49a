/* All that this library knows of Postgres. It finds symbols by name and needs no header, so one
 * build serves every supported version. */
#include "shared.h"

enum { PRE_COMMIT = 5, WAITS_FOR_LOCK = 3, WAITS_FOR_TIMEOUT = 9 };
enum { LONGEST_PAUSE_MS = 8, LONGEST_PATH = 1024 };

typedef void ExecutorStart(void *query, int flags);
/* The head of an array of one dimension. */
typedef struct { int32_t size, dimensions, nulls, type, length, first, values[]; } IntArray;

static struct {
  void (*RegisterXactCallback)(void (*)(int, void *), void *);
  uint32_t (*GetTopTransactionIdIfAny)(void);
  ExecutorStart *standard_ExecutorStart, **ExecutorStart_hook;
  char *my_exec_path, *pkglib_path;
  void (*get_share_path)(const char *, char *);
  int *synchronous_commit, *MyBackendType;
  const char *(*GetBackendTypeDesc)(int);
  uint32_t **my_wait_event_info;
  void *pg_blocking_pids;
  IntArray *(*DirectFunctionCall1Coll)(void *, unsigned, uintptr_t);
  void (*pfree)(void *);
} pg;

/* Looks the symbols up, and names one that this build of the server lacks. */
const char *missing_symbol(void) {
#define FIND(name) if (!(pg.name = dlsym(RTLD_DEFAULT, #name))) return #name
  FIND(RegisterXactCallback);
  FIND(GetTopTransactionIdIfAny);
  FIND(standard_ExecutorStart);
  FIND(ExecutorStart_hook);
  FIND(my_exec_path);
  FIND(pkglib_path);
  FIND(get_share_path);
  FIND(synchronous_commit);
  FIND(MyBackendType);
  FIND(GetBackendTypeDesc);
  FIND(my_wait_event_info);
  FIND(pg_blocking_pids);
  FIND(DirectFunctionCall1Coll);
  FIND(pfree);
  /* Without OpenSSL the server would read /dev/urandom. */
  return dlsym(RTLD_NEXT, "RAND_bytes") ? NULL : "RAND_bytes of OpenSSL";
}

/* Statements take time; otherwise one outside a transaction could never race with another. */
static void maybe_pause(int one_in) {
  if (self->pauses == 0 || draw() % one_in) return;
  self->pauses--;
  sleep_for(1000 * (1 + draw() % LONGEST_PAUSE_MS));
}

/* The statement has its snapshot, and has not used it yet. */
static void on_executor_start(void *query, int flags) {
  maybe_pause(8);
  pg.standard_ExecutorStart(query, flags);
}

static void on_transaction(int event, void *unused) {
  if (event != PRE_COMMIT || !pg.GetTopTransactionIdIfAny()) return;
  maybe_pause(2);
  /* The WAL writer flushes whole pages first, and the rest in a later round. */
  if (*pg.synchronous_commit == 0) machine->log_flushes = 3;
}

const char *library_folder(void) { return pg.pkglib_path; }

const char *share_folder(void) {
  static char path[LONGEST_PATH];
  if (!path[0]) pg.get_share_path(pg.my_exec_path, path);
  return path;
}

void on_client_process(void) {
  pg.RegisterXactCallback(on_transaction, NULL);
  *pg.ExecutorStart_hook = on_executor_start;
}

/* Recovery polls for the checkpointer with a wait that only its timeout ends. */
bool is_recovery_polling(void) {
  if (**pg.my_wait_event_info >> 24 != WAITS_FOR_TIMEOUT) return false;
  return strcmp(pg.GetBackendTypeDesc(*pg.MyBackendType), "startup") == 0;
}

void before_wait(void) {
  if (!self->connection) {
    self->flushes_log = strcmp(pg.GetBackendTypeDesc(*pg.MyBackendType), "walwriter") == 0;
    return;
  }
  if (**pg.my_wait_event_info >> 24 != WAITS_FOR_LOCK) return;
  IntArray *pids = pg.DirectFunctionCall1Coll(pg.pg_blocking_pids, 0, self->pid);
  int count = pids->dimensions == 0 ? 0 : pids->length;
  if (count >= MAX_BLOCKERS) count = MAX_BLOCKERS - 1;
  memcpy(self->blockers, pids->values, count * sizeof(pid_t));
  self->blockers[count] = 0;
  pg.pfree(pids);
}

// System V semaphores.
#include "calls.h"
#include <sys/sem.h>

#define OPS(...) ((struct sembuf[]){__VA_ARGS__})
static int id;

// Returns a child that waits in semop, and exits with its error.
static int waiter(int change) {
  int count = change == 0 ? GETZCNT : GETNCNT;
  int before = semctl(id, 0, count);
  int child = fork();
  if (child == 0) _exit(semop(id, OPS({0, change}), 1) ? errno : 0);
  while (semctl(id, 0, count) == before) usleep(1000);
  return child;
}

static void creation(int key) {
  struct semid_ds about;
  CALL(semget, key, 2, 0), CALL(semget, key, 0, IPC_CREAT | 0600), CALL(semget, key, -1, 0);
  id = TRY(semget, key, 2, IPC_CREAT | 0640);
  CALL(semget, key, 2, IPC_CREAT | IPC_EXCL), CALL(semget, key, 3, 0), SHOW(semget(key, 0, 0) == id);
  CALL(semctl, id, 0, IPC_STAT, &about), SHOW(about.sem_nsems), SHOW(about.sem_otime), SHOW(about.sem_ctime > 0);
  SHOW(about.sem_perm.mode), SHOW(about.sem_perm.__key == key), CALL(semctl, id, 0, GETPID);
  about.sem_perm.mode = 0600;
  CALL(semctl, id, 0, IPC_SET, &about), CALL(semop, id, OPS({0, 0}), 1);
  CALL(semctl, id, 0, IPC_STAT, &about), SHOW(about.sem_perm.mode), SHOW(about.sem_otime > 0);
}

static void values(void) {
  unsigned short all[] = {1, 32767};
  CALL(semctl, id, 0, SETALL, all), CALL(semctl, id, 0, SETVAL, 32768), CALL(semctl, id, 2, GETVAL);
  CALL(semop, id, OPS({0, 1}, {1, 1}), 2), CALL(semop, id, OPS({0, -1}, {0, -1, IPC_NOWAIT}), 2);
  CALL(semop, id, OPS({2, 1}), 1), CALL(semop, id, BAD, 1), CALL(semop, id, text, 0), CALL(semop, id, text, 99999);
  CALL(semctl, id, 1, SETVAL, 0x7777777700000005), CALL(semctl, id, 0, GETALL, BAD);
  CALL(semctl, id, 0, GETALL, all), SHOW(all[0]), SHOW(all[1]), SHOW(semctl(id, 0, GETPID) == getpid());
  CHILD(semop(id, OPS({1, -2, SEM_UNDO}, {1, -1}), 2), raise(SIGKILL)), CALL(semctl, id, 1, GETVAL);
  CHILD(semop(id, OPS({1, 2, SEM_UNDO}, {1, -5}), 2)), CALL(semctl, id, 1, GETVAL);
  CHILD(semop(id, OPS({1, 2, SEM_UNDO}), 1), semctl(id, 1, SETVAL, 7)), CALL(semctl, id, 1, GETVAL);
}

static void waits(void) {
  CALL(semtimedop, id, OPS({0, -2}), 1, MS(5)), CALL(semtimedop, id, OPS({0, 0}), 1, MS(0));
  CALL(semtimedop, id, OPS({0, -2}), 1, INVALID_TIME);
  interrupt_often(1), CALL(semop, id, OPS({0, -2}), 1), interrupt_often(0), CALL(semctl, id, 0, GETNCNT);
  int zero = waiter(0);
  int first = waiter(-2);
  int second = waiter(-2);
  int third = waiter(-2);
  CALL(semop, id, OPS({0, 1}), 1), CALL(semctl, id, 0, GETVAL), ended(first), ended(zero);
  CALL(semctl, id, 0, SETVAL, 2), ended(second);
  CALL(semctl, id, 0, IPC_RMID), ended(third), CALL(semctl, id, 0, GETVAL);
}

void semaphores(void) {
  int key = 0x5c000000 + getpid();
  creation(key), values(), waits(), CALL(semget, key, 0, 0);
}

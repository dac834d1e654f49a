/* The supervisor holds the client's end of every connection, and relays its bytes. */
#include "clients.h"
#include <sys/socket.h>
#include <sys/uio.h>
#include <sys/un.h>

typedef struct {
  int connection, socket;
  char *input;
  size_t size, sent;
  bool is_closing;
  pid_t blockers[MAX_BLOCKERS]; /* As last reported. */
} Client;

static Client clients[MAX_PROCESSES];

void reply(enum reply kind, int connection, const void *bytes, size_t size) {
  int32_t head[] = {kind, connection, size};
  struct iovec parts[] = {{head, sizeof head}, {(void *)bytes, size}};
  /* If Node is gone, the next read of a command detects it. */
  if (writev(REPLIES, parts, 2) < 0) return;
}

static Client *find_client(int connection) {
  for (int i = 0; i < MAX_PROCESSES; i++)
    if (clients[i].connection == connection) return &clients[i];
  return NULL;
}

static void drop_client(Client *client) {
  close(client->socket);
  free(client->input);
  *client = (Client){0};
}

void drop_clients(void) {
  for (int i = 0; i < MAX_PROCESSES; i++)
    if (clients[i].connection) drop_client(&clients[i]);
}

bool open_client(int connection, const char *path) {
  Client *client = find_client(0);
  if (!client) return false;
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  strcpy(address.sun_path, path);
  *client = (Client){connection, socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0)};
  return connect(client->socket, (struct sockaddr *)&address, sizeof address) == 0;
}

void queue_input(int connection, const char *bytes, size_t size) {
  Client *client = find_client(connection);
  if (!client || size == 0) return;
  client->input = realloc(client->input, client->size + size);
  memcpy(client->input + client->size, bytes, size);
  client->size += size;
}

void close_input(int connection) {
  Client *client = find_client(connection);
  if (client) client->is_closing = true;
}

void write_input(Process *process) {
  Client *client = process->connection ? find_client(process->connection) : NULL;
  if (!client) return;
  while (client->sent < client->size) {
    size_t left = client->size - client->sent;
    ssize_t count = write(client->socket, client->input + client->sent, left);
    if (count <= 0) break;
    client->sent += count;
  }
  process->has_input = client->sent < client->size;
  if (process->has_input) return;
  client->sent = client->size = 0;
  if (client->is_closing) shutdown(client->socket, SHUT_WR);
}

static void report_blockers(Client *client, const Process *process) {
  int32_t connections[MAX_BLOCKERS];
  pid_t pids[MAX_BLOCKERS] = {0};
  int count = 0;
  for (int i = 0; process->blockers[i]; i++) {
    Process *blocker = find_process(pids[i] = process->blockers[i]);
    if (blocker) connections[count++] = blocker->connection;
  }
  if (count && memcmp(pids, client->blockers, sizeof pids))
    reply(BLOCKED, client->connection, connections, count * sizeof *connections);
  memcpy(client->blockers, pids, sizeof pids);
}

/* Relays what a process did in its turn, and returns the number of bytes. */
size_t read_output(Process *process) {
  static char bytes[1 << 16];
  Client *client = process->connection ? find_client(process->connection) : NULL;
  if (!client) return 0;
  size_t total = 0;
  for (ssize_t count; (count = read(client->socket, bytes, sizeof bytes)) > 0; total += count)
    reply(DATA, client->connection, bytes, count);
  /* After an answer, a wait for the same process is the wait of another statement. */
  if (total) memset(client->blockers, 0, sizeof client->blockers);
  if (process->state != NEEDS_SOCKET) report_blockers(client, process);
  if (process->state == EXITED) {
    reply(CLOSED, client->connection, NULL, 0);
    drop_client(client);
  }
  return total;
}

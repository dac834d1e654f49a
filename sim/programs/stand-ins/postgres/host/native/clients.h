/* The supervisor's side of its two channels: commands from Node, and the server's sockets. */
#pragma once
#include "shared.h"

/* These numbers and layouts are those of ../supervisor.ts. */
enum { COMMANDS = 3, REPLIES = 4, CACHE = 5 };
enum command { LOAD, BOOT, SHUT_DOWN, FREEZE, RESET, OPEN, BYTES, CLOSE, WAKE };
enum reply { DATA, CLOSED, BLOCKED, DONE, FAILED, ENDLESS };
typedef struct { double kind, connection, wall, steady, seed, pauses, cpu_ms, size; } Command;

void reply(enum reply kind, int connection, const void *bytes, size_t size);
bool open_client(int connection, const char *path);
void queue_input(int connection, const char *bytes, size_t size);
void close_input(int connection);
void write_input(Process *process);
size_t read_output(Process *process);
void drop_clients(void);

/* Version 1 of the interface between Schism and a module in C. Needs no standard library.
 *
 * Nodes and clients count from 1, and 0 means none. Messages, timers and roles count from 0, in the
 * order of their declaration. Every node has its own copy of all variables. */
#ifndef SCHISM_H
#define SCHISM_H

#include <stdint.h>

#define SCHISM_VERSION 1
#define SCHISM_EXPORT(name) __attribute__((export_name("schism_" #name)))
#define SCHISM_IMPORT(name) __attribute__((import_module("schism"), import_name(#name)))

/* Use once, with JSON: SCHISM_CORE({"messages": ["Ask", "Vote"], "timers": ["election"]}) */
#define SCHISM_CORE(...)                                                            \
    SCHISM_EXPORT(version) uint32_t schism_version(void) { return SCHISM_VERSION; } \
    SCHISM_EXPORT(declare) void schism_declare(void) {                              \
        schism_output(#__VA_ARGS__, sizeof #__VA_ARGS__ - 1);                       \
    }

/* ---- Functions that a module defines. Only the first two are required. ---- */

/* Called with fresh variables when the node starts, and again after each crash. */
SCHISM_EXPORT(start) void schism_start(uint32_t self, uint32_t nodes);
/* The input is a message. */
SCHISM_EXPORT(receive) void schism_receive(uint32_t from, uint32_t kind, uint32_t size);
SCHISM_EXPORT(timeout) void schism_timeout(uint32_t timer);
/* The write with this number is durable. Called for each write, in order. */
SCHISM_EXPORT(persisted) void schism_persisted(uint32_t write);
/* The input is a command as JSON. A retry has the same client and sequence. */
SCHISM_EXPORT(request) void schism_request(uint32_t client, uint32_t sequence, uint32_t size);
/* Outputs a short description of the message in the input. It cannot read a node's state. */
SCHISM_EXPORT(describe) void schism_describe(uint32_t kind, uint32_t size);
/* Outputs everything that determines the node's behaviour. Equal outputs mean equal states. */
SCHISM_EXPORT(digest) void schism_digest(void);

/* ---- Functions that a module calls. ---- */

/* Copies at most `room` bytes of the input, and returns its whole size. */
SCHISM_IMPORT(input) uint32_t schism_input(void *to, uint32_t room);
/* Appends to the output. */
SCHISM_IMPORT(output) void schism_output(const void *bytes, uint32_t size);
SCHISM_IMPORT(send_message)
void schism_send(uint32_t to, uint32_t kind, const void *bytes, uint32_t size);

/* Starts or restarts a timer. It fires once, after a random duration in this range. */
SCHISM_IMPORT(set_timer) void schism_set_timer(uint32_t timer, double least_ms, double most_ms);
SCHISM_IMPORT(cancel_timer) void schism_cancel_timer(uint32_t timer);
/* The node's monotonic clock, in milliseconds. */
SCHISM_IMPORT(now) double schism_now(void);
SCHISM_IMPORT(draw) uint32_t schism_random(void);

enum {
    SCHISM_REPLACE = 1,   /* The record replaces all earlier ones, atomically. */
    SCHISM_BACKGROUND = 2 /* Later messages and answers do not wait until it is durable. */
};
/* Appends a record to the disk. Returns the write's number, from 1 after each start. */
SCHISM_IMPORT(write_record) uint32_t schism_write(const void *bytes, uint32_t size, uint32_t flags);
/* Like schism_input, for record `index` (from 0) on the disk at start. Returns -1 if absent. */
SCHISM_IMPORT(read_record) int32_t schism_read(uint32_t index, void *to, uint32_t room);

SCHISM_IMPORT(answer)
void schism_answer(uint32_t client, uint32_t sequence, const char *json, uint32_t size);
/* Rejects this attempt, which must never take effect. The client retries at `leader`. */
SCHISM_IMPORT(redirect) void schism_redirect(uint32_t client, uint32_t sequence, uint32_t leader);

/* At most one node per epoch may name itself as leader. The last call in an event counts. */
SCHISM_IMPORT(observe) void schism_observe(uint32_t role, uint32_t epoch, uint32_t leader);
/* For the five invariants of Raft, with the term as the epoch of schism_observe. The log follows a
 * snapshot (0, 0: none) and ends at last_index. Call it when any of these has changed. */
SCHISM_IMPORT(observe_log)
void schism_observe_log(uint32_t snapshot_index, uint32_t snapshot_term, uint32_t last_index,
                        uint32_t commit_index);
/* Then call this for each new or replaced entry, in order; after a start, for all entries. */
SCHISM_IMPORT(observe_entry)
void schism_observe_entry(uint32_t index, uint32_t term, const void *command, uint32_t size);
/* No node may ever decide other bytes at this position, which counts from 1. */
SCHISM_IMPORT(decide) void schism_decide(uint32_t position, const void *bytes, uint32_t size);
/* Ends the run with a violation, as a failed assert() does. */
SCHISM_IMPORT(fail) __attribute__((noreturn)) void schism_fail(const char *text, uint32_t size);
SCHISM_IMPORT(option) double schism_option(const char *name, uint32_t size);

/* A literal with its size: schism_option(SCHISM_TEXT("quorum")) */
#define SCHISM_TEXT(literal) "" literal, sizeof literal - 1

/* Returns the JSON of a field of a zero-terminated command and sets its size; 0 if absent. */
static inline const char *schism_field(const char *json, const char *name, uint32_t *size) {
    const char *field = json + 1;
    int depth = 0, quoted = 0;
    *size = 0;
    for (const char *at = field; *json && *at; at++) {
        if (quoted && *at == '\\' && at[1]) at++;
        else if (*at == '"') quoted = !quoted;
        else if (quoted) continue;
        else if (*at == '[' || *at == '{') depth++;
        else if (depth > 0) depth -= *at == ']' || *at == '}';
        else if (*at == ',' || *at == '}') {
            uint32_t n = 0;
            while (name[n] && field[n + 1] == name[n]) n++;
            if (!name[n] && field[n + 1] == '"') {
                *size = (uint32_t)(at - field) - n - 3;
                return field + n + 3;
            }
            field = at + 1;
        }
    }
    return 0;
}

#endif

/* The witness as a WebAssembly module; see witness.ts. */
#include "schism.h"

SCHISM_CORE({"messages": ["Beat"], "timers": ["tick"]})

#define WASI(name) __attribute__((import_module("wasi_snapshot_preview1"), import_name(#name)))
WASI(fd_write) int fd_write(int file, const void *parts, int count, int *size);
WASI(clock_time_get) int clock_time_get(int clock, uint64_t precision, uint64_t *ns);

enum { TICK_MS = 100, RECORD = 1024 };

static uint32_t self, life, tick, records, is_writing, size;
static char text[200], record[RECORD];

static void put(const char *word) {
    while (*word) text[size++] = *word++;
}

static void put_number(uint64_t number) {
    if (number >= 10) put_number(number / 10);
    text[size++] = '0' + number % 10;
}

static void begin(const char *what) {
    uint64_t ns;
    size = 0;
    put("W ");
    for (int clock = 0; clock < 2; clock++) {
        clock_time_get(clock, 1, &ns);
        put_number(ns / 1000);
        put(" ");
    }
    put(what);
}

static void end(void) {
    put("\n");
    uint32_t part[] = {(uint32_t)text, size};
    fd_write(2, part, 1, &(int){0});
}

static void say_beat(const char *what, const uint32_t beat[4]) {
    begin(what);
    for (int i = 0; i < 4; i++) {
        put(i < 2 ? " n" : " ");
        put_number(beat[i]);
    }
    end();
}

static void say_number(const char *what, uint32_t number) {
    begin(what);
    put_number(number);
    end();
}

/* Each byte of a record is its number. */
static const char *read_records(void) {
    const char *rest = "whole";
    for (int index = 0, got; (got = schism_read(index, record, RECORD)) >= 0; index++) {
        int is_intact = 1;
        for (int i = 0; i < got; i++) is_intact &= record[i] == record[0];
        rest = !is_intact ? "damaged" : got < RECORD ? "torn" : "whole";
        if (!is_intact) break;
        if (got == RECORD) records = (unsigned char)record[0];
    }
    return rest;
}

void schism_start(uint32_t id, uint32_t nodes) {
    self = id;
    life = schism_random();
    const char *rest = read_records();
    say_number("start ", 0);
    begin("found ");
    put_number(records);
    put(" ");
    put(rest);
    end();
    schism_set_timer(0, TICK_MS, TICK_MS);
}

void schism_timeout(uint32_t timer) {
    begin("tick");
    end();
    schism_set_timer(0, TICK_MS, TICK_MS);
    tick++;
    for (uint32_t peer = 1; peer <= 3; peer++) {
        if (peer == self) continue;
        uint32_t beat[] = {self, peer, life, tick};
        say_beat("sent", beat);
        schism_send(peer, 0, beat, sizeof beat);
    }
    if (is_writing) return;
    is_writing = 1;
    say_number("write ", records + 1);
    __builtin_memset(record, records + 1, RECORD);
    /* The first write of a process replaces all earlier records, and so any damage. */
    schism_write(record, RECORD, SCHISM_BACKGROUND | (tick == 1 ? SCHISM_REPLACE : 0));
}

void schism_persisted(uint32_t write) {
    is_writing = 0;
    say_number("synced ", ++records);
}

void schism_receive(uint32_t from, uint32_t kind, uint32_t length) {
    uint32_t beat[4];
    schism_input(beat, sizeof beat);
    say_beat("got", beat);
}

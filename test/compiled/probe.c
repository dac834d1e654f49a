/* A module that does what a request names, right or wrong: {"type": "spin"}. */
#include "schism.h"

SCHISM_CORE({"messages": ["Number", "Poison"], "options": {"fails": false}, "fifo": true})

#define WASI(name) __attribute__((import_module("wasi_snapshot_preview1"), import_name(#name)))
WASI(fd_write) int fd_write(int file, const void *parts, int count, int *size);
WASI(fd_sync) int fd_sync(int file);

typedef int vector __attribute__((vector_size(16), aligned(1)));
typedef uint64_t wide __attribute__((aligned(1)));

static uint32_t self, sent, highest[8];
static char json[200];

static void print(const char *text, uint32_t size) {
    uint32_t part[] = {(uint32_t)text, size};
    fd_write(2, part, 1, &(int){0});
}

static int is(const char *name) {
    uint32_t size, i = 0;
    const char *type = schism_field(json, "type", &size);
    while (name[i] && name[i] == type[i + 1]) i++;
    return !name[i] && i + 2 == size;
}

__attribute__((noinline)) static void give_up(void) {
    print(SCHISM_TEXT("a first line\nthe \033[1mbooks are wrong\n"));
    __builtin_trap();
}

static void descend(void) {
    static void (*volatile again)(void) = descend;
    again();
    again();
}

/* Writes in every way there is, around the ends of pages, and sometimes into new memory. */
static void scribble(void) {
    uint32_t r = schism_random(), end = __builtin_wasm_memory_size(0) * 65536;
    char *at = (char *)end - 4096 * (3 + r % 8) - (r >> 4) % 16;
    switch ((r >> 8) % 9) {
        case 0: *(volatile char *)at += r | 1; break;
        case 1: *(volatile wide *)at -= r; break;
        case 2: *(volatile vector *)at += (vector){r, r, r, r}; break;
        case 3: *(volatile double *)at = r; break;
        case 4: *(volatile float *)at = r; break;
        case 5: __builtin_memset(at, r, r % 9000); break;
        case 6: __builtin_memmove(at, at - 4099, r % 9000); break;
        case 7: schism_input(at, 20); break;
        default: __builtin_wasm_memory_grow(0, 1);
    }
}

/* Shows a checksum of all that may have been scribbled on, as the epoch. */
static void sum(void) {
    uint32_t sum = 1, end = __builtin_wasm_memory_size(0) * 65536;
    for (uint32_t at = 70000; at < end; at += 4) sum = sum * 31 + *(uint32_t *)at;
    schism_observe(0, sum, 0);
}

void schism_start(uint32_t id, uint32_t nodes) {
    self = id;
    if (schism_option(SCHISM_TEXT("fails"))) give_up();
    for (int size; (size = schism_read(sent, json, sizeof json)) >= 0; sent++) {
        print(json, size);
        print(SCHISM_TEXT(";"));
    }
}

void schism_request(uint32_t client, uint32_t sequence, uint32_t size) {
    json[schism_input(json, sizeof json - 1)] = 0;
    const char *value = schism_field(json, "value", &size);
    if (is("scribble")) scribble();
    if (is("sum")) sum();
    if (is("echo")) print(value, size);
    if (is("write")) schism_write(value, size, 0);
    if (is("replace")) schism_write(value, size, SCHISM_REPLACE);
    if (is("lead")) schism_observe(2, 7, self);
    if (is("leak")) __builtin_wasm_memory_grow(0, 300);
    if (is("hoard") && __builtin_wasm_memory_grow(0, 1024) == -1) schism_fail(SCHISM_TEXT("full"));
    if (is("abort")) give_up();
    if (is("spin")) for (volatile int i = 0;; i++) {}
    if (is("flood")) for (;;) schism_send(2, 0, json, sizeof json);
    if (is("recurse")) descend();
    if (is("store")) *(volatile int *)(1 << 20) = 1;
    if (is("send")) schism_send(2, 0, (void *)-8, 16);
    if (is("input")) schism_input((void *)(1 << 20), 4);
    if (is("stranger")) schism_send(9, 0, json, 1);
    if (is("kind")) schism_send(2, 5, json, 1);
    if (is("timer")) schism_set_timer(0, __builtin_nan(""), 1);
    if (is("answer")) schism_answer(client, sequence, SCHISM_TEXT("{oops"));
    if (is("option")) schism_option(SCHISM_TEXT("constructor"));
    if (is("file")) fd_sync(3);
    if (is("poison")) schism_send(2, 1, json, 4);
    if (!is("put")) return;
    /* Rising numbers, also across restarts: there is one record for each. */
    for (int i = 0; i < 3; i++) {
        sent++;
        schism_write(json, 0, 0);
        schism_send(self % 2 + 1, 0, &sent, sizeof sent);
    }
    schism_answer(client, sequence, SCHISM_TEXT("null"));
}

void schism_receive(uint32_t from, uint32_t kind, uint32_t size) {
    uint32_t number;
    schism_input(&number, sizeof number);
    if (number <= highest[from]) schism_fail(SCHISM_TEXT("out of order"));
    highest[from] = number;
}

void schism_describe(uint32_t kind, uint32_t size) {
    if (kind == 1) schism_send(1, 0, json, 1);
}

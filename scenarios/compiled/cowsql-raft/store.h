/* What a user of cowsql/raft has to keep: the log and a snapshot, in memory and on the disk. */
#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "../register.h"
#include "raft.h"

/* All members are voters, so a configuration is a set of bits. */
struct entry {
    uint32_t term, type, members;
    struct command command;
};

/* The state machine after the entry `index`. */
struct snapshot {
    uint32_t index, term, members, members_index;
    struct machine machine;
};

/* On the disk. The entries from `first` on follow it, in the first record also a snapshot. */
struct record {
    uint32_t term, vote, first, count;
    struct entry entries[];
};

static struct snapshot snapshot;
static uint32_t first = 1, last;
static struct slot {
    struct entry entry;
    uint32_t write; /* The one that makes it durable. */
} *slots;

static struct slot *slot_at(uint32_t index) {
    assert(index >= first && index <= last);
    return &slots[index - first];
}

static void append(struct entry entry) {
    static uint32_t room;
    if (++last - first == room) slots = realloc(slots, (room = 2 * room + 16) * sizeof *slots);
    *slot_at(last) = (struct slot){entry, 0};
}

static void discard_before(uint32_t index) {
    memmove(slots, slots + (index - first), (last + 1 - index) * sizeof *slots);
    first = index;
}

/* Writes term, vote and the log from an index on. */
static uint32_t store(uint32_t term, uint32_t vote, uint32_t from, uint32_t flags) {
    uint32_t count = last + 1 - from, size = sizeof(struct record) + count * sizeof(struct entry);
    struct record *record = malloc(size + sizeof snapshot);
    *record = (struct record){term, vote, from, count};
    for (uint32_t i = 0; i < count; i++) record->entries[i] = slot_at(from + i)->entry;
    if (flags & SCHISM_REPLACE) {
        memcpy(record->entries + count, &snapshot, sizeof snapshot);
        size += sizeof snapshot;
    }
    uint32_t write = schism_write(record, size, flags);
    free(record);
    return write;
}

static void load(raft_term *term, raft_id *vote) {
    for (int index = 0, size; (size = schism_read(index, NULL, 0)) >= 0; index++) {
        struct record *record = calloc(1, size + sizeof *record);
        schism_read(index, record, size);
        int beyond = size - (int)(sizeof *record + record->count * sizeof(struct entry));
        if (beyond > 0) {
            memcpy(&snapshot, record->entries + record->count, sizeof snapshot);
            first = record->first;
        }
        if (beyond >= 0) { /* Else a crash has torn it. */
            *term = record->term, *vote = record->vote, last = record->first - 1;
            for (uint32_t i = 0; i < record->count; i++) append(record->entries[i]);
        }
        free(record);
    }
}

/* ---- The same in the types of the library. ---- */

static const char *address_of(uint32_t id) {
    static const char addresses[][2] = {"", "1", "2", "3", "4", "5", "6", "7", "8", "9"};
    if (id > 9) schism_fail(SCHISM_TEXT("this core is for 9 nodes at most"));
    return addresses[id];
}

static struct raft_configuration configuration_of(uint32_t members) {
    struct raft_configuration all;
    raft_configuration_init(&all);
    for (uint32_t id = 1; members >> id; id++)
        if (members >> id & 1) raft_configuration_add(&all, id, address_of(id), RAFT_VOTER);
    return all;
}

static struct raft_snapshot_metadata metadata(void) {
    return (struct raft_snapshot_metadata){
        snapshot.index, snapshot.term, configuration_of(snapshot.members), snapshot.members_index};
}

/* The library reads only configurations; commands stay with us. */
static struct raft_entry lend(const struct entry *entry, void *batch) {
    struct raft_entry lent = {entry->term, entry->type, {NULL, 0}, batch};
    if (entry->type == RAFT_CHANGE) {
        struct raft_configuration all = configuration_of(entry->members);
        raft_configuration_encode(&all, &lent.buf);
        raft_configuration_close(&all);
    }
    return lent;
}

/* The messages of cowsql/raft as bytes, and in words. */
#include <stdio.h>

#include "store.h"

/* The library has no more on their way to one follower. */
enum { MOST_ENTRIES = 32 };

struct packet {
    uint32_t fields[6];
    union {
        struct entry entries[MOST_ENTRIES];
        struct snapshot snapshot;
    };
};

/* Copies field by field, in either direction: padding and pointers must not travel. */
static void transfer(struct raft_message *message, uint32_t *field, bool is_sent) {
#define F(name) (is_sent ? (*field++ = m->name) : (m->name = *field++))
#define FIELDS(type, part, ...)                       \
    case type: {                                      \
        struct raft_##part *m = &message->part;       \
        F(version), F(term), __VA_ARGS__;             \
        break;                                        \
    }
    switch (message->type) {
        FIELDS(RAFT_APPEND_ENTRIES, append_entries, F(prev_log_index), F(prev_log_term),
               F(n_entries), F(leader_commit))
        FIELDS(RAFT_APPEND_ENTRIES_RESULT, append_entries_result, F(rejected), F(last_log_index),
               F(features), F(capacity))
        FIELDS(RAFT_REQUEST_VOTE, request_vote, F(last_log_index), F(last_log_term), F(pre_vote),
               F(disrupt_leader))
        FIELDS(RAFT_REQUEST_VOTE_RESULT, request_vote_result, F(vote_granted), F(pre_vote),
               F(features), F(capacity))
        FIELDS(RAFT_INSTALL_SNAPSHOT, install_snapshot, F(last_index), F(last_term), F(conf_index))
        FIELDS(RAFT_TIMEOUT_NOW, timeout_now, F(last_log_index), F(last_log_term))
    }
}

static void transmit(struct raft_message *message) {
    struct packet packet;
    uint32_t size = sizeof packet.fields;
    memset(packet.fields, 0, size);
    transfer(message, packet.fields, true);
    if (message->type == RAFT_APPEND_ENTRIES) {
        const struct raft_append_entries *m = &message->append_entries;
        assert(m->n_entries <= MOST_ENTRIES);
        for (uint32_t i = 0; i < m->n_entries; i++)
            packet.entries[i] = slot_at(m->prev_log_index + 1 + i)->entry;
        size += m->n_entries * sizeof(struct entry);
    } else if (message->type == RAFT_INSTALL_SNAPSHOT) {
        assert(message->install_snapshot.last_index == snapshot.index);
        packet.snapshot = snapshot;
        size += sizeof snapshot;
    }
    schism_send(message->server_id, message->type - 1, &packet, size);
}

void schism_describe(uint32_t kind, uint32_t size) {
    static const char *const formats[] = {
        "term=%u prev=%u/%u +%u commit=%u", "term=%u rejected=%u last=%u", "term=%u last=%u/%u",
        "term=%u granted=%u",               "term=%u last=%u/%u",          "term=%u"};
    uint32_t f[6];
    char text[100];
    schism_input(f, sizeof f);
    schism_output(text, snprintf(text, sizeof text, formats[kind], f[1], f[2], f[3], f[4], f[5]));
}

/* A node around the unchanged cowsql/raft: hands it events, and does what raft_step() asks for. */
#include "wire.h"

SCHISM_CORE({
    "messages": ["AppendEntries", "AppendEntriesResult", "RequestVote", "RequestVoteResult",
                 "InstallSnapshot", "TimeoutNow"],
    "timers": ["election", "heartbeat"],
    "options": {"members": 0, "snapshot_threshold": 1000, "pre_vote": false},
    "fifo": true
})

static struct raft raft;
static struct snapshot applied;
static uint32_t threshold;
/* The write of the leader's snapshot that is being installed; 0: none. */
static uint32_t installing;

/* What an event brings beside what the library sees: entries from an index on, or a snapshot. */
struct cargo {
    const struct entry *entries;
    uint32_t first;
    const struct snapshot *snapshot;
};

static uint32_t save(uint32_t from, uint32_t flags) {
    return store(raft_current_term(&raft), raft_voted_for(&raft), from, flags);
}

static uint32_t leader(void) {
    raft_id id;
    const char *address;
    raft_leader(&raft, &id, &address);
    return raft_state(&raft) == RAFT_LEADER ? raft.id : id;
}

static void keep_entries(const struct raft_update *update, struct cargo cargo) {
    uint32_t from = update->entries.index;
    last = from - 1;
    for (uint32_t i = 0; i < update->entries.n; i++) {
        struct entry barrier = {.term = update->entries.batch[i].term, .type = RAFT_BARRIER};
        append(cargo.entries ? cargo.entries[from + i - cargo.first] : barrier);
    }
    uint32_t write = save(from, SCHISM_BACKGROUND);
    for (uint32_t index = from; index <= last; index++) slot_at(index)->write = write;
    raft_free(update->entries.batch[0].batch);
    raft_free(update->entries.batch);
}

/* False: the library refuses a request. */
static bool step_with(struct raft_event event, struct cargo cargo) {
    struct raft_update update;
    event.time = schism_now();
    int error = raft_step(&raft, &event, &update);
    if (error && (event.type == RAFT_SUBMIT || event.type == RAFT_TRANSFER)) return false;
    if (error) schism_fail(raft_strerror(error), strlen(raft_strerror(error)));

    /* Term and vote have to be durable before any message leaves. */
    if (update.flags & (RAFT_UPDATE_CURRENT_TERM | RAFT_UPDATE_VOTED_FOR)) save(last + 1, 0);
    if (update.flags & RAFT_UPDATE_ENTRIES) keep_entries(&update, cargo);
    if (update.flags & RAFT_UPDATE_SNAPSHOT) {
        applied = snapshot = *cargo.snapshot;
        last = snapshot.index, first = last + 1;
        installing = save(first, SCHISM_REPLACE | SCHISM_BACKGROUND);
        raft_configuration_close(&update.snapshot.metadata.configuration);
    }
    if (update.flags & RAFT_UPDATE_MESSAGES)
        for (uint32_t i = 0; i < update.messages.n; i++) transmit(&update.messages.batch[i]);

    bool leads = raft_state(&raft) == RAFT_LEADER;
    if (update.flags & RAFT_UPDATE_STATE) schism_cancel_timer(!leads);
    if (update.flags & (RAFT_UPDATE_TIMEOUT | RAFT_UPDATE_STATE) || event.type == RAFT_TIMEOUT) {
        raft_time due = raft_timeout(&raft), wait = due > event.time ? due - event.time : 1;
        schism_set_timer(leads, wait, wait);
    }
    return true;
}

static bool step(struct raft_event event) { return step_with(event, (struct cargo){0}); }

static void apply(struct entry entry) {
    applied.index++, applied.term = entry.term;
    schism_decide(applied.index, &entry, sizeof entry);
    if (entry.type == RAFT_COMMAND) {
        execute(&applied.machine, &entry.command);
        if (raft_state(&raft) == RAFT_LEADER) answer(&applied.machine, &entry.command);
    } else if (entry.type == RAFT_CHANGE) {
        applied.members = entry.members, applied.members_index = applied.index;
        struct raft_event event = {.type = RAFT_CONFIGURATION};
        event.configuration.index = applied.index;
        event.configuration.conf = configuration_of(entry.members);
        step(event);
        raft_configuration_close(&event.configuration.conf);
    }
}

static void take_snapshot(void) {
    snapshot = applied;
    save(snapshot.index + 1, SCHISM_REPLACE | SCHISM_BACKGROUND);
    uint32_t trailing = (threshold + 1) / 2;
    struct raft_event event = {.type = RAFT_SNAPSHOT, .snapshot = {metadata(), trailing}};
    step(event);
    raft_configuration_close(&event.snapshot.metadata.configuration);
    discard_before(snapshot.index + 1 - trailing);
}

/* Ends every handler. */
static void settle(void) {
    while (applied.index < raft_commit_index(&raft)) apply(slot_at(applied.index + 1)->entry);
    bool is_due = threshold > 0 && applied.index - snapshot.index >= threshold;
    if (is_due && applied.index <= raft.last_stored) take_snapshot();
    static uint32_t role = -1, term, led_by;
    if (role == raft_state(&raft) && term == raft_current_term(&raft) && led_by == leader()) return;
    role = raft_state(&raft), term = raft_current_term(&raft), led_by = leader();
    schism_observe(role - RAFT_FOLLOWER, term, led_by);
}

void schism_start(uint32_t self, uint32_t nodes) {
    raft_init(&raft, NULL, NULL, self, address_of(self));
    raft.tracer = NULL;
    raft_seed(&raft, schism_random());
    raft_set_election_timeout(&raft, 150);
    raft_set_heartbeat_timeout(&raft, 50);
    raft_set_install_snapshot_timeout(&raft, 500);
    raft_set_pre_vote(&raft, schism_option(SCHISM_TEXT("pre_vote")));
    threshold = schism_option(SCHISM_TEXT("snapshot_threshold"));

    /* The first members begin with the first configuration in their logs, the others empty. */
    struct raft_event event = {.type = RAFT_START};
    uint32_t members = schism_option(SCHISM_TEXT("members"));
    if (members == 0 || members > nodes) members = nodes;
    if (self <= members) {
        append((struct entry){.term = 1, .type = RAFT_CHANGE, .members = (2 << members) - 2});
        event.start.term = 1;
    }
    load(&event.start.term, &event.start.voted_for);
    applied = snapshot;

    uint32_t count = last + 1 - first;
    struct raft_snapshot_metadata about = metadata();
    struct raft_entry *lent = calloc(count, sizeof *lent);
    for (uint32_t i = 0; i < count; i++) lent[i] = lend(&slots[i].entry, lent);
    event.start.metadata = snapshot.index > 0 ? &about : NULL;
    event.start.start_index = first, event.start.entries = lent, event.start.n_entries = count;
    step(event);
    for (uint32_t i = 0; i < count; i++) raft_free(lent[i].buf.base);
    free(lent);
    raft_configuration_close(&about.configuration);
    settle();
}

void schism_receive(uint32_t from, uint32_t kind, uint32_t size) {
    struct packet packet;
    struct raft_entry lent[MOST_ENTRIES];
    struct raft_message message;
    struct cargo cargo = {0};
    uint32_t count = 0;
    schism_input(&packet, sizeof packet);
    message.type = kind + 1, message.server_id = from, message.server_address = address_of(from);
    transfer(&message, packet.fields, false);
    if (message.type == RAFT_REQUEST_VOTE) {
        message.request_vote.candidate_id = from;
    } else if (message.type == RAFT_APPEND_ENTRIES) {
        count = message.append_entries.n_entries;
        void *batch = count > 0 ? raft_malloc(1) : NULL; /* Freed by whoever ends up with it. */
        for (uint32_t i = 0; i < count; i++) lent[i] = lend(&packet.entries[i], batch);
        message.append_entries.entries = lent;
        cargo.entries = packet.entries, cargo.first = message.append_entries.prev_log_index + 1;
    } else if (message.type == RAFT_INSTALL_SNAPSHOT) {
        message.install_snapshot.conf = configuration_of(packet.snapshot.members);
        message.install_snapshot.data = (struct raft_buffer){NULL, 0};
        cargo.snapshot = &packet.snapshot;
    }
    step_with((struct raft_event){.type = RAFT_RECEIVE, .receive = {&message}}, cargo);
    for (uint32_t i = 0; i < count; i++) raft_free(lent[i].buf.base);
    if (cargo.snapshot) raft_configuration_close(&message.install_snapshot.conf);
    settle();
}

void schism_timeout(uint32_t timer) {
    step((struct raft_event){.type = RAFT_TIMEOUT});
    settle();
}

void schism_persisted(uint32_t write) {
    if (write == installing) {
        struct raft_event event = {.type = RAFT_PERSISTED_SNAPSHOT};
        event.persisted_snapshot.metadata = metadata(), event.persisted_snapshot.last = true;
        installing = 0;
        step(event);
        raft_configuration_close(&event.persisted_snapshot.metadata.configuration);
    }
    if (installing) return;
    /* What was truncated since this write has the number of a later one. */
    uint32_t index = raft.last_stored;
    while (index < last && slot_at(index + 1)->write <= write) index++;
    if (index > raft.last_stored)
        step((struct raft_event){.type = RAFT_PERSISTED_ENTRIES, .persisted_entries = {index}});
    settle();
}

/* 4 for a field with "n4"; 0 when there is no such field. */
static uint32_t node_in(const char *json, const char *name) {
    uint32_t size;
    const char *value = schism_field(json, name, &size);
    return size == 4 && value[1] == 'n' ? value[2] - '0' : 0;
}

static bool submit(struct entry entry) {
    entry.term = raft_current_term(&raft);
    struct raft_entry lent = lend(&entry, raft_malloc(1));
    struct raft_event event = {.type = RAFT_SUBMIT, .submit = {&lent, 1}};
    bool is_taken = step_with(event, (struct cargo){&entry, last + 1, NULL});
    if (!is_taken) raft_free(lent.batch);
    raft_free(lent.buf.base);
    return is_taken;
}

/* One server at a time, and only by a leader that has committed in its term: else it is unsafe. */
static void change_members(uint32_t add, uint32_t remove) {
    uint32_t members = add ? applied.members | 1 << add : applied.members & ~(1 << remove);
    if (members != 0 && members != applied.members && applied.term == raft_current_term(&raft))
        submit((struct entry){.type = RAFT_CHANGE, .members = members});
}

void schism_request(uint32_t client, uint32_t sequence, uint32_t size) {
    char json[200] = "";
    schism_input(json, sizeof json - 1);
    if (strstr(json, "\"change-membership\"")) {
        change_members(node_in(json, "add"), node_in(json, "remove"));
    } else if (strstr(json, "\"transfer-leadership\"")) {
        step((struct raft_event){.type = RAFT_TRANSFER, .transfer = {node_in(json, "to")}});
    } else if (!submit((struct entry){0, RAFT_COMMAND, 0, parse_command(client, sequence, json)})) {
        schism_redirect(client, sequence, leader());
    }
    settle();
}

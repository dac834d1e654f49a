/* A register on a primary, n1, replicated to the other nodes. It has a deliberate bug: the
 * primary replicates a write before it is on its own disk. The option `mended` makes it wait. */
#include "register.h"

SCHISM_CORE({"messages": ["Update"], "timers": ["repeat"], "roles": ["backup", "primary"],
             "options": {"mended": false}})

enum { PRIMARY = 1, UPDATE = 0, REPEAT = 0 };

static uint32_t self, nodes;
static struct copy {
    uint32_t version;
    struct machine machine;
} own;

static void broadcast(void) {
    for (uint32_t to = 2; to <= nodes; to++) schism_send(to, UPDATE, &own, sizeof own);
    schism_set_timer(REPEAT, 100, 100);
}

void schism_start(uint32_t id, uint32_t count) {
    self = id, nodes = count;
    schism_read(0, &own, sizeof own);
    schism_observe(self == PRIMARY, 1, PRIMARY);
    if (self == PRIMARY && own.version > 0) broadcast();
}

void schism_request(uint32_t client, uint32_t sequence, uint32_t size) {
    if (self != PRIMARY) return schism_redirect(client, sequence, PRIMARY);
    char json[200] = "";
    schism_input(json, sizeof json - 1);
    struct command command = parse_command(client, sequence, json);
    if (command.value.size > 0) {
        execute(&own.machine, &command);
        own.version++;
        int waits = schism_option(SCHISM_TEXT("mended"));
        schism_write(&own, sizeof own, SCHISM_REPLACE | (waits ? 0 : SCHISM_BACKGROUND));
        broadcast();
    }
    answer(&own.machine, &command);
}

void schism_timeout(uint32_t timer) { broadcast(); }

void schism_receive(uint32_t from, uint32_t kind, uint32_t size) {
    struct copy update;
    schism_input(&update, sizeof update);
    schism_decide(update.version, update.machine.value.json, update.machine.value.size);
    if (update.version <= own.version) return;
    own = update;
    schism_write(&own, sizeof own, SCHISM_REPLACE);
}

void schism_describe(uint32_t kind, uint32_t size) {
    struct copy update;
    schism_input(&update, sizeof update);
    schism_output(SCHISM_TEXT("value="));
    schism_output(update.machine.value.json, update.machine.value.size);
}

void schism_digest(void) { schism_output(&own, sizeof own); }

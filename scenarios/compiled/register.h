/* The state machine of the C examples: one register with get and put, and deduplication. */
#include "schism.h"

enum { CLIENTS = 8 };

struct value {
    uint8_t size;
    char json[11];
};

/* A get has an empty value. */
struct command {
    uint32_t client, sequence;
    struct value value;
};

struct machine {
    struct value value;
    uint32_t last_put[CLIENTS + 1];
};

static inline struct command parse_command(uint32_t client, uint32_t sequence, const char *json) {
    struct command command = {client, sequence, {0, ""}};
    uint32_t size;
    const char *type = schism_field(json, "type", &size);
    int is_known = size == 5 && (type[1] == 'g' || type[1] == 'p');
    const char *value = schism_field(json, "value", &size);
    if (!is_known || size > sizeof command.value.json || client > CLIENTS)
        schism_fail(SCHISM_TEXT("this core serves get and put of short values to 8 clients"));
    command.value.size = (uint8_t)size;
    for (uint32_t i = 0; i < size; i++) command.value.json[i] = value[i];
    return command;
}

static inline void execute(struct machine *machine, const struct command *command) {
    if (command->value.size == 0) return;
    if (command->client != 0 && command->sequence <= machine->last_put[command->client]) return;
    machine->last_put[command->client] = command->sequence;
    machine->value = command->value;
}

static inline void answer(const struct machine *machine, const struct command *command) {
    struct value result = machine->value;
    if (command->value.size > 0 || result.size == 0) result = (struct value){4, "null"};
    schism_answer(command->client, command->sequence, result.json, result.size);
}

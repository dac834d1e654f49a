#include <stdio.h>
#include "schism.h"

SCHISM_CORE({"messages": ["Ask", "Vote"], "timers": ["election"]})
enum { ASK, VOTE };

static uint32_t self, term, is_candidate;

/* A node votes in every term that it enters. */
static void enter(uint32_t next, uint32_t as_candidate) {
    term = next, is_candidate = as_candidate;
    // fix: schism_write(&term, sizeof term, SCHISM_REPLACE);
    schism_observe(is_candidate, term, 0);
    schism_set_timer(0, 150, 300);
}

void schism_start(uint32_t id, uint32_t nodes) {
    self = id;
    schism_read(0, &term, sizeof term);
    schism_set_timer(0, 150, 300);
}

void schism_timeout(uint32_t timer) {
    enter(term + 1, 1);
    for (uint32_t to = 1; to <= 3; to++)
        if (to != self) schism_send(to, ASK, &term, sizeof term);
}

void schism_receive(uint32_t from, uint32_t kind, uint32_t size) {
    uint32_t its;
    schism_input(&its, sizeof its);
    if (kind == ASK && its > term) {
        enter(its, 0);
        schism_send(from, VOTE, &term, sizeof term);
    } else if (kind == VOTE && its == term && is_candidate) {
        schism_observe(2, term, self); /* Two of three: it leads. */
    }
}

void schism_describe(uint32_t kind, uint32_t size) {
    char text[20];
    uint32_t its;
    schism_input(&its, sizeof its);
    schism_output(text, sprintf(text, "term=%u", its));
}

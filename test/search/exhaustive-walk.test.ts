/** Random walks reach states of the model checker's world that are too deep to exhaust. */
import { expect } from 'vitest';
import { Rng } from '../../sim/search/index.ts';
import { ActionKind, kindOf } from '../../sim/search/model-checker/world/actions.ts';
import type { WorldModel } from '../../sim/search/model-checker/world/model.ts';
import type { WorldState } from '../../sim/search/model-checker/world/state.ts';
import { boundedRaft } from '../helpers/exhaustive-raft.ts';
import { slow } from '../helpers/slow.ts';

const STEPS = 60;
/** Deliveries and restarts are preferred, or no walk would get as far as a commit. */
const PROGRESS_WEIGHT = 8;

// Monitors notice a restart by the incarnation, so equal states of two incarnations must not merge.
slow('walks with restarts, seeds 0 to 299, find no violation in clean Raft', () => {
  const model = boundedRaft({ terms: 4, requests: 2, crashes: 2, heartbeats: 3, symmetric: false });
  const violations = Array.from({ length: 300 }, (_, seed) => walk(model, new Rng(seed)));
  expect(violations.filter((message) => message !== null)).toEqual([]);
});

function walk(model: WorldModel, rng: Rng): string | null {
  let state = model.initial()[0] as WorldState;
  for (let step = 0; step < STEPS && model.violationIn(state) === null; step++) {
    const tickets = ticketsIn(model, state);
    if (tickets.length === 0) break;
    state = model.next(state, tickets[rng.below(tickets.length)] as number) ?? state;
  }
  return model.violationIn(state)?.message ?? null;
}

function ticketsIn(model: WorldModel, state: WorldState): number[] {
  const actions: number[] = [];
  model.actions(state, actions);
  return actions.flatMap((action) => {
    const isProgress =
      kindOf(action) === ActionKind.deliver || kindOf(action) === ActionKind.restart;
    return Array<number>(isProgress ? PROGRESS_WEIGHT : 1).fill(action);
  });
}

/** The operations that prove a wrong answer, for an object that returns to the same few states. */
import { canonical } from '../../../sim/engine/index.ts';
import type { History, Operation } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { type Weaken, stepsOf, weakenFully } from '../minimize.ts';
import { type Model } from '../model.ts';
import { plainKey } from '../plain-key.ts';
import { decide } from './decide.ts';
import { absent, endOf } from './first-wrong.ts';

/** The states in which the object may be, by their keys. */
type States = ReadonlyMap<string, unknown>;

/** The result of an operation that took effect before its reply, or never. */
class Maybe {
  readonly output: unknown;

  constructor(output: unknown) {
    this.output = output;
  }
}

const mostStates = 64;

/**
 * The indices of operations that no order explains, whichever of the others have taken effect
 * before their replies. `history` must end with its first wrong answer. Null if the object has many
 * states. design.md says why this proof is shorter than that of `shrink`.
 */
export function suspectsIn(
  history: History,
  exact: Model,
  mayContinue: () => boolean,
  mostReplies = Infinity,
): number[] | null {
  if (exact.hasCostlySteps) return null;
  const model = exact.coarser ?? exact;
  const reachable = reachableStates(history, model);
  if (reachable === null) return null;
  const weaken: Weaken = (operation) => {
    const { outcome, input, output } = operation;
    if (outcome !== 'ok' || output instanceof Maybe) return [];
    return [model.isPure?.(input, output) ? null : { ...operation, output: new Maybe(output) }];
  };
  let unsure = unsureModel(model, reachable);
  const steps = stepsOf({
    weaken,
    decide: (candidate, budget) => decide(candidate, unsure, budget),
    mayContinue,
  });
  const replies = history.filter(({ outcome }) => outcome === 'ok');
  const ends = replies.map(endOf).toSorted((a, b) => b - a);
  for (let size = 4; size <= mostReplies && !steps.isOver() && steps.isDecided(); size *= 2) {
    const start = ends[size] ?? -Infinity;
    if (start === -Infinity) unsure = unsureModel(model, statesOf([model.initial], model));
    const recent = [...history.keys()].filter((index) => isAfter(item(history, index), start));
    const window = recent.map((index) => {
      const operation = item(history, index);
      const [weaker = operation] = operation.invokedAt < start ? weaken(operation) : [];
      return weaker ?? absent;
    });
    if (steps.isInvalid(window)) {
      const needed = weakenFully(window, steps);
      return recent.filter((_, place) => weaken(needed[place] ?? absent).length > 0);
    }
    if (start === -Infinity) break;
  }
  return null;
}

/** Whether it may take effect at that time or later. */
function isAfter(operation: Operation, time: number): boolean {
  return operation.outcome === 'info' || (operation.outcome === 'ok' && endOf(operation) >= time);
}

/** The states that the operations reach in any order and number, unless they are many. */
function reachableStates(history: History, model: Model): States | null {
  const updates = new Map<string, Operation>();
  for (const operation of history) {
    const { input, output, outcome } = operation;
    if (outcome === 'fail' || model.isPure?.(input, output)) continue;
    updates.set(plainKey([input, output ?? outcome]) ?? `#${updates.size}`, operation);
  }
  const states = statesOf([model.initial], model);
  for (const state of states.values()) {
    for (const { input, output, outcome } of updates.values()) {
      const next = model.step(state, input, outcome === 'ok' ? output : undefined) ?? null;
      if (next !== null) states.set(keyOf(next, model), next);
      if (states.size > mostStates) return null;
    }
  }
  return states;
}

/** The same object, whose state is only known to be one of several. */
function unsureModel(model: Model, initial: States): Model<States> {
  return {
    name: model.name,
    initial,
    keyOf: (states) => canonical([...states.keys()].toSorted((a, b) => (a < b ? -1 : 1))),
    step(states, input, result) {
      const isMaybe = result instanceof Maybe;
      const before = [...states.values()];
      const after = before.map((state) =>
        model.step(state, input, isMaybe ? result.output : result),
      );
      const possible = statesOf(isMaybe ? [...before, ...after] : after, model);
      return possible.size === 0 ? null : possible;
    },
  };
}

function statesOf(states: readonly unknown[], model: Model): Map<string, unknown> {
  const possible = states.filter((state) => state !== null && state !== undefined);
  return new Map(possible.map((state) => [keyOf(state, model), state]));
}

function keyOf(state: unknown, model: Model): string {
  return model.keyOf?.(state) ?? plainKey(state) ?? canonical(state);
}

/** Every checker against its oracle on random small histories; a difference throws. */
import { checkCausal } from '../../invariants/history/causal/check.ts';
import { checkConvergence } from '../../invariants/history/convergence.ts';
import { checkLinearizable } from '../../invariants/history/linearizable/check.ts';
import { label } from '../../invariants/history/explain.ts';
import type { Weaken } from '../../invariants/history/minimize.ts';
import type { Model } from '../../invariants/history/model.ts';
import { map } from '../../invariants/history/models/register.ts';
import type { CheckResult } from '../../invariants/history/result.ts';
import { checkSequential } from '../../invariants/history/sequential/check.ts';
import {
  type SessionGuarantee,
  checkSession,
  sessionGuarantees,
} from '../../invariants/history/session.ts';
import { checkListAppend } from '../../invariants/history/transactions/check-list-append.ts';
import { checkRwRegister } from '../../invariants/history/transactions/check-rw-register.ts';
import { weakenFor, weakenReads } from '../../invariants/history/weaken.ts';
import type { History, Operation } from '../../sim/history/operation.ts';
import { falseClaims } from './claims.ts';
import { fileComparisons } from './file-comparisons.ts';
import { isLinearizable, isSequential } from './oracles/linearizable.ts';
import { randomHistory, type HistoryShape } from './random.ts';
import { kinds, transactionShape, weakShape } from './shapes.ts';
import { isSerializable, isSnapshotIsolated } from './oracles/transactions.ts';
import { converges, isCausal, keepsSession } from './oracles/weak.ts';

/**
 * Checks the case of one seed; returns whether it is valid. Throws when something differs. It adds
 * a counterexample to `claims`.
 */
export type Differential = (seed: number, claims?: Claims) => boolean;

export class Claims {
  all = 0;
  minimal = 0;
}

/** The rules of these models give the simplest reason, which may name more than is needed. */
const BY_RULE = /^linearizable: (?:bank|counter)$/;

/** A short counterexample may win over a minimal one, but that must stay rare. */
export function leastMinimalShare(name: string): number {
  return BY_RULE.test(name) ? 0.7 : 0.85;
}

interface Comparison {
  readonly history: (seed: number) => History;
  readonly check: (history: History) => CheckResult;
  readonly oracle: (history: History) => boolean;
  readonly weaken: Weaken;
  /** How an explanation names an operation. */
  readonly nameOf?: (operation: Operation) => string;
}

/** How explanations name the operations of registers and transactions. */
export const usualName = (operation: Operation): string => label(operation, registers);

function differential({
  history: make,
  check,
  oracle,
  weaken,
  nameOf = usualName,
}: Comparison): Differential {
  return (seed, claims = new Claims()) => {
    const history = make(seed);
    const expected = oracle(history);
    const { verdict, counterexample } = check(history);
    const fail = (why: string): never => {
      const text = history.map((operation) => JSON.stringify(operation)).join('\n');
      throw new Error(`seed ${seed}: ${why}\n${text}`);
    };
    if (verdict !== (expected ? 'valid' : 'invalid')) {
      fail(`the checker says ${verdict}, the oracle ${expected ? 'valid' : 'invalid'}`);
    }
    if (expected) return true;
    if (counterexample === undefined) return fail('no counterexample');
    const part = counterexample.core;
    if (oracle(part)) fail('the core of the counterexample is valid');
    if (oracle(counterexample.history)) fail('the counterexample is valid');
    for (const [place, operation] of counterexample.history.entries()) {
      if (operation !== history[counterexample.positions[place] ?? -1]) {
        fail(`operation ${place} of the counterexample is not in the history`);
      }
    }
    const [untrue] = falseClaims(counterexample.because, counterexample.history, nameOf);
    if (untrue !== undefined) fail(`the history does not say: ${untrue}`);
    if (counterexample.because.length === 0) fail('the counterexample is not explained');
    claims.all++;
    if (!counterexample.minimal) return false;
    claims.minimal++;
    for (const position of counterexample.conflict) {
      const place = counterexample.positions.indexOf(position);
      const [unanswered = null] = weaken(history[position] as Operation);
      const less = counterexample.history.toSpliced(place, 1, ...(unanswered ? [unanswered] : []));
      if (!oracle(less)) fail(`the counterexample needs no reply to operation ${place}`);
    }
    for (const [place, operation] of part.entries()) {
      for (const weaker of weaken(operation)) {
        const smaller = weaker === null ? part.toSpliced(place, 1) : part.with(place, weaker);
        if (!oracle(smaller)) fail(`operation ${place} of the counterexample can claim less`);
      }
    }
    return false;
  };
}

const bySeed = (shape: (seed: number) => Parameters<typeof randomHistory>[1]) => (seed: number) =>
  randomHistory(seed, shape(seed) as never);

function ofModels(
  name: string,
  check: (history: History, model: Model) => CheckResult,
  oracle: (history: History, model: Model) => boolean,
): [string, Differential][] {
  return Object.entries(kinds).map(([kind, { model, whole, shape }]) => [
    `${name}: ${kind}`,
    differential({
      history: bySeed(shape as never),
      check: (history) => check(history, model),
      oracle: (history) => oracle(history, whole),
      weaken: weakenFor(model),
      nameOf: (operation) => label(operation, model),
    }),
  ]);
}

const registers = map() as Model;

function ofWeak(
  name: string,
  check: (history: History) => CheckResult,
  oracle: (history: History) => boolean,
): [string, Differential] {
  const history = bySeed((seed) => weakShape(seed, 6) as never);
  return [name, differential({ history, check, oracle, weaken: weakenFor(registers) })];
}

const guarantees: readonly (readonly SessionGuarantee[])[] = [
  ...sessionGuarantees.map((guarantee) => [guarantee]),
  sessionGuarantees.slice(0, 2),
  sessionGuarantees.slice(1, 3),
  sessionGuarantees,
];

const orders = [
  ['', 'nothing'],
  ['strong-session-', 'session'],
  ['strong-', 'realtime'],
] as const;

function ofTransactions(
  name: string,
  f: 'append' | 'w',
  check: (history: History, level: string) => CheckResult,
): [string, Differential][] {
  return orders.flatMap(([prefix, binds]) =>
    (['serializable', 'snapshot-isolation'] as const).map((base): [string, Differential] => {
      const oracle = base === 'serializable' ? isSerializable : isSnapshotIsolated;
      const level = `${prefix}${base}`;
      return [
        `${name}: ${level}`,
        differential({
          history: bySeed((seed) => transactionShape(seed, f, 5) as never),
          check: (history) => check(history, level),
          oracle: (history) => oracle(history, binds),
          weaken: weakenReads(null),
        }),
      ];
    }),
  );
}

/** It has no hooks, so the search alone decides. */
const plainString: Model<string, string, string | null> = {
  name: 'string',
  initial: '',
  step(state, input, output) {
    if (input === 'append') return `${state}x`;
    return output === undefined || output === state ? state : null;
  },
};

/** All appends are equal, and many have an unknown outcome. A wrong read sees one too many. */
const equalAppends: HistoryShape<string> = {
  clients: 2,
  operations: 7,
  crashOneIn: 2,
  perturbOneIn: 2,
  initial: '',
  input: (random) => (random(2) === 0 ? 'append' : 'read'),
  apply: (state, input: string) =>
    input === 'append' ? { state: `${state}x`, output: null } : { state, output: state },
  perturb: (_random, _input, output) => (typeof output === 'string' ? `${output}x` : output),
};

/** All comparisons by name. */
export const differentials: Readonly<Record<string, Differential>> = Object.fromEntries([
  ...ofModels('linearizable', (h, m) => checkLinearizable(h, m), isLinearizable),
  [
    'linearizable: equal operations with unknown outcomes',
    differential({
      history: (seed) => randomHistory(seed, equalAppends),
      check: (history) => checkLinearizable(history, plainString),
      oracle: (history) => isLinearizable(history, plainString),
      weaken: weakenFor(plainString),
      nameOf: (operation) => label(operation, plainString),
    }),
  ],
  ...ofModels('sequential', (h, m) => checkSequential(h, m), isSequential),
  ...(['CC', 'CM', 'CCv'] as const).map((level) =>
    ofWeak(
      `causal: ${level}`,
      (history) => checkCausal(history, registers, level),
      (history) => isCausal(history, level),
    ),
  ),
  ...guarantees.map((asked) =>
    ofWeak(
      `session: ${asked.join(' and ')}`,
      (history) => checkSession(history, registers, asked),
      (history) => keepsSession(history, asked),
    ),
  ),
  ofWeak(
    'convergence',
    (history) => {
      const result = checkConvergence(history, registers, { quiescentAt: 6 });
      // Without a read after quiescence, nothing contradicts convergence.
      return result.verdict === 'unknown' ? { ...result, verdict: 'valid' } : result;
    },
    (history) => converges(history, 6),
  ),
  ...ofTransactions('list-append', 'append', (h, level) => checkListAppend(h, { level })),
  ...ofTransactions('rw-register', 'w', (h, level) => checkRwRegister(h, { level })),
  ...fileComparisons,
]);

/** Long histories with few values, which are right except for one planted answer. */
import { check, models, type Model } from '../../invariants/history/index.ts';
import type { History, Operation } from '../../sim/history/index.ts';
import { randomFrom, randomHistory, type HistoryShape } from './random.ts';

type Random = (bound: number) => number;
type Input = { type: string; key?: string; value?: number; from?: number; to?: number };

interface Kind {
  readonly model: Model;
  readonly input: (random: Random) => Input;
  /** Another answer, or undefined if this operation has only one. */
  readonly wrong: (operation: Operation, random: Random) => unknown;
}

const VALUES = 5;

function registers(name: string, keys: number): Kind {
  return {
    model: models[name]?.() as Model,
    input(random) {
      const key = keys > 1 ? { key: `k${random(keys)}` } : {};
      const [from, value] = [random(VALUES), random(VALUES)];
      const inputs = [{ type: 'read' }, { type: 'write', value }, { type: 'cas', from, to: value }];
      return { ...(inputs[random(3)] as Input), ...key };
    },
    wrong({ input, output }, random) {
      if ((input as Input).type === 'read') return random(VALUES);
      return output === null ? undefined : { swapped: !(output as { swapped: boolean }).swapped };
    },
  };
}

function locks(name: string): Kind {
  return {
    model: models[name]?.() as Model,
    input: (random) => ({ type: random(2) === 0 ? 'acquire' : 'release' }),
    wrong: ({ output }) => (output === false ? undefined : false),
  };
}

export const plantedKinds: Readonly<Record<string, Kind>> = {
  'cas-register': registers('cas-register', 1),
  map: registers('map', 3),
  mutex: locks('mutex'),
  'fenced-lock': locks('fenced-lock'),
  set: {
    model: models['set']?.() as Model,
    input: (random) => ({
      type: ['add', 'remove', 'contains'][random(3)] as string,
      value: random(VALUES),
    }),
    wrong: ({ input, output }) => ((input as Input).type === 'contains' ? !output : undefined),
  },
};

type Held = Readonly<Record<string, number | null>>;

/** One real object for all kinds. */
function apply(held: Held, { type, key = '', value = 0, from, to = 0 }: Input) {
  const now = held[key] ?? null;
  const after = (changes: Held, output: unknown = null) => ({
    state: { ...held, ...changes },
    output,
  });
  if (type === 'read') return after({}, now);
  if (type === 'write') return after({ [key]: value });
  if (type === 'cas') return after(now === from ? { [key]: to } : {}, { swapped: now === from });
  if (type === 'contains') return after({}, held[value] === 1);
  if (type === 'add' || type === 'remove') return after({ [value]: type === 'add' ? 1 : 0 });
  if ((now === 1) !== (type === 'release')) return after({}, false);
  const token = (held['token'] ?? 0) + 1;
  return type === 'release' ? after({ [key]: 0 }) : after({ [key]: 1, token }, token);
}

type Size = Pick<HistoryShape<Held>, 'clients' | 'operations' | 'crashOneIn'>;

function rightHistory({ input }: Kind, seed: number, size: Size): History {
  const unchanged = { perturb: (_: Random, __: never, output: unknown) => output, perturbOneIn: 1 };
  return randomHistory<Held>(seed, { ...size, initial: {}, input, apply, ...unchanged });
}

/** Changes answers in the second half, one at a time, until one makes the history invalid. */
export function planted(kind: Kind, seed: number, size: Size): History | null {
  const right = rightHistory(kind, seed, size);
  const random = randomFrom(seed);
  for (let attempt = 0; attempt < 40; attempt++) {
    const position = right.length - 1 - random(right.length >> 1);
    const operation = right[position] as Operation;
    const output = operation.outcome === 'ok' ? kind.wrong(operation, random) : undefined;
    if (output === undefined) continue;
    const history = right.with(position, { ...operation, output });
    if (check(history, kind.model, { counterexample: false }).verdict === 'invalid') return history;
  }
  return null;
}

/** Facts by which sim/evidence notices a slip in the user's `observe` or `submit`. */
import { exactText, finish, hashPlain, runFact } from '../engine/index.ts';
import type { Plain, RecordFacts, RunFact } from '../engine/index.ts';
import type { Fields } from './values.ts';

/** Each selects a check, or tells a check what to expect. `snapshot` may rightly stay undefined. */
const KNOWN_FIELDS = new Set<string>([
  'role',
  'term',
  'commitIndex',
  'log',
  'votedFor',
  'decisions',
  'promised',
  'accepted',
  'quorum',
  'prepareQuorum',
  'acceptQuorum',
  'electorates',
]);

const LONGEST_QUOTE = 160;

type Stage = RecordFacts['command']['stage'];

/** By the command's type. Each request needs two, and a fact is slow to make. */
const factsWithoutError = new Map<string, Partial<Record<Stage, RunFact>>>();

/** The known fields that `observe` has returned, and that its copy lacks: they hold no data. */
export function emptyFieldsOf(returned: object, copy: Fields): string[] {
  return Object.keys(returned).filter((name) => KNOWN_FIELDS.has(name) && !(name in copy));
}

/** The text of an error has no numbers here, so that many runs count the same fact. */
export function commandFact(type: string, stage: Stage, error = ''): RunFact {
  if (error === '') {
    const known = factsWithoutError.getOrInsertComputed(type, () => ({}));
    return (known[stage] ??= runFact('command', { type, stage, error }));
  }
  const text = error.replaceAll(/\d+/g, '#').slice(0, LONGEST_QUOTE);
  return runFact('command', { type, stage, error: text });
}

/** Whether the nodes have decided different values. `initial` are the decisions at their start. */
export function decisionFacts(observed: readonly Fields[], initial: Plain | undefined): RunFact[] {
  const given = Object(initial) as Fields;
  const positions = new Set<string>();
  let only: { readonly value: Plain; readonly text: string } | undefined;
  for (const { decisions } of observed) {
    for (const [position, value = null] of Object.entries(Object(decisions) as Fields)) {
      if (value === null || (given[position] ?? null) !== null) continue;
      const text = exactText(value);
      only ??= { value, text };
      if (text !== only.text) return ['decisions-differ'];
      positions.add(position);
    }
  }
  if (only === undefined) return [];
  const hash = finish(hashPlain(0, only.value));
  const quote = only.text.slice(0, LONGEST_QUOTE);
  return [runFact('only-decision', { hash, quote, isRepeated: positions.size > 1 })];
}

/** The selectors of a query: `node:n1,n2`, `from:n1`, `type:Append`, `kind:drop`, `step:10..40`. */
import { kindNames } from '../../../../engine/index.ts';
import { didYouMean } from '../../../../support/suggest/index.ts';
import { Flag } from '../columns.ts';
import type { Store } from '../store.ts';
import type { Selector } from './grammar.ts';

type Test = (index: number) => boolean;

const FLAGS = new Map([
  ['drop', Flag.dropped],
  ['lost', Flag.lost],
  ['log', Flag.logs],
]);

export const selectors: readonly string[] = ['node', 'from', 'type', 'kind', 'step'];

export const kinds: readonly string[] = [...kindNames, ...FLAGS.keys(), 'leader', 'violation'];

/** Whether an event is selected, or why the selector cannot be used. */
export function select(store: Store, { name, values }: Selector): Test | string {
  const tests = values.map((value) => testOf(store, name, value));
  const problem = tests.find((test) => typeof test === 'string');
  return problem ?? ((index) => tests.some((test) => (test as Test)(index)));
}

function testOf(store: Store, name: string, value: string): Test | string {
  switch (name) {
    case 'node':
    case 'actor':
      return actorTest(store, store.columns.actor, value);
    case 'from':
      return actorTest(store, store.columns.from, value);
    case 'type':
      return typeTest(store, value);
    case 'kind':
      return kindTest(store, value);
    case 'step':
      return stepTest(value);
    default:
      return `unknown ${name}:; use ${selectors.join(':, ')}: or a comparison such as term=2`;
  }
}

function actorTest({ header }: Store, column: Int32Array, name: string): Test | string {
  const names = ['world', ...header.nodes, ...header.clients];
  const actor = names.indexOf(name) - 1;
  if (actor < -1) return `unknown node ${name}${didYouMean(name, names)}`;
  return (index) => column[index] === actor;
}

function typeTest({ columns, stems }: Store, start: string): Test | string {
  const types = stems.texts.map((stem) => stem.split(' ')[1] ?? '');
  const fits = types.map((type) => type.toLowerCase().startsWith(start.toLowerCase()));
  if (!fits.includes(true)) return `no event has the type ${start}${didYouMean(start, types)}`;
  return (index) => fits[columns.stem[index] as number] === true;
}

function kindTest({ columns, summary, violation }: Store, word: string): Test | string {
  if (!kinds.includes(word)) return `unknown kind ${word}; use ${kinds.join(', ')}`;
  // A violation that is found at the end of a run is in no event.
  if (word === 'violation') return (index) => index === violation?.event;
  if (word === 'leader') {
    const elections = new Set(summary.elections);
    return (index) => elections.has(index);
  }
  const flag = FLAGS.get(word);
  if (flag !== undefined) return (index) => ((columns.flags[index] as number) & flag) !== 0;
  const kind = kindNames.indexOf(word);
  return (index) => columns.kind[index] === kind;
}

function stepTest(value: string): Test | string {
  const [, from, to = from] = /^(\d+)(?:\.\.(\d+))?$/.exec(value) ?? [];
  if (from === undefined) return `step:${value}: write step:10 or step:10..40`;
  return (index) => index >= Number(from) && index <= Number(to);
}

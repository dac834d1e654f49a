/** A level means the same at every entry point, except where the manual says otherwise. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { slow } from '../../helpers/slow.ts';
import { ANSWERS, count, read } from './answers.ts';
import {
  checkFile,
  entryPoints,
  runPrograms,
  violationOfSwaps,
  type Cell,
  type Subject,
} from './entry-points.ts';
import { asJsonLines, type ModelName } from './histories.ts';
import type { Behaviour } from './store.mjs';

const MODELS: ModelName[] = ['register', 'counter', 'set', 'append', 'bank', 'list-append'];
const LEVELS = ['linearizable', 'sequential', 'causal', 'eventual'];

/** What the definitions of the levels give, in the order of `LEVELS`. */
const TRUTH: Readonly<Record<Behaviour, readonly Cell[]>> = {
  right: ['holds', 'holds', 'holds', 'holds'],
  stale: ['violated', 'holds', 'holds', 'holds'],
  lagging: ['violated', 'violated', 'violated', 'holds'],
  forgetful: ['violated', 'violated', 'violated', 'violated'],
};

type EntryName = keyof typeof entryPoints;

const WORKLOADS: EntryName[] = ['built-in', 'module', 'class'];
const FILES: EntryName[] = ['json-lines', 'edn'];

interface Difference {
  /** The row of the manual's table that allows it: its first cell, and its words for the entry. */
  readonly row: readonly [first: string, words: string];
  readonly at: readonly EntryName[];
  readonly level: string;
  readonly models: readonly ModelName[];
  readonly behaviour?: Behaviour;
  readonly cell: Cell;
}

const DIFFERENCES: readonly Difference[] = [
  {
    row: ['`causal` for a counter, set, text or bank', 'undecided'],
    at: WORKLOADS,
    level: 'causal',
    models: ['counter', 'append', 'bank'],
    cell: 'undecided',
  },
  {
    row: ['`causal` for a counter, set, text or bank', 'refused | refused'],
    at: ['programs', ...FILES],
    level: 'causal',
    models: ['counter', 'set', 'append', 'bank'],
    cell: 'refused',
  },
  {
    row: ['`causal` for `list-append`', 'refused | refused'],
    at: ['programs', ...FILES],
    level: 'causal',
    models: ['list-append'],
    cell: 'refused',
  },
  {
    row: ['`eventual` for a text or `list-append`', 'refused | refused'],
    at: ['programs', ...FILES],
    level: 'eventual',
    models: ['append', 'list-append'],
    cell: 'refused',
  },
  {
    row: ['`eventual` for a register or a counter', 'undecided'],
    at: ['programs'],
    level: 'eventual',
    models: ['register', 'counter'],
    cell: 'undecided',
  },
];

function expectedAt(entry: EntryName, { model, behaviour, level }: Subject): Cell | undefined {
  const difference = DIFFERENCES.find(
    (one) =>
      one.at.includes(entry) &&
      one.level === level &&
      one.models.includes(model) &&
      (one.behaviour ?? behaviour) === behaviour,
  );
  return difference?.cell ?? TRUTH[behaviour][LEVELS.indexOf(level)];
}

const behaviours = Object.keys(TRUTH) as Behaviour[];
const subjects = MODELS.flatMap((model) =>
  behaviours.flatMap((behaviour) => LEVELS.map((level) => ({ model, behaviour, level }))),
);

slow.each(subjects)('a $behaviour $model at $level (seed 1)', async (subject) => {
  const found: Partial<Record<EntryName, Cell>> = {};
  const expected: Partial<Record<EntryName, Cell | undefined>> = {};
  for (const entry of Object.keys(entryPoints) as EntryName[]) {
    const cell = await entryPoints[entry](subject);
    if (cell === null) continue;
    found[entry] = cell;
    expected[entry] = expectedAt(entry, subject);
  }
  expect(found).toEqual(expected);
});

test('the manual states each difference', () => {
  const manual = new URL('../../../docs/histories.md', import.meta.url);
  const lines = readFileSync(manual, 'utf8').split('\n');
  for (const [first, words] of DIFFERENCES.map(({ row }) => row)) {
    expect(lines.find((line) => line.startsWith(`| ${first} |`)) ?? first).toContain(words);
  }
});

slow.each(ANSWERS)('%s', async (_what, history, ofPrograms, ofFile = ofPrograms) => {
  const cells = [
    await runPrograms(history, 'linearizable'),
    await checkFile(asJsonLines(history), []),
  ];
  expect(cells).toEqual([ofPrograms, ofFile]);
});

slow('a call that returns nothing is no violation, but is a gap if that matters', async () => {
  expect(await runPrograms([count(3), read(3), read(undefined)], 'linearizable')).toBe('undecided');
  expect(await runPrograms([read(undefined), count(3), read(3)], 'linearizable')).toBe('holds');
});

slow.each([
  ['false', null],
  ['{ applied: false }', 'not { swapped: true or false }'],
  ['null', 'not { swapped: true or false }'],
  ['true', 'Lost update'],
])('a protocol that answers a failed swap with %s is told: %s (seed 1)', async (given, words) => {
  const message = await violationOfSwaps(given);
  expect(message).toEqual(words && expect.stringContaining(words));
});

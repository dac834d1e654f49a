/** `Check fix` after each entry point: with a right fix, no fix, and a fix with another bug. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cliProcess, temporaryFolder } from '../../cli/harness.ts';
import { sampleOf } from '../../helpers/sample.ts';
import { slow } from '../../helpers/slow.ts';
import { columns, resultOf, type EntryName, type Options } from './entry-points.ts';
import { inFolder, lastJson, schism } from './results.ts';
import { echoNode, service, store, tickets, ticketsClass, type Behaviour } from './sources.ts';
import { writeSubject, type Kind } from './subjects.ts';

const root = temporaryFolder();

interface Row {
  readonly kind: Kind;
  readonly file: string;
  readonly source: (behaviour: Behaviour) => string;
  readonly bug: Behaviour;
  /** The source after a fix that brings another bug, or leaves one. */
  readonly wrongFix: string;
}

const ofTickets = { kind: 'protocol', file: 'tickets.mjs', source: tickets } as const;

const ROWS = {
  'a stall, whose fix is unsafe': {
    ...ofTickets,
    bug: 'never making progress',
    wrongFix: tickets('wrong'),
  },
  'a bug of one node, whose fix fails with three': {
    ...ofTickets,
    bug: 'throwing',
    wrongFix: tickets('wrong').replace("behaviour !== 'wrong')", 'effects.nodes.length < 3)'),
  },
  'harm, whose fix leaves the early warning': {
    ...ofTickets,
    bug: 'wrong behind an early warning',
    wrongFix: tickets('wrong behind an early warning').replace(
      'state.left === 0',
      'state.sold === 3',
    ),
  },
  'a stall of a class': {
    kind: 'class',
    file: 'tickets.mjs',
    source: ticketsClass,
    bug: 'never making progress',
    wrongFix: ticketsClass('wrong'),
  },
  'a program': {
    kind: 'program',
    file: 'store.mjs',
    source: store,
    bug: 'throwing',
    wrongFix: store('wrong'),
  },
  'a service': {
    kind: 'service',
    file: 'app.js',
    source: service,
    bug: 'throwing',
    wrongFix: service('wrong'),
  },
  'a Maelstrom node': {
    kind: 'Maelstrom node',
    file: 'node.cjs',
    source: echoNode,
    bug: 'throwing',
    wrongFix: echoNode('wrong'),
  },
} satisfies Record<string, Row>;

type Name = EntryName | 'shrink';

const CELLS: readonly (readonly [Name, keyof typeof ROWS])[] = [
  ['run', 'harm, whose fix leaves the early warning'],
  ['run --runs', 'harm, whose fix leaves the early warning'],
  ['shrink', 'a stall, whose fix is unsafe'],
  ['shrink', 'a bug of one node, whose fix fails with three'],
  ['search', 'harm, whose fix leaves the early warning'],
  ['search', 'a bug of one node, whose fix fails with three'],
  ['search()', 'a stall of a class'],
  ['holds()', 'a stall, whose fix is unsafe'],
  ['holds()', 'a bug of one node, whose fix fails with three'],
  ['holds(id)', 'a stall of a class'],
  ['scenarios', 'a stall of a class'],
  ['campaign', 'a stall of a class'],
  ['simulate', 'a program'],
  ['try', 'a service'],
  ['maelstrom test', 'a Maelstrom node'],
];

/** It only calls other entry points. */
const WITHOUT_CHECK: readonly Name[] = ['action'];

slow('each entry point has a cell', () => {
  const tested = [...CELLS.map(([name]) => name), ...WITHOUT_CHECK];
  expect(columns.map(([name]) => name).filter((name) => !tested.includes(name))).toEqual([]);
});

/** Node keeps a protocol's module, so only a new process sees its edit. */
async function answerTo(trace: string, kind: Kind): Promise<string> {
  const args = ['replay', trace, '--lenient', '--json', '--allow-outside'];
  const { code, out, err } = kind === 'protocol' ? cliProcess(args) : await schism(args);
  return `${code} ${lastJson(out).answer?.outcome ?? out + err}`;
}

slow.each(sampleOf(2, CELLS))('%s: %s', async (name, title) => {
  const { kind, file, source, bug, wrongFix }: Row = ROWS[title];
  const parent = join(
    root,
    String(CELLS.findIndex((cell) => cell[0] === name && cell[1] === title)),
  );
  const written = writeSubject(parent, kind, bug);
  // A replay finds only a module whose path is relative.
  const scenario = written.scenario && { scenario: { ...written.scenario, protocol: `./${file}` } };
  const subject = { ...written, ...scenario };
  const options: Options = name === 'run --runs' ? { out: 'out' } : {};
  const { outcome, text } = await resultOf(name === 'shrink' ? 'run' : name, subject, options);
  expect(outcome, text).toBe('failed');
  await inFolder(subject.folder, async () => {
    const names = readdirSync(parent, { recursive: true, encoding: 'utf8' });
    const saved = join(parent, names.find((one) => one.endsWith('.msgpack')) ?? '');
    if (name === 'shrink') await schism(['shrink', saved, '-j1', '--out', 'shrunk.msgpack']);
    const trace = name === 'shrink' ? 'shrunk.msgpack' : saved;
    const answers: string[] = [];
    for (const code of [readFileSync(file, 'utf8'), wrongFix, source('right')]) {
      writeFileSync(file, code);
      answers.push(await answerTo(trace, kind));
    }
    expect(answers).toEqual(['1 still-fails', '1 different', '0 not-found']);
  });
});

/** Wrong protocols, classes and programs, most of which stall. */
import { assert } from 'vitest';
import { catalogue, mutants, mutantScenario } from '../../../sim/load/registry/index.ts';
import { sequencer } from '../../classes/sequencer.ts';

export interface WrongSubject {
  readonly scenario: object;
  /** The sources that the scenario names. */
  readonly files?: Readonly<Record<string, string>>;
}

function ofMutant(id: string): WrongSubject {
  const mutant = mutants().find((one) => one.id === id);
  const entry = mutant && catalogue.protocols.get(mutant.protocol);
  assert(mutant && entry, `there is a mutant ${id}`);
  const { expect: _, ...scenario } = mutantScenario(mutant, entry);
  return { scenario };
}

const ofSequencer = (flaw: string, crashes = 0): WrongSubject => ({
  files: { 'node.mjs': sequencer },
  scenario: {
    protocol: './node.mjs',
    cluster_config: { nodes: 3 },
    duration: '2s',
    invariants: ['liveness/every-member-decides'],
    bounds: { crashes },
    options: { flaw },
  },
});

const FILLS_GAPS = sequencer.replace('decisions.push(null)', 'fill()');

const STORE = `require('node:net').createServer((socket) => {
  socket.on('error', () => {}).on('data', () => setTimeout(() => socket.write('.'), 40));
}).listen(80);`;

/** Polls the store, and shows whether an answer has come lately. `onOpen` has its bug. */
const poller = (onOpen: string): string => `const { observe } = require('schism/observe');
let idle, answers = 0;
function open() {
  const socket = require('node:net').connect(80, 'store');
  ${onOpen}
  socket.write('.');
  socket.on('data', () => {
    observe({ works: true, answers: ++answers });
    clearTimeout(idle);
    idle = setTimeout(observe, 900, { works: false, answers });
    setTimeout(() => socket.destroyed || socket.write('.'), 300);
  });
}
setInterval(() => {}, 3_600_000);
open();`;

const RECONNECTS = `socket.on('error', () => {}).on('close', () => setTimeout(open, 200));`;

const RULES = `export const eventually = { works: ({ app }) => app[0]?.works === true };
export const always = { 'never idle': ({ app }) => app[0]?.works !== false };`;

const ofPrograms = (app: string, fields: object): WrongSubject => ({
  files: { 'store.cjs': STORE, 'app.cjs': app, 'rules.mjs': RULES },
  scenario: {
    programs: { store: { run: './store.cjs' }, app: { run: './app.cjs' } },
    duration: '2s',
    ...fields,
  },
});

const eventually = './rules.mjs';

/** One of each kind of node, for the quick tests. */
export const quickSubjects: Record<string, WrongSubject> = {
  'a Raft that stalls': ofMutant('commit-stops-at-old-term'),
  'a class that stalls': ofSequencer('sends-once'),
  'a program that never reconnects': ofPrograms(poller(`socket.on('error', () => {});`), {
    faults: ['break'],
    eventually,
  }),
};

export const otherSubjects: Record<string, WrongSubject> = {
  'a Raft that elects two leaders': ofMutant('vote-not-persisted'),
  'a Multi-Paxos that leaves a gap': ofMutant('paxos-gap-not-filled'),
  'a Multi-Paxos that forgets a promise': ofMutant('paxos-promise-not-persisted'),
  'a class that never decides': ofSequencer('idle'),
  'a class without failover': ofSequencer('none', 1),
  'a class that throws': {
    ...ofSequencer('sends-once'),
    files: {
      // An exception in the module that adapts a class is the user's mistake, and no failure.
      'node.mjs': `import { fill } from './log.mjs'; ${FILLS_GAPS}`,
      'log.mjs': "export function fill() { throw new Error('a gap'); }",
    },
  },
  'a program that waits on a dead connection': ofPrograms(poller(RECONNECTS), {
    faults: ['crash', 'blackhole'],
    eventually,
  }),
  'a program that dies of a reset': ofPrograms(poller(''), { faults: ['break', 'kill'] }),
  'a program that breaks a rule': ofPrograms(poller(RECONNECTS), {
    faults: ['pause', 'partition'],
    always: './rules.mjs',
  }),
  'a program on slow nodes': ofPrograms(poller(RECONNECTS), {
    slow_nodes: true,
    faults: ['break'],
    always: './rules.mjs',
  }),
};

/** These take seconds each, so only the soak has them. */
export const costlySubjects: Record<string, WrongSubject> = {
  'a Raft that gives a wrong hint': ofMutant('wrong-nack-hint'),
  'a Raft that retries for ever': ofMutant('empty-retry-forever'),
  'a PBFT that believes a lie': ofMutant('pbft-nv-not-verified'),
};

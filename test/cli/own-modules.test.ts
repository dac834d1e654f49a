/** Errors outside the handlers of a user's module are attributed to it, never to Schism. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { historyInvariants } from '../../invariants/history/monitor.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subject } from '../../sim/load/run/subject.ts';
import { explore } from '../../sim/search/index.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { cli, temporaryFolder } from './harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

const seen = `{ role: 'node', epoch: 0, leads: false, leader: null,
  decided: 0, applied: 0, log: null }`;
const whole = `
const protocol = {
  name: 'beat', paper: 'an example', durable: [], onMessage: {}, onRequest() {},
  start(_durable, _options, effects) { effects.setTimer('beat', 20, 20); return { beats: 0 }; },
  onTimer: { beat(state, effects) { state.beats++; effects.setTimer('beat', 20, 20); } },
  observe: () => (${seen}),
};
const invariant = { id: 'beat/rule', title: 'a rule', source: 'an example',
  create: () => ({ afterEvent: () => null, fork() { return this; } }) };
`;

test.each([
  ['summary', 'exports.protocol = { ...protocol, summary: ({ beats }) => beats.at.all };'],
  ['observe', 'exports.protocol = { ...protocol, observe: ({ beats }) => ({ epoch: beats }) };'],
  ['observe', `exports.protocol = { ...protocol, observe: () => ({ ...${seen}, epoch: 'one' }) };`],
  [
    'log.termAt',
    `const log = { firstIndex: 1, lastIndex: 1, termAt: () => null.term };
     exports.protocol = { ...protocol, observe: () => ({ log }) };`,
  ],
  [
    'electorates',
    'exports.protocol = { ...protocol, observe: () => ({ log: null, electorates: 2 }) };',
  ],
  ['eligible', 'exports.protocol = { ...protocol, observe: () => ({ log: null, eligible: 2 }) };'],
  ['.cjs:11:', "throw new Error('not at all');"],
  ['start', "exports.protocol = { ...protocol, start() { throw new Error('not today'); } };"],
  [
    'the invariant beat/rule',
    `exports.protocol = protocol;
     exports.invariants = [{ ...invariant, create: () => ({ afterEvent: () => null.x }) }];`,
  ],
  [
    'the invariant beat/rule',
    `exports.protocol = protocol;
     exports.invariants = [{ ...invariant, create: () => ({ afterEvent: () => null,
       atEnd: () => 'no' }) }];`,
  ],
  ['"invariants"', 'exports.protocol = protocol; exports.invariants = { id: 1 };'],
  ['no onTimer', 'exports.protocol = { ...protocol, onTimer: undefined };'],
  ['no optionsSchema', 'exports.entry = { create: () => protocol, options: () => ({}) };'],
])('%s is named, with the module: exit 2', async (what, change) => {
  const name = `mistake-${change.length}`;
  writeFileSync(join(folder, `${name}.cjs`), `${whole}${change}`);
  const file = join(folder, `${name}.yaml`);
  const text = `name: a mistake in a module
protocol: ./${name}.cjs
cluster_config: { nodes: 2 }\n`;
  writeFileSync(file, `${text}duration: 100ms\nseed: 1\n`);
  const { code, err, out } = await cli([file, '--no-trace']);
  expect(code).toBe(2);
  expect(`${err}${out}`).toContain(`${name}.cjs`);
  expect(`${err}${out}`).toContain(what);
  const machine = await cli([file, '--no-trace', '--json']);
  expect(JSON.parse(machine.out)).toMatchObject({ valid: false });
});

const kinds = ['register', 'map', 'append', 'counter', 'list-append', 'bank'];

/** A protocol that answers every request with `value`. */
function answering(value: unknown) {
  const protocol = {
    name: 'parrot',
    paper: 'an example',
    durable: [],
    onMessage: {},
    onTimer: {},
    start: () => ({}),
    onRequest(_state: object, request: object, effects: { respond: Function }) {
      effects.respond(request, { type: 'ok', value });
    },
    observe: () => ({
      role: 'parrot',
      epoch: 0,
      leads: false,
      leader: null,
      decided: 0,
      applied: 0,
      log: null,
    }),
  };
  return { protocol };
}

slow('no reply of any shape makes a built-in invariant throw (seed 81)', () => {
  const answer = fc.jsonValue({ maxDepth: 3 });
  const property = fc.property(fc.constantFrom(...kinds), answer, (kind, value) => {
    const input = {
      protocol: './parrot.ts',
      cluster_config: { nodes: 1 },
      workload: { clients: 2, operations: { kind } },
      duration: '300ms',
      invariants: historyInvariants.map(({ id }) => id),
    };
    runScenario(subject(input as never, answering(value)).prepare('1'));
  });
  fc.assert(property, { seed: 81, numRuns: 60 });
});

test('an answer that no checker can read is a violation, which says what was expected', () => {
  const input = {
    protocol: './parrot.ts',
    cluster_config: { nodes: 1 },
    workload: { clients: 1, operations: { kind: 'bank' } },
    duration: '1s',
  };
  const { violation } = runScenario(subject(input as never, answering('rich')).prepare('1'));
  expect(violation?.message).toMatch(/was answered with rich, not (a balance|\{ transferred)/);
});

test('a search with crashes continues when no events are pending', () => {
  const { protocol } = answering(null);
  const module = { protocol: { ...protocol, assumesSynchrony: true } };
  const input = { protocol: './parrot.ts', cluster_config: { nodes: 2 } };
  const search = searchOf(subject(input, module), { seed: '1' });
  expect(explore(search, { runs: 5 })).toMatchObject({ runs: 5, found: null });
});

/** A user's own state machine, starting from the example in docs/own-protocol.md. */
import * as fc from 'fast-check';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scenarios, schedules } from '../../sim/frontends/property/index.ts';
import { subject, type ProtocolModule } from '../../sim/load/run/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { cli, temporaryFolder } from './harness.ts';
import { excerptLike } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { quoted } from '../own-protocol/paxos.ts';

const folder = temporaryFolder();
const seats = quoted('seats.ts');
const yaml = quoted('seats.yaml');

const READS_THE_CLOCK = `\
✗ state-machine/deterministic: apply is not deterministic: n2 and n3 applied book seat=0 who=c3 \
to the same state, and got different states. It reads the clock (Date): \
let the client put such values into the command.
…
  339 ms  ▶ n3 → n2 AppendEntriesReply term=1 ok match=2: n2 commits entry 2 of term 1
            at n2, after command 1, state.bookedAt is 1767225600339
…
  673 ms  ▶ n1 → n3 AppendEntriesReply term=2 ok match=3: n3 commits entry 3 of term 2
            at n3, after command 1, state.bookedAt is 1767225600672
`;

/** The example under another name, with one piece of its code replaced. */
function variant(name: string, from = '', to = '', more = ''): string {
  expect(seats).toContain(from);
  writeFileSync(join(folder, `${name}.ts`), seats.replace(from, to));
  writeFileSync(join(folder, `${name}.yaml`), yaml.replace('./seats', `./${name}`) + more);
  return join(folder, `${name}.yaml`);
}
const run = (file: string) => cli(['run', file, '--seed', '1', '--no-trace', '--no-html']);

slow('a clock in apply is found, explained, shrunk and replayed', async () => {
  const file = variant('clock', 'state.sold++;', 'state.sold++; state.bookedAt = Date.now();');
  const { code, out } = await cli(['search', file, '-s', '1', '-n', '50', '-j', '1', '-o', folder]);
  expect(code).toBe(1);
  expect(excerptLike(READS_THE_CLOCK, out)).toBe(READS_THE_CLOCK);
  expect((await cli(['replay', join(folder, 'clock-1.msgpack')])).out).toContain('the same run');
});

slow('Temporal.Now in apply reads the clock of the replica (seed 1)', async () => {
  const booked = 'state.sold++; state.bookedAt = String(Temporal.Now.plainDateTimeISO());';
  const { code, out } = await run(variant('temporal', 'state.sold++;', booked));
  expect([code, out]).toEqual([1, expect.stringMatching(/the\s+clock\s+\(Temporal\.Now\)/)]);
});

test.each([
  ['right', '', '', 0, 'every sold seat has a holder'],
  ['unowned', 'state.holders[seat] === who', 'true', 1, 'the state became'],
  ['throws', 'return false', "throw new Error('taken')", 1, 'threw: taken'],
  ['pure', '): boolean {', '): boolean { state = structuredClone(state);', 3, 'in place'],
  ['map', 'state.sold++;', 'state.sold = new Map();', 2, 'the state.sold is'],
  ['nan', 'state.sold++;', 'state.sold += undefined;', 2, 'NaN at "sold"'],
  ['nameless', 'export function operation', 'function operation', 2, 'must export "operation'],
  ['untyped', 'return { type:', 'return { kind:', 2, 'whose type is a word'],
  ['reserved', 'return { type:', "return { type: 'leave-joint', kind:", 2, 'is reserved'],
])('the variant %s', async (name, from, to, exit, text) => {
  const { code, out, err } = await run(variant(name, from, to, 'duration: 1s\n'));
  expect([code, out + err]).toEqual([exit, expect.stringContaining(text)]);
});

test('settings that conflict with a state machine are rejected all at once', async () => {
  const more = 'options: { reads: lease }\nconsistency_requirement: causal\n';
  const { code, err } = await run(variant('lease', '', '', more));
  expect([code, err]).toEqual([2, expect.stringMatching(/through the log[^]*or sequential/)]);
});

/** A command that takes effect twice, or a state that is lost, shows in every later result. */
const tickets = {
  initial: { issued: 0 },
  apply: (state: { issued: number }) => ++state.issued,
  operation: () => ({ type: 'take' }),
};
const base = { state_machine: './tickets.ts', workload: { clients: 2 } };

const protocols = [
  ['raft', 3, { snapshot_threshold: 3 }],
  ['multi-paxos', 3, { snapshot_threshold: 3 }],
  ['pbft', 4, { checkpoint_interval: 2 }],
] as const;

function runWith(
  [protocol, nodes, options]: readonly [string, number, Record<string, number>],
  module: ProtocolModule,
  more = {},
) {
  const scenario = {
    ...base,
    protocol,
    options,
    cluster_config: { nodes },
    network_assumptions: { duplicate: 0.2 },
    faults: [{ at: '400ms', crash: 'n3', for: '700ms' }],
    duration: '2s',
    ...more,
  };
  return runScenario(subject(scenario, module).prepare('1'));
}

test.each(protocols)(
  '%s brings a replica up to date with a snapshot of the state machine',
  (...row) => {
    const { violation, world } = runWith(row, tickets);
    expect(violation).toBeNull();
    expect(world.unjudged).not.toContain('history/linearizable');
    const { machine } = (world.nodes[2]?.state ?? {}) as {
      machine: { read(key: string): typeof tickets.initial };
    };
    expect(machine.read('state').issued).toBeGreaterThan(20);
  },
);

test.each(protocols)('%s compares its replicas', (...row) => {
  let calls = 0;
  for (const [apply, cause] of [
    [(state: object) => Object.assign(state, { id: Math.random() }) && null, 'Math.random()'],
    [() => ++calls, 'a variable of its module'],
  ] as const) {
    const { violation } = runWith(row, { ...tickets, apply });
    expect(violation?.invariant).toBe('state-machine/deterministic');
    expect(violation?.message).toContain(cause);
  }
});

test('without sessions, or against another specification, the history is not linearizable', () => {
  const retry = { idempotency: { required: false } };
  const specification = { initial: { n: 0 }, apply: (state: { n: number }) => ++state.n % 5 || 5 };
  expect(runWith(protocols[0], tickets, { retry }).violation?.invariant).toBe(
    'history/linearizable',
  );
  const { violation } = runWith(protocols[0], { ...tickets, specification });
  expect(violation?.message).toContain('take → 6');
});

slow('properties accept a state machine as their module', () => {
  const invariants = { 'at most two': ({ issued }: typeof tickets.initial) => issued <= 2 };
  const scenario = { ...base, protocol: 'multi-paxos', cluster_config: { nodes: 3 } };
  const fails = (arbitrary: fc.Arbitrary<{ holds(): boolean }>, numRuns: number) => {
    const property = fc.property(arbitrary, (one) => one.holds());
    return fc.check(property, { seed: 1, numRuns, endOnFailure: true }).failed;
  };
  expect(fails(schedules(subject(scenario, tickets)), 20)).toBe(false);
  expect(fails(schedules(subject(scenario, { ...tickets, invariants })), 100)).toBe(true);
  const drawn = { base: { protocol: 'raft', state_machine: './tickets.ts' }, faultFreeMs: 1000 };
  expect(fails(scenarios({ ...drawn, module: { ...tickets, invariants } }), 10)).toBe(true);
  expect(() => subject(scenario)).toThrow('./tickets.ts is not loaded');
});

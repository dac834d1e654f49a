/** Verdicts for a user's protocol: what is checked, when, and which node is named. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { cli, temporaryFolder, tinyScenario } from './harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

const observation = `{ role: 'guest', epoch: 0, leads: false, leader: null,
  decided: 0, applied: 0, log: null }`;

/**
 * A protocol of guests with a seat each. `parts` extends it, and `monitor` defines its invariant.
 */
function guests(name: string, parts: string, monitor: string, more = ''): string {
  file(
    `${name}.mjs`,
    `export const protocol = {
  name: 'guests', paper: 'an example', durable: ['seat'],
  onMessage: {}, onTimer: {}, onRequest() {},
  observe: () => (${observation}), ${parts} };
export const invariants = [{ id: 'guests/rule', title: 'a rule', source: 'an example',
  create: () => ({ afterEvent: () => null, fork() { return this; }, ${monitor} }) }];`,
  );
  const scenario = `name: guests at a table
protocol: ./${name}.mjs
cluster_config: { nodes: 3 }\nseed: 1\n`;
  return file(`${name}.yaml`, `${scenario}${more}`);
}

interface Ran {
  readonly outcome: string;
  readonly events: number;
  readonly invariants: readonly { readonly id: string; readonly outcome: string }[];
  readonly violation: { readonly event: number; readonly node: string | null } | null;
}

async function ran(args: readonly string[]): Promise<Ran & { readonly code: number }> {
  const { code, out, err } = await cli(['run', ...args, '--json', '--no-html']);
  if (code === 2) throw new Error(`${out}${err}`);
  return { ...(JSON.parse(out) as Ran), code };
}

describe('an invariant that is false in the first state', () => {
  const oneSeat = `start(_d, _o, effects) {
      effects.setTimer('move', 5, 5);
      return { self: effects.self, seat: 1 };
    },
    onTimer: { move: (state) => void (state.seat = Number(state.self.slice(1))) }`;
  const crowded = `afterEvent({ nodes }) {
      const seats = new Set(nodes.map(({ state }) => state?.seat));
      return seats.size < 3 ? { message: 'two sit on one seat', facts: [] } : null;
    }`;
  const scenario = guests('crowded', oneSeat, crowded, 'duration: 1s\n');

  test('is violated there, although the first events restore it', async () => {
    const trace = join(folder, 'crowded.msgpack');
    const result = await ran([scenario, '--out', trace]);
    expect(result).toMatchObject({ outcome: 'failed', code: 1, events: 0 });
    expect(result.violation).toMatchObject({ event: -1, node: null });
    const told = await cli(['explain', trace]);
    expect(told.out).toContain('guests/rule violated in the first state');
    expect((await cli(['replay', trace])).code).toBe(0);
  });

  test('is found by a search, with no events', async () => {
    const args = ['search', scenario, '--runs', '3', '--out', `${folder}/`, '--json'];
    const { code, out } = await cli(args);
    expect(code).toBe(1);
    expect(JSON.parse(out)).toMatchObject({ found: { invariant: 'guests/rule', events: 0 } });
  });
});

describe('what must hold in the end', () => {
  const eating = `start: (durable, { hunger }, effects) => {
      if (effects.self === 'n2') effects.setTimer('eat', 2, 2);
      return { seat: 0, eaten: 0, hunger, ...durable };
    },
    onTimer: { eat(state, effects) {
      if (++state.eaten < state.hunger) effects.setTimer('eat', 2, 2);
    } }`;
  const fed = `atEnd({ nodes }) {
      const { eaten } = nodes[1].state ?? { eaten: 400 };
      return eaten < 400 ? { message: 'n2 has eaten ' + eaten, facts: [] } : null;
    }`;
  const scenario = guests('eating', eating, fed, 'duration: 1s\n');
  const options = `export const defaultOptions = { hunger: 400 };`;
  writeFileSync(join(folder, 'eating.mjs'), options, { flag: 'a' });
  const hungry = file(
    'hungry.yaml',
    `name: a guest who eats little\nprotocol: ./eating.mjs\noptions: { hunger: 7 }
cluster_config: { nodes: 3 }\nduration: 1s\nseed: 1\n`,
  );

  test('is checked in a run that reaches its duration', async () => {
    expect(await ran([scenario, '--no-trace'])).toMatchObject({ outcome: 'passed', code: 0 });
    expect(await ran([hungry, '--no-trace'])).toMatchObject({ outcome: 'failed', code: 1 });
  });

  test('is reported as untested in a run that was cut short', async () => {
    const short = guests('short', eating, fed, 'duration: 1s\nmax_events: 30\n');
    writeFileSync(join(folder, 'short.mjs'), options, { flag: 'a' });
    const { code, out } = await cli(['run', short, '--no-trace', '--quiet']);
    expect(code).toBe(3);
    expect(out).toContain('after 30 events (max_events) guests/rule is still untested');
    const many = await cli(['run', short, '--runs', '2']);
    expect(many.code).toBe(3);
    expect(many.out).toContain('2 runs ended without a verdict: seed 1 and seed 2');
  });

  slow('is checked by the whole runs of a search', async () => {
    const { code, out } = await cli(['search', scenario, '--runs', '20', '--no-color']);
    expect(out).toContain('no violation in 20 runs');
    expect(out).not.toContain('never called');
    expect(code).toBe(0);
  });

  test('shrinks to no steps where time alone violates it', async () => {
    const trace = join(folder, 'hungry.msgpack');
    await ran([hungry, '--out', trace]);
    const { out } = await cli(['shrink', trace, '--out', `${folder}/`, '--json']);
    expect(JSON.parse(out)).toMatchObject({ outcome: 'minimal', after: 0 });
  });
});

describe('after a fault', () => {
  const host = `start: (durable, _o, { self }) => ({ seat: self === 'n2' ? 1 : 0, ...durable })`;
  const hosted = `afterEvent: ({ nodes }) =>
      nodes.some(({ state }) => state?.seat === 1) ? null : { message: 'no host', facts: [] }`;

  test.each([
    ['n2', 'crash: n2'],
    ['n2', 'wipe: n2'],
    [null, 'crash: [n1, n2]'],
  ])('%s is named when the fault is %s', async (node, fault) => {
    const more = `duration: 1s\nfaults: [{ at: 100ms, ${fault} }]\n`;
    const { violation } = await ran([guests('hosted', host, hosted, more), '--no-trace']);
    expect(violation).toMatchObject({ node, event: 0 });
  });
});

test('an expected violation that has not happened yet is named', async () => {
  const more = 'seed: 1\nmax_events: 30\nexpect: { raft/log-matching: violates }\n';
  const { code, out } = await cli([file('yet.yaml', tinyScenario(more)), '--no-trace', '--quiet']);
  expect(out).toContain('after 30 events (max_events) raft/log-matching is still untested');
  expect(code).toBe(3);
});

test('a run does not pass on an invariant that it never exercised', async () => {
  const more = 'seed: 1\ninvariants: [raft/liveness]\nduration: 50ms\n';
  const text = tinyScenario(more)
    .replace('duration: 5s\n', '')
    .replace(/^workload.*\n/m, '');
  const { code, out } = await cli([file('never.yaml', text), '--no-trace', '--quiet']);
  expect(out).toContain('no run gave raft/liveness enough time without faults');
  expect(code).toBe(3);
});

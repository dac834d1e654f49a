/** Invariants as plain functions, and `termination`, for a class and for a protocol. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { termination } from 'schism/engine';
import { schedules, subject } from 'schism/property';
import type { Subject } from '../../sim/load/run/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { protocol as lock } from '../examples/lock.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const cluster = { cluster_config: { nodes: 3 } };
let modules = 0;

/** A node is done once it has heard from `needed` nodes, itself included. */
function greeters(needed: string, invariants: string, fields = 'quorum: 2', start = ''): Subject {
  const protocol = join(folder, `greeter-${modules++}.mjs`);
  writeFileSync(
    protocol,
    `import { termination } from 'schism/engine';
    export default async function createNode(host) {
      ${start}
      const heard = new Set([host.id]);
      setInterval(() => host.peers.forEach((peer) => host.send(peer, { type: 'Hello' })), 3000);
      return {
        receive: (from) => void heard.add(from),
        observe: () => ({ isDone: heard.size >= (${needed}), ${fields} }),
      };
    }
    export const invariants = ${invariants};`,
  );
  return subject({ ...cluster, protocol });
}

function resultOf(tested: Subject): string {
  const runs = schedules(tested, { strategy: 'stalls', scope: { horizon: 4 } });
  const failing = fc.sample(runs, { seed: 1, numRuns: 6 }).find((run) => !run.holds());
  return failing ? `${failing.violation?.invariant}: ${failing.violation?.message}` : 'holds';
}

const done = (needsOnlyQuorum: boolean): string =>
  `[termination((node) => node.isDone, { needsOnlyQuorum: ${needsOnlyQuorum} })]`;

slow.each([
  ['2', true, /^holds/],
  ['3', false, /^holds/],
  ['3', true, /^consensus\/termination: n\d.* did not decide in 10 s/],
  ["host.id === 'n2' ? 4 : 2", false, /^consensus\/termination: n2 did not decide/],
])('termination of nodes that wait for %s, with needsOnlyQuorum: %s', (needed, isBare, result) => {
  expect(resultOf(greeters(needed, done(isBare)))).toMatch(result);
});

slow('termination with a bare quorum needs its size', () => {
  expect(() => resultOf(greeters('2', done(true), ''))).toThrow('the size of a `quorum`');
});

slow('termination does not ask a class that is still starting', () => {
  const start = 'await new Promise((resolve) => setTimeout(resolve, 500));';
  expect(resultOf(greeters('2', done(false), '', start))).toBe('holds');
});

slow("a plain function sees a class whose own role is 'starting'", () => {
  const rule = '{ none: (nodes) => nodes.length === 0 }';
  expect(resultOf(greeters('2', rule, "role: 'starting'"))).toContain('nodes/none');
});

test('termination names all that is wrong with its arguments', () => {
  expect(() =>
    termination(null as never, { withinMs: 60_000, needsOnlyQuorum: 1 } as never),
  ).toThrow(/a function first.*needsOnlyQuorum: true.*withinMs/);
});

slow('a plain function sees what a class observes, also beside other invariants', () => {
  const rule = `{ 'One is left': (nodes) => nodes.filter((node) => node.isDone).length < 3 }`;
  expect(resultOf(greeters('4', rule))).toBe('holds');
  expect(resultOf(greeters('2', `[${rule}, ...${done(false)}]`))).toBe(
    'nodes/one-is-left: "One is left" does not hold',
  );
});

test('a plain function sees the state of a protocol, and must answer', () => {
  type Node = { id: string; role: string; loan: number };
  const lockWith = (rule: (nodes: Node[]) => unknown): Subject =>
    subject({ ...cluster, protocol: './lock.ts' }, { protocol: lock, invariants: { rule } });
  const described = lockWith(([node]) => `${node?.id} ${node?.role} ${node?.loan}`);
  expect(resultOf(described)).toBe('nodes/rule: n1 idle 0');
  expect(() => resultOf(lockWith(() => undefined))).toThrow('it must return true, false');
});

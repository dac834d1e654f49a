/** Runs made of reigns: who gets them, what they keep to, and how their failures are told. */
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { schedules, subject, type SubjectInput } from '../../sim/api/property.ts';
import { EventKind, type FaultAction, type World } from '../../sim/engine/index.ts';
import { searchFor, searchOf } from '../../sim/pipeline/index.ts';
import { faultless, Runner, strategyOf } from '../../sim/search/index.ts';
import type { Scope } from '../../sim/search/index.ts';
import { reigns } from '../../sim/search/reigns/index.ts';
import { cli } from '../cli/harness.ts';
import { LIBRARIES } from '../corpus/libraries.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';
import { classProject } from './project.ts';

const { folder, search } = classProject();
const RAFT = './test/corpus/whole-class/glue/raft.ts';
const raft = { protocol: RAFT, cluster_config: { nodes: 3 } };

interface Seen {
  readonly world: World;
  readonly violated: string | undefined;
  /** The kinds of the faults and requests that the run has injected. */
  readonly faults: readonly string[];
}

function* runsOf(scenario: SubjectInput, runs: number, own: Partial<Scope> = {}): Generator<Seen> {
  const { makeWorld, scope, seed } = searchOf(subject(scenario), { seed: '1', scope: own });
  const runner = new Runner({ makeWorld, scope }, seed);
  for (let number = 0; number < runs; number++) {
    const faults: string[] = [];
    const watch = (world: World): void => {
      world.observer = {
        afterEvent() {},
        beforeEvent({ kind, payload }) {
          if (kind === EventKind.fault) faults.push((payload as FaultAction).kind);
        },
      };
    };
    const { world, violation } = runner.context.supervised(() => runner.run(reigns, number, watch));
    yield { world, violated: violation?.invariant, faults };
  }
}

function most(runs: Iterable<Seen>, kinds: readonly string[]): number[] {
  const all = [...runs];
  return kinds.map((kind) =>
    Math.max(...all.map(({ faults }) => faults.filter((one) => one === kind).length)),
  );
}

function namesInProperty(scenario: SubjectInput, strategy?: string): Set<string> {
  const target = { subject: subject(scenario), seed: '1', ...(strategy && { strategy }) };
  const { portfolio } = searchFor(target);
  const values = Array.from({ length: 100 }, (_, seed) => strategyOf(portfolio, seed));
  return new Set(values.map(({ name }) => name));
}

slow('the property of a class has reigns, and turns only by its name', () => {
  expect(namesInProperty(raft)).toContain('reigns');
  expect(namesInProperty(raft)).not.toContain('turns');
  expect(namesInProperty(raft, 'turns')).toEqual(new Set(['turns']));
  const runs = schedules(subject(raft), { strategy: 'turns' });
  expect(fc.sample(runs, { seed: 1, numRuns: 1 })[0]?.holds()).toBe(true);
});

slow('reigns use up the bounds that a test states, and no more', () => {
  const bounds = { crashes: 2, restarts: 1, requests: 5, epochs: 4 };
  const runs = [...runsOf({ ...raft, bounds }, 8)];
  expect(most(runs, ['crash', 'restart', 'request'])).toEqual([1, 1, 5]);
  expect(runs.filter(({ world }) => world.isBeyondBounds)).toEqual([]);
});

slow('reigns inject only requests if the scope has no faults', () => {
  const kinds = [...runsOf(raft, 4, faultless)].flatMap(({ faults }) => faults);
  expect(new Set(kinds)).toEqual(new Set(['request']));
});

slow('a failure of reigns is shrunk, told and replayed', async () => {
  const glue = JSON.stringify(resolve(RAFT));
  const source = `export { default, defaultOptions } from ${glue};`;
  // A named invariant starts no further search for harm.
  const invariants = ['raft/commit-in-own-term'];
  const flawed = { options: { bugs: ['commits-older-term'] }, invariants };
  const flags = ['-n40', '--strategy', 'reigns'];
  const { code, text, trace } = await search(source, flawed, flags);
  expect(code).toBe(1);
  expect(text).toContain('✗ raft/commit-in-own-term');
  expect(text).toMatch(/n\d becomes leader of term \d+ \(votes: /);
  const [, before, after] = /Shrunk (\d+) → (\d+) events/.exec(text) ?? [];
  expect(Number(after)).toBeLessThan(Number(before));
  expect((await cli(['replay', trace])).out).toContain('the same run');
});

function firstViolation(runs: Iterable<Seen>): string | undefined {
  for (const { violated } of runs) if (violated !== undefined) return violated;
  return undefined;
}

slow.each(['raft', 'paxos', 'pbft'] as const)('the right %s class is not accused', (library) => {
  const { folder, module, tests } = LIBRARIES[library];
  for (const keys of tests) {
    const scenario = { protocol: `./test/${folder}/${module}`, ...keys };
    expect(firstViolation(runsOf(scenario, amount(2, 300)))).toBeUndefined();
  }
});

slow('a class is not accused of what only reordering or a restart would show', () => {
  const limits = { network_assumptions: { fifo: true }, bounds: { repeats: 0, restarts: 0 } };
  const scenario = {
    ...raft,
    ...limits,
    options: { bugs: ['always-truncates', 'vote-not-stored'] },
  };
  expect(firstViolation(runsOf(scenario, amount(10, 300)))).toBeUndefined();
});

/** Its backups pass requests on. A node handles its requests at a timeout that keeps doubling. */
const PRIMARY_BACKUP = `
  export const invariants = {
    'no request is submitted twice'(nodes) {
      const all = nodes.flatMap(({ submitted }) => submitted);
      return new Set(all).size === all.length;
    },
  };
  export default ({ id, peers, send }) => {
    const decisions = [];
    const submitted = [];
    const waiting = new Set();
    let waitMs = 100;
    function flush() {
      for (const value of waiting) id === 'n1' ? order(value) : send('n1', { type: 'Pass', value });
      waiting.clear();
      setTimeout(flush, (waitMs *= 2));
    }
    function order(value) {
      for (const to of peers) send(to, { type: 'Store', value });
      decisions.push(value);
    }
    flush();
    return {
      observe: () => ({ decisions, submitted, view: 0, role: id === 'n1' ? 'primary' : 'backup' }),
      submit: ({ value }) => submitted.push(value) && waiting.add(value),
      receive: (from, { type, value }) => (type === 'Pass' ? order(value) : decisions.push(value)),
    };
  };`;

slow('a class with a first leader gets no request twice, and no check of progress', () => {
  const protocol = join(folder, 'primary-backup.js');
  writeFileSync(protocol, PRIMARY_BACKUP);
  const scenario = {
    protocol,
    cluster_config: { nodes: 3 },
    network_assumptions: { fifo: true },
    bounds: { repeats: 0, restarts: 0 },
    invariants: ['liveness/every-member-decides'],
  };
  expect(firstViolation(runsOf(scenario, 20))).toBeUndefined();
});

// About one run in twenty finds this bug, which the other strategies miss in hundreds.
slow('reigns find a leader that skips phase 1 with new members', () => {
  const scenario = { ...raft, protocol: './test/corpus/whole-class/glue/paxos.ts' };
  const flawed = { ...scenario, options: { bugs: ['new-members-not-prepared'] } };
  expect(firstViolation(runsOf(flawed, 200))).toBe('consensus/voting');
});

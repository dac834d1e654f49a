/** What the drawn worlds cover. A draw that has become narrow would pass for the wrong reason. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { faultNames } from '../../sim/faults/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import { runScenario, type RunObserver } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import { clustersOf } from './clusters.ts';
import { drawn } from './options.ts';
import { worldsOf, type DrawnWorld } from './worlds.ts';

const entryOf = (name: string) => catalogue.protocols.get(name) as ProtocolEntry;
const samples = new Map<string, DrawnWorld[]>();

function sample(name: string, numRuns: number): DrawnWorld[] {
  const key = `${name} ${numRuns}`;
  const worlds =
    samples.get(key) ?? fc.sample(worldsOf(entryOf(name)), { seed: 1, numRuns, unbiased: true });
  samples.set(key, worlds);
  return worlds;
}

/** The patterns that no drawn scenario has. */
function missing(name: string, count: number, patterns: readonly string[]): string[] {
  const texts = sample(name, count).map(({ command, text }) => `command: ${command}\n${text}`);
  return patterns.filter((pattern) => !texts.some((text) => new RegExp(pattern).test(text)));
}

slow.each([...catalogue.protocols.values()])('every option of $name is drawn (seed 1)', (entry) => {
  const clusters = fc.sample(clustersOf(entry), { seed: 1, numRuns: 60, unbiased: true });
  const stated = new Set(clusters.flatMap(({ options }) => Object.keys(options as object)));
  expect(stated).toEqual(new Set(Object.keys(entry.optionsSchema.shape)));
});

test('an option whose strings have no mark is refused, and not left out', () => {
  const schema = z.strictObject({ witness: z.string().optional() });
  const cluster = { nodes: ['n1', 'n2', 'n3'], latencyMs: 10 };
  expect(() => drawn(schema, cluster)).toThrow('witness: write its strings with nodeOption');
});

slow('the models of Raft have every kind of fault that it tolerates (seed 1)', () => {
  const ofPrograms = ['upgrade', 'dns', 'new-address', 'error-reply'];
  const others = [...ofPrograms, 'wipe', 'corrupt'];
  const models = sample('raft', 150).flatMap(
    ({ subject }) => (subject.scenario.allowed_faults ?? []) as string[],
  );
  expect(new Set(models)).toEqual(new Set(faultNames.filter((name) => !others.includes(name))));
});

slow('the worlds of Raft have every form of faults, clients and checks (seed 1)', () => {
  const patterns = [
    'command: run',
    'random_faults',
    'skip \\d',
    'after_schedule: stop',
    'change-membership',
    'message_cost_ms',
    'region_latency_ms',
    'required: false',
    'consistency_requirement: causal',
    'history/exactly-once',
    'liveness/clients-are-served',
    'pause_max: 0ms',
    'retry_on',
    'latency_ms: 1\\b',
    'latency_ms: 2000',
  ];
  expect(missing('raft', 300, patterns)).toEqual([]);
  expect(sample('raft', 150).some(({ subject }) => subject.scenario.default_clients)).toBe(true);
});

slow('in some worlds of Raft, a node stays down under steady load (seed 1)', () => {
  const fitting = sample('raft', 150).filter(({ subject: { scenario }, text }) => {
    const staysDown = scenario.faults.some((one) => one.crash && one.for === undefined);
    return staysDown && text.includes('pause_max: 0ms');
  });
  expect(fitting.length).toBeGreaterThanOrEqual(2);
});

slow('some worlds of Raft have a burst of requests between short cuts (seed 1)', () => {
  const bursting = sample('raft', 150).filter(({ subject: { scenario } }) => {
    const requests = scenario.faults.filter(({ request }) => request !== undefined);
    return requests.length >= 100 && scenario.faults.some((one) => 'one-way' in one);
  });
  expect(bursting.length).toBeGreaterThanOrEqual(2);
});

slow('ranges are split and merged, and Byzantine nodes are named (seed 1)', () => {
  const ofRanges = ['search_requests: all', 'split-range', 'merge-range'];
  expect(missing('replicated-ranges', 40, ofRanges)).toEqual([]);
  expect(missing('pbft', 40, ['byzantine: true', 'byzantine:\\s+(- |\\[ ?)n\\d'])).toEqual([]);
});

slow('in a third of the worlds, a transaction is prepared at several nodes (seed 1)', () => {
  const spanning = sample('two-phase-commit', 30).filter(({ subject }) => {
    const asked = new Map();
    const prepared = subject.prepare('1');
    const observer: RunObserver = {
      afterEvent(_world, { event: { actor, payload } }) {
        const { type, id } = Object(payload);
        if (type === 'Prepare') asked.set(id, new Set([...(asked.get(id) ?? []), actor]));
      },
    };
    const limits = { ...prepared.limits, maxEvents: 2000 };
    runScenario({ ...prepared, limits }, { observers: [observer] });
    return [...asked.values()].some(({ size }) => size > 1);
  });
  expect(spanning.length).toBeGreaterThanOrEqual(10);
});

/** What watches a run: its observers, the invariants of its replay, and the meter of leaders. */
import { expect, test } from 'vitest';
import type { Invariant, Monitor } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { joinParts, readTrace, type RunObserver, type Trace } from '../../sim/trace/index.ts';
import { Meter } from '../../sim/trace/metrics/meter.ts';
import { replayPrepared, runScenario } from '../../sim/trace/run-scenario.ts';
import { protocol as lock } from '../examples/lock.ts';
import { echoWorld, inject } from '../helpers/worlds/echo.ts';

const cluster = { protocol: './lock.ts', cluster_config: { nodes: 3 }, duration: '10ms' };
const deaf: RunObserver = { afterEvent() {} };
const listening: RunObserver = { ...deaf, onNote() {} };

test.each<[RunObserver[], boolean]>([
  [[], false],
  [[deaf, deaf], false],
  [[deaf, listening], true],
  [[listening, deaf], true],
])('nodes write notes only if an observer reads them (case %#)', (observers, isHeard) => {
  const heard = new Set<boolean>();
  const start: typeof lock.start = (durable, options, effects) => {
    heard.add(effects.note !== undefined);
    return lock.start(durable, options, effects);
  };
  const prepared = subject(cluster, { protocol: { ...lock, start } }).prepare('1');
  // Loading a protocol starts it once on trial.
  heard.clear();
  runScenario(prepared, { observers });
  expect([...heard]).toEqual([isHeard]);
});

const monitor: Monitor = { afterEvent: () => null, fork: () => monitor };

test.each<[Partial<Invariant>, boolean]>([
  [{}, false],
  [{ isEarlyWarning: true }, false],
  [{ isOnDemand: true }, true],
  [{ isEarlyWarning: true, isOnDemand: true }, false],
  [{ extendsRun: true }, false],
])('a replay takes an invariant with %j that its trace lacks: %s', (flags, isTaken) => {
  const target = subject(cluster, { protocol: lock });
  const parts: Uint8Array[] = [];
  const about = { engine: 'test', file: 'x.yaml', text: target.text, mutants: [] };
  runScenario(target.prepare('1'), { record: { about, sink: (part) => void parts.push(part) } });
  const prepared = target.prepare('1');
  const added = { id: 'test/new', title: '', source: '', create: () => monitor, ...flags };
  const world = { ...prepared.world, invariants: [...prepared.world.invariants, added] };
  const entry = { ...prepared.entry, invariants: world.invariants };
  const taken: boolean[] = [];
  replayPrepared(readTrace(joinParts(parts)).trace as Trace, { ...prepared, entry, world }, [
    { ...deaf, begin: ({ config }) => void taken.push(config.invariants.includes(added)) },
  ]);
  expect(taken).toEqual([isTaken]);
});

/** Of five nodes, n1 leads the group a and n2 the group b. `n3 stands` in a later term of a. */
test.each([
  ['crash n5', 0],
  ['crash n1', 1],
  ['crash n1, crash n2', 2],
  ['isolate n2', 1],
  ['crash n5, stands n3', 1],
  ['isolate n3, stands n3', 0],
  ['stands n3, crash n3', 0],
])('after "%s", %i groups have no leader', (steps, leaderless) => {
  const run = echoWorld({ everyMs: 0 });
  const { world } = run;
  const meter = new Meter();
  meter.begin(world);
  world.observer = meter;
  for (const [node, group] of ['a', 'b'].entries()) {
    world.log(node, { event: 'leader_elected', term: 1, context: { group } });
  }
  for (const [kind, node = ''] of steps.split(', ').map((step) => step.split(' '))) {
    if (kind === 'crash' || kind === 'isolate') inject(run, { kind, nodes: [node] });
    else {
      const stands = { event: 'election_started', term: 2, context: { group: 'a' } } as const;
      world.log(world.nodeIds.indexOf(node), stands);
    }
  }
  // The meter looks at the leaders after an event.
  inject(run, { kind: 'resume', nodes: [] });
  expect(meter.figures().leaderless).toBe(leaderless);
});

/** When the entries of a timeline happen, at the edges of their conditions and durations. */
import { expect, test } from 'vitest';
import { scheduleTimed, withTimeline, Timeline } from '../../sim/faults/index.ts';
import type { Condition, Fault, TimedFault, TimelineEntry } from '../../sim/faults/index.ts';
import { echoWorld, runUntil, type EchoRun } from '../helpers/worlds/echo.ts';

const marker: Fault = { kind: 'clock-step', nodes: [], byUs: 0 };
const at = (ms: number, fault: Fault): TimelineEntry => ({
  trigger: { type: 'at', us: 1000 * ms },
  fault,
});
const increment = (node: string): Fault => ({
  kind: 'request',
  node,
  command: { type: 'increment' },
});
const lead = (node: string, epoch: number): Fault => ({
  kind: 'request',
  node,
  command: { type: 'lead', epoch },
});

/** The milliseconds at which faults of these kinds happened. */
function timesOf({ notes }: EchoRun, kinds: RegExp): number[] {
  const faults = notes.events.filter((event) => event.includes(' fault ') && kinds.test(event));
  return faults.map((event) => Number.parseInt(event, 10) / 1000);
}

/** Faults happen at 10, 20, … ms. The wait begins at 15 ms, and its entry follows after 2 ms. */
test.each<[Condition, Fault[], number[]]>([
  [{ type: 'epoch', epoch: 3 }, [lead('n1', 1), lead('n2', 2), lead('n1', 3)], [32]],
  [{ type: 'epoch', epoch: 3 }, [lead('n2', 4)], [17]],
  [{ type: 'leader-elected' }, [lead('n1', 2), lead('n2', 2), lead('n2', 3)], [32]],
  [{ type: 'leader-elected' }, [increment('n1'), lead('n2', 0)], [22]],
  [
    { type: 'leader-elected', among: ['{followers}'] },
    [lead('n1', 1), lead('n1', 2), lead('n2', 3)],
    [32],
  ],
  [{ type: 'decided', position: 2 }, [increment('n1'), increment('n2'), increment('n2')], [32]],
  [{ type: 'decided', position: 1, among: ['n2'] }, [increment('n1'), increment('n1')], []],
  [
    { type: 'converged' },
    [increment('n1'), increment('n1'), increment('n2'), increment('n2')],
    [42],
  ],
  [{ type: 'converged' }, [], []],
  [{ type: 'converged' }, [lead('n1', 1), increment('n1'), increment('n2')], [32]],
  [{ type: 'converged' }, [increment('n2'), { kind: 'pause', nodes: ['n1'] }], [22]],
  [{ type: 'converged' }, [{ kind: 'crash', nodes: ['n1', 'n2'] }], []],
])('%j after %j gives %j', (condition, faults, times) => {
  const waiting = { trigger: { type: 'when', condition, afterUs: 2000 }, fault: marker } as const;
  const timeline = [
    ...faults.map((fault, i) => at(10 * (i + 1), fault)),
    at(15, { kind: 'resume', nodes: [] }),
    waiting,
  ];
  const run = echoWorld({ nodes: 2, everyMs: 0, timeline });
  runUntil(run.world, 100);
  expect(timesOf(run, /clock-step/)).toEqual(times);
  expect(run.world.faultsPending > 0).toBe(times.length === 0 || faults.at(-1)?.kind === 'pause');
});

const timed: readonly TimedFault[] = [
  { atUs: 7000, forUs: 5000, fault: { kind: 'crash', nodes: ['n1'] } },
  { atUs: 9000, fault: { kind: 'crash', nodes: ['n2'] } },
];

test.each<[string, () => EchoRun]>([
  ['alone', () => echoWorld({ director: withTimeline(null, timed) as Timeline })],
  [
    'beside another director',
    () => echoWorld({ director: withTimeline(new Timeline([]), timed) as Timeline }),
  ],
  [
    'added to a run in progress',
    () => {
      const run = echoWorld();
      runUntil(run.world, 3);
      for (const entry of timed) scheduleTimed(run.world, entry);
      return run;
    },
  ],
])('timed faults %s count from the start of the run, and only a duration ends them', (_, begin) => {
  const run = begin();
  runUntil(run.world, 40);
  expect([timesOf(run, /crash/), timesOf(run, /restart/)]).toEqual([[7, 9], [12]]);
});

test.each([
  [3000, 13],
  [9000, 15],
])(
  'a paused node that is stopped for 5 ms with a grace of %i µs is killed at %i ms',
  (graceUs, ms) => {
    const stop = { ...at(10, { kind: 'stop', nodes: ['n1'], graceUs }), forUs: 5000 };
    const run = echoWorld({ timeline: [at(1, { kind: 'pause', nodes: ['n1'] }), stop] });
    runUntil(run.world, 40);
    expect([timesOf(run, /kill/), timesOf(run, /restart/)]).toEqual([[ms], [15]]);
    expect(run.world.nodes[0]?.status).toBe('up');
  },
);

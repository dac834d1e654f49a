/** Faults of nodes, clocks and disks at any time in clusters of any size, against plain records. */
import { expect } from 'vitest';
import type { World } from '../../sim/engine/index.ts';
import { excuseIn } from '../../sim/faults/index.ts';
import { echoWorld, inject, runUntil, stateOf } from '../helpers/worlds/echo.ts';
import { property, type Trial } from './property.ts';

const someOf = (trial: Trial, { nodeIds }: World): string[] => nodeIds.filter(() => trial.oneIn(2));

interface Machine {
  readonly id: string;
  status: 'up' | 'paused' | 'down';
  /** The increments on its disk. */
  count: number;
  isDestroyed: boolean;
}

type Verb = 'crash' | 'kill' | 'stop' | 'wipe' | 'destroy' | 'pause' | 'resume' | 'restart';

const verbs: readonly Verb[] = [
  'crash',
  'kill',
  'stop',
  'wipe',
  'destroy',
  'pause',
  'resume',
  'restart',
];

/** Applies a fault to one machine. Returns whether that was hit. */
function hit(machine: Machine, verb: Verb, mayStopAnother: boolean): boolean {
  const { status, isDestroyed } = machine;
  if (verb === 'resume' || verb === 'restart') {
    if (status !== (verb === 'resume' ? 'paused' : 'down') || isDestroyed) return false;
    machine.status = 'up';
    return true;
  }
  if (status === 'up' && !mayStopAnother) return false;
  if (verb === 'pause' && status !== 'up') return false;
  const losesDisk = verb === 'wipe' || verb === 'destroy';
  if ((status === 'down' && !losesDisk) || (isDestroyed && verb === 'destroy')) return false;
  if (losesDisk) machine.count = 0;
  machine.isDestroyed ||= verb === 'destroy';
  machine.status = verb === 'pause' ? 'paused' : 'down';
  return true;
}

const ofNodes = { runs: 150, steps: 14, reaches: ['a limit spares a node', 'half are stopped'] };

property('nodes stop, return and keep their disks as each fault says', ofNodes, (trial) => {
  const run = echoWorld({ nodes: trial.between(1, 6), everyMs: 0 });
  const { world, notes } = run;
  const machines = world.nodeIds.map((id): Machine => ({
    id,
    status: 'up',
    count: 0,
    isDestroyed: false,
  }));
  const stopped = () => machines.filter(({ status }) => status !== 'up').length;
  for (let step = 1; step <= trial.steps; step++) {
    const writer = trial.pick(machines);
    if (writer.status === 'up') {
      inject(run, { kind: 'request', node: writer.id, command: { type: 'increment' } });
      writer.count++;
    }
    runUntil(world, 10 * step);

    if (trial.oneIn(8)) {
      inject(run, { kind: 'heal', what: trial.pick(['all', 'nodes']) });
      for (const machine of machines) Object.assign(machine, { status: 'up', isDestroyed: false });
    } else {
      const kind = trial.pick(verbs);
      const nodes = someOf(trial, world);
      const limit = kind !== 'destroy' && trial.oneIn(2) ? trial.below(4) : undefined;
      const named = machines.filter(({ id }) => nodes.includes(id));
      const victims = named.filter((one) => hit(one, kind, stopped() < (limit ?? Infinity)));
      inject(run, { kind, nodes, graceUs: 1000, ...(limit !== undefined && { limit }) });
      expect(notes.faults.at(-1)?.['nodes']).toEqual(victims.map(({ id }) => id));
      trial.reach(
        'a limit spares a node',
        kind === 'crash' && named.some(({ status }) => status === 'up'),
      );
    }
    runUntil(world, 10 * step + 5);

    expect(world.nodes.map(({ status }) => status)).toEqual(machines.map(({ status }) => status));
    const running = machines.filter(({ status }) => status !== 'down');
    expect(running.map(({ id }) => stateOf(world, id).count)).toEqual(
      running.map(({ count }) => count),
    );
    expect(excuseIn(world) !== null).toBe(2 * stopped() >= machines.length);
    trial.reach('half are stopped', 2 * stopped() === machines.length);
  }
});

property('a clock shows true time plus its jumps and drift', { runs: 100, steps: 10 }, (trial) => {
  const run = echoWorld({ nodes: trial.between(1, 4), everyMs: 0 });
  const { world, notes } = run;
  const clocks = world.nodeIds.map((id) => ({ id, aheadUs: 0, ppm: 0, hasJumped: false }));
  let nowMs = 0;
  for (let step = 0; step < trial.steps; step++) {
    const nodes = someOf(trial, world);
    const named = clocks.filter(({ id }) => nodes.includes(id));
    const waitMs = trial.between(1, 50);
    const ends = trial.oneIn(3);
    const duration = ends ? { forUs: 1000 * waitMs } : {};
    const kind = trial.pick(['clock-step', 'clock-step', 'clock-drift', 'clock-drift', 'heal']);
    const ppmBefore = named.map(({ ppm }) => ppm);
    const byUs = trial.between(-5000, 5000);
    if (kind === 'clock-step') {
      inject(run, { kind, nodes, byUs, ...duration });
      for (const clock of named) clock.aheadUs += byUs;
      for (const clock of named) clock.hasJumped ||= !ends;
    } else if (kind === 'clock-drift') {
      const ppm = 1000 * trial.between(-500, 500);
      inject(run, { kind, nodes, ppm, ...duration });
      for (const clock of named) clock.ppm = ppm;
    } else {
      const wrong = clocks
        .filter(({ aheadUs, ppm }) => aheadUs !== 0 || ppm !== 0)
        .map(({ id }) => id);
      inject(run, { kind, what: 'clocks' });
      expect(notes.faults.at(-1)?.['healed']).toEqual(wrong.length > 0 ? { clocks: wrong } : {});
      for (const clock of clocks) Object.assign(clock, { aheadUs: 0, ppm: 0, hasJumped: false });
    }

    nowMs += waitMs;
    runUntil(world, nowMs);
    for (const clock of clocks) clock.aheadUs += (waitMs * clock.ppm) / 1000;
    for (const [i, clock] of (ends ? named : []).entries()) {
      const hasOtherFault = clock.hasJumped || clock.ppm !== 0;
      if (kind === 'clock-step') clock.aheadUs = hasOtherFault ? clock.aheadUs - byUs : 0;
      if (kind === 'clock-drift') clock.ppm = ppmBefore[i] as number;
    }
    const readings = world.nodes.map(({ clock }) => clock.read(world.now));
    expect(readings).toEqual(clocks.map(({ aheadUs }) => 1000 * nowMs + aheadUs));
    expect(excuseIn(world) !== null).toBe(clocks.some(({ ppm }) => ppm !== 0));
  }
});

/** Each lasting problem of a disk, with the field that shows it. */
const problems = [
  ['lying-fsync', 'lyingFsync'],
  ['torn-write', 'tornWrite'],
  ['corrupt-entry', 'corruptEntry'],
  ['slow', 'slowUs'],
  ['full', 'full'],
  ['failing', 'failing'],
] as const;

property(
  'the end of a disk problem leaves other problems and disks',
  { runs: 100, steps: 10 },
  (trial) => {
    const run = echoWorld({ nodes: trial.between(1, 3), everyMs: 0 });
    const { world, notes } = run;
    const active = new Set<string>();
    for (let step = 0; step < trial.steps; step++) {
      const [problem] = trial.pick(problems);
      const nodes = someOf(trial, world);
      const fault = { kind: 'disk', nodes, problem, byUs: 700 } as const;
      if (trial.oneIn(5)) {
        const faulty = world.nodeIds.filter((id) =>
          problems.some(([one]) => active.has(`${id} ${one}`)),
        );
        inject(run, { kind: 'heal', what: 'disks' });
        expect(notes.faults.at(-1)?.['healed']).toEqual(faulty.length > 0 ? { disks: faulty } : {});
        active.clear();
      } else if (trial.oneIn(2)) {
        inject(run, { kind: 'end', what: 'disk', fault });
        for (const id of nodes) active.delete(`${id} ${problem}`);
      } else {
        inject(run, fault);
        for (const id of nodes) active.add(`${id} ${problem}`);
      }

      const found = world.nodes.flatMap(({ id, disk }) =>
        problems.filter(([, field]) => disk.faults[field]).map(([one]) => `${id} ${one}`),
      );
      expect(new Set(found)).toEqual(active);
      expect(excuseIn(world) !== null).toBe(found.some((one) => /slow|full|failing/.test(one)));
    }
  },
);

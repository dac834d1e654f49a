/** Partitions in clusters of any size, begun and ended at any time, against a list of cut links. */
import { expect } from 'vitest';
import { excuseIn, type Fault } from '../../sim/faults/index.ts';
import { echoWorld, inject, openLinks, runUntil } from '../helpers/worlds/echo.ts';
import { property, range, type Trial } from './property.ts';

type Cuts = (from: string, to: string) => boolean;

interface Partition {
  readonly fault: Fault;
  readonly cuts: Cuts;
  /** Whether it drops messages this long after its start. Absent if it always does. */
  readonly isDownAfter?: (ms: number) => boolean;
}

interface Active extends Partition {
  readonly sinceMs: number;
  readonly untilMs: number;
}

function across(sides: readonly (readonly string[])[]): Cuts {
  const sideOf = (node: string) => sides.findIndex((side) => side.includes(node));
  return (from, to) => sideOf(from) >= 0 && sideOf(to) >= 0 && sideOf(from) !== sideOf(to);
}

/** Null if the draw has left too few sides. */
function drawPartition(trial: Trial, names: readonly string[]): Partition | null {
  const places = names.map(() => trial.pick([0, 0, 1, 1, 2, 3]));
  const at = (place: number) => names.filter((_, i) => places[i] === place);
  const sides = [at(0), at(1), at(2)].filter((side) => side.length > 0);
  const [first, second] = sides;
  if (first === undefined || second === undefined) return null;
  switch (trial.pick(['partition', 'flapping', 'isolate', 'one-way', 'bridge'])) {
    case 'partition':
      return { fault: { kind: 'partition', sides }, cuts: across(sides) };
    case 'flapping': {
      const downMs = trial.between(1, 9);
      const upMs = trial.between(1, 9);
      return {
        fault: { kind: 'flapping', sides, downUs: 1000 * downMs, upUs: 1000 * upMs },
        cuts: across(sides),
        isDownAfter: (ms) => ms % (downMs + upMs) < downMs,
      };
    }
    case 'isolate':
      return {
        fault: { kind: 'isolate', nodes: second },
        cuts: (from, to) => second.includes(from) || second.includes(to),
      };
    case 'one-way':
      return {
        fault: { kind: 'one-way', from: first, to: second },
        cuts: (from, to) => first.includes(from) && second.includes(to),
      };
    case 'bridge': {
      // A member of the bridge may be named on a side too.
      const bridge = at(3);
      const named = [[...first, ...bridge], second];
      return { fault: { kind: 'bridge', sides: named, bridge }, cuts: across([first, second]) };
    }
  }
}

/** A majority whose own links never fail, and whose other links are always cut both ways. */
function hasUndisturbedMajority(names: readonly string[], active: readonly Active[]): boolean {
  const mayFail: Cuts = (from, to) => active.some(({ cuts }) => cuts(from, to));
  const isShut: Cuts = (from, to) =>
    active.some(({ cuts, isDownAfter }) => isDownAfter === undefined && cuts(from, to));
  return range(1, (1 << names.length) - 1).some((mask) => {
    const group = names.filter((_, i) => (mask >> i) & 1);
    const isUndisturbed: Cuts = (own, other) =>
      group.includes(other)
        ? own === other || !mayFail(own, other)
        : isShut(own, other) && isShut(other, own);
    return (
      2 * group.length > names.length &&
      group.every((own) => names.every((other) => isUndisturbed(own, other)))
    );
  });
}

const reaches = ['a repeated partition', 'a late flap is up', 'a majority beside a cut', 'blocked'];

property(
  'exactly the links of the active partitions are cut',
  { runs: 150, steps: 12, reaches },
  (trial) => {
    const run = echoWorld({ nodes: trial.between(2, 6), everyMs: 0 });
    const names = run.world.nodeIds;
    let active: Active[] = [];
    let nowMs = 0;
    for (let step = 0; step < trial.steps; step++) {
      nowMs += trial.below(12);
      runUntil(run.world, nowMs);
      active = active.filter(({ untilMs }) => untilMs > nowMs);
      const drawn = trial.oneIn(6) ? active[0] : drawPartition(trial, names);
      if (trial.oneIn(8)) {
        inject(run, { kind: 'heal', what: trial.pick(['all', 'partitions']) });
        active = [];
      } else if (drawn && trial.oneIn(2)) {
        const forMs = trial.oneIn(4) ? Infinity : trial.between(1, 30);
        inject(run, { ...drawn.fault, ...(forMs < Infinity && { forUs: 1000 * forMs }) });
        const equal = active.find(
          ({ fault }) => JSON.stringify(fault) === JSON.stringify(drawn.fault),
        );
        trial.reach('a repeated partition', equal !== undefined);
        const untilMs = Math.max(equal?.untilMs ?? 0, nowMs + forMs);
        const prolonged = { ...drawn, sinceMs: equal?.sinceMs ?? nowMs, untilMs };
        active = [...active.filter((one) => one !== equal), prolonged];
      }

      const down = active.filter(
        ({ isDownAfter, sinceMs }) => isDownAfter?.(nowMs - sinceMs) ?? true,
      );
      const open = names.flatMap((from) =>
        names
          .filter((to) => from !== to && !down.some(({ cuts }) => cuts(from, to)))
          .map((to) => `${from}>${to}`),
      );
      expect(openLinks(run)).toEqual(open);
      const mayProgress = hasUndisturbedMajority(names, active);
      expect(excuseIn(run.world) !== null).toBe(!mayProgress);
      trial.reach(
        'a late flap is up',
        active.some((one) => one.sinceMs > 0 && !down.includes(one)),
      );
      trial.reach('a majority beside a cut', mayProgress && active.length > 0);
      trial.reach('blocked', !mayProgress);
    }
  },
);

/** The faults under which all of Raft's guarantees must hold. */
import type { Fault } from '../../sim/faults/index.ts';

const anyNode = ['{any}'];

/** The faults that Raft tolerates. It assumes a reliable disk and no Byzantine nodes. */
export const survivable: readonly Fault[] = [
  { kind: 'random-partition' },
  { kind: 'isolate', nodes: ['{leader}'] },
  { kind: 'one-way', from: ['{leader}'], to: ['{followers}'] },
  { kind: 'majorities-ring' },
  { kind: 'crash', nodes: anyNode },
  { kind: 'crash', nodes: ['{leader}'] },
  { kind: 'pause', nodes: anyNode },
  { kind: 'loss', ppm: 200_000 },
  { kind: 'duplicate', ppm: 200_000 },
  { kind: 'delay', medianUs: 60_000, shape: 'heavy-tail' },
  { kind: 'reorder', ppm: 300_000, byUs: 400_000 },
  { kind: 'replay-old', ppm: 50_000 },
  { kind: 'clock-step', nodes: anyNode, byUs: 500_000 },
  { kind: 'clock-drift', nodes: anyNode, ppm: 200_000 },
  { kind: 'disk', nodes: anyNode, problem: 'slow', byUs: 80_000 },
  { kind: 'disk', nodes: anyNode, problem: 'full' },
  { kind: 'disk', nodes: anyNode, problem: 'lose-unsynced' },
];

/**
 * The clock faults that leases tolerate with this `clockBoundMs` and the usual minimum election
 * timeout of 150 ms. A 90 ms lease on a clock at 80 % lasts 112.5 ms, and a 150 ms timeout on a
 * clock at 120 % takes 125 ms.
 */
export const withinClockBound = {
  clockBoundMs: 60,
  faults: [
    ...survivable.filter(({ kind }) => kind !== 'clock-step' && kind !== 'clock-drift'),
    { kind: 'clock-drift', nodes: anyNode, ppm: 200_000 },
    { kind: 'clock-drift', nodes: anyNode, ppm: -200_000 },
    { kind: 'clock-drift', nodes: ['{leader}'], ppm: -200_000 },
  ] satisfies readonly Fault[] as readonly Fault[],
};

/** The rows for fault models. Each is aimed at n2. A name without its row does not compile. */
import type { FaultAction } from '../../../sim/engine/index.ts';
import type { FaultName } from '../../../sim/faults/index.ts';
import * as cell from './cell.ts';
import { byGroup, byTransport, CUT, DOWN, DOWN_ON_TCP, gap, goesDown, shows } from './cell.ts';
import type { Cells } from './cell.ts';
import type { Noticed } from './symptoms.ts';

export interface ModelRow {
  readonly cells: Cells;
  /** The kinds under which the summary lists it. Default: its name. */
  readonly countedAs?: readonly FaultAction['kind'][];
  /** The length of a run, if its effects need more time than usual. */
  readonly runMs?: number;
  /** It lets a search reorder events freely, and such a run has no true time to compare with. */
  readonly needsTimedRuns?: true;
  /** It needs this many times the usual runs, because few of them hit. */
  readonly moreRuns?: number;
  /** A run that ends this soon after its last fault may end before that shows. */
  readonly underWayMs?: number;
  /** What the manual promises of each symptom. */
  readonly keepsBounds?: (noticed: Noticed) => boolean;
}

const offByAtMost =
  (limit: number) =>
  ({ symptom, size = 0 }: Noticed): boolean =>
    symptom !== 'wrong-time' || Math.abs(size) <= limit + 1;

const ofPrograms = (udp: cell.Cell, tcp: cell.Cell): Cells =>
  byGroup({ nodes: 'refused', maelstrom: gap(DOWN), udp, tcp });

const PARTITIONS = ['partition', 'bridge', 'isolate', 'one-way', 'majorities-ring', 'flapping'];

export const modelRows: Readonly<Record<FaultName, ModelRow>> = {
  partition: { cells: CUT, countedAs: PARTITIONS },
  'one-way': { cells: CUT },
  loss: { cells: CUT },
  duplicate: { cells: cell.DUPLICATED },
  delay: { cells: cell.DELAYED, countedAs: ['delay', 'stall'] },
  reorder: { cells: cell.DELAYED },
  'replay-old': { cells: cell.REPLAYED, runMs: 5500, underWayMs: 2000 },
  stall: { cells: cell.DELAYED },

  crash: { cells: goesDown(['restart']) },
  kill: { cells: goesDown(['restart']) },
  stop: { cells: cell.STOPPED },
  upgrade: { cells: cell.UPGRADED },
  wipe: { cells: goesDown(['restart', 'emptied']) },
  destroy: { cells: goesDown(['silent'], ['emptied']), countedAs: ['destroy', 'wipe'] },
  pause: { cells: cell.PAUSED, needsTimedRuns: true },

  break: { cells: cell.BROKEN },
  blackhole: { cells: cell.BLACKHOLED },
  'one-sided-break': { cells: cell.BROKEN_ON_ONE_SIDE },
  dns: {
    cells: ofPrograms(shows(['no-address'], ['lost']), shows(['no-address'], ['lost'])),
  },
  'new-address': {
    cells: ofPrograms(
      shows(['restart', 'other-address'], DOWN),
      shows(['restart', 'other-address'], DOWN_ON_TCP),
    ),
  },
  'error-reply': {
    cells: {
      ...ofPrograms(gap(), gap()),
      http: shows(['error-status'], ['lost', 'broken']),
    },
  },

  clock: { cells: cell.WRONG_TIME, countedAs: ['clock-step'], keepsBounds: offByAtMost(5000) },
  'clock-bump': { cells: cell.WRONG_TIME, countedAs: ['clock-step'] },
  'clock-strobe': { cells: cell.WRONG_TIME, countedAs: ['clock-step'] },
  'clock-drift': {
    cells: cell.WRONG_RATE,
    keepsBounds: (one) => offByAtMost(one.atMs / 10)(one),
  },

  disk: {
    cells: {
      ...byTransport(shows([], ['ENOSPC', 'EIO', 'slow-sync'])),
      protocol: shows(['slow-sync']),
      wasm: shows(['slow-sync']),
      class: shows(['slow-sync', 'EIO']),
      fifo: shows(['slow-sync', 'EIO']),
    },
    countedAs: ['disk', 'failpoint'],
  },
  'torn-write': { cells: cell.TORN, moreRuns: 3 },
  corrupt: { cells: cell.DAMAGED },
};

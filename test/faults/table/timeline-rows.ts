/** The rows for timelines. Each fault is aimed at n2. A kind without rows does not compile. */
import type { FaultAction } from '../../../sim/engine/index.ts';
import type { FaultKind } from '../../../sim/faults/index.ts';
import * as cell from './cell.ts';
import { byGroup, byTransport, CUT, DOWN, DOWN_ON_TCP, gap, goesDown, shows } from './cell.ts';
import type { Cells } from './cell.ts';

export interface TimelineRow {
  /** The value of its key in an entry. */
  readonly value: unknown;
  readonly cells: Cells;
  /** Tells it from the other rows of its kind. */
  readonly variant?: string;
  /** Further keys of its entry, and of the scenario. */
  readonly beside?: object;
  readonly keys?: (nodes: number) => object;
  /** It hits other links than those of n2 too. */
  readonly isAnywhere?: true;
  /** It hits only the messages from n2 to n1. */
  readonly isOnOneLink?: true;
  /** It has nothing to end, although other faults of its kind have. */
  readonly isInstant?: true;
  /** It shows only in a crash, so one follows while a write is in flight. */
  readonly needsCrash?: true;
  /** It may leave no trace, so it gets several seeds. */
  readonly isByChance?: true;
  /** The first one only makes a copy of the node, which goes on as the node would. */
  readonly showsFromSecond?: true;
  /** The summary counts each call that it hits, under this kind. */
  readonly countsCallsAs?: FaultKind;
  /** How long after its end a message that it has hit may arrive. */
  readonly delaysByMs?: number;
  /** Another size of the same fault, for an overlap. */
  readonly otherValue?: unknown;
}

/** A step of a schedule or a search, which is made from a message in flight from n2. */
export interface StepRow {
  readonly step: (message: string, timer: string) => FaultAction;
  readonly cells: Cells;
  /** Its node stays down, so only the symptoms of the beats in flight are counted. */
  readonly staysDown?: true;
}

/** `endings`: the rows of other kinds test it, as one of the ways in which they end. */
type Rows = readonly TimelineRow[] | StepRow | 'endings' | 'no fault';

const N2 = { between: ['n2'] };
const ONE_LINK = { from: 'n2', to: 'n1' };
const SIDES = [['n2'], ['n1']];
const LYING = () => ({ network_assumptions: { byzantine: ['n2'] }, beyond_tolerance: true });

const withLies = (cells: Cells): Cells => ({ ...cells, maelstrom: 'refused' });

function row(value: unknown, cells: Cells, more: Partial<TimelineRow> = {}): TimelineRow[] {
  return [{ value, cells, ...more }];
}

function disk(problem: string, cells: Cells, more: Partial<TimelineRow> = {}): TimelineRow {
  return { variant: problem, value: { nodes: 'n2', problem }, cells, ...more };
}

function failpoint(before: string, effect: string, cells: Cells, as: FaultKind): TimelineRow {
  const { maelstrom, udp, tcp } = cells;
  return {
    variant: effect,
    value: { nodes: 'n2', before, effect },
    cells: byGroup({ nodes: gap(), maelstrom, udp, tcp }),
    countsCallsAs: as,
    isInstant: true,
    ...(effect !== 'fail' && { beside: { for: '300ms' } }),
  };
}

const slowDisk = (by: string) => ({ nodes: 'n2', problem: 'slow', by });
const ofPrograms = (udp: cell.Cell, tcp: cell.Cell, others: cell.Cell = gap()): Cells =>
  byGroup({ nodes: others, maelstrom: others, udp, tcp });

export const timelineRows: Readonly<Record<FaultKind, Rows>> = {
  partition: row(SIDES, CUT, { otherValue: [['n2'], ['n3']] }),
  isolate: row('n2', CUT),
  'one-way': row(ONE_LINK, CUT, { isOnOneLink: true }),
  'lasting-cut': row(ONE_LINK, CUT, { isOnOneLink: true }),
  bridge: row({ sides: SIDES, bridge: 'n3' }, CUT),
  // Maelstrom's services are in the ring too, so it is wide enough for all witnesses.
  'majorities-ring': row(true, { ...CUT, maelstrom: gap() }, { isAnywhere: true }),
  'random-halves': row(true, CUT, { isAnywhere: true }),
  'random-partition': row(true, CUT, { isAnywhere: true }),
  'region-partition': row('far', CUT, {
    keys: (nodes) => ({
      cluster_config: {
        regions: Array.from({ length: nodes }, (_, i) => (i % 2 === 1 ? 'far' : 'near')),
      },
    }),
    isAnywhere: true,
  }),
  flapping: row({ sides: SIDES, down: '200ms', up: '100ms' }, CUT),

  loss: [
    { value: { probability: 0.9, ...N2 }, otherValue: { probability: 0.1, ...N2 }, cells: CUT },
    { variant: 'total', value: { probability: 1, ...N2 }, cells: CUT },
    {
      variant: 'of one link',
      value: { probability: 0.9, ...ONE_LINK },
      cells: CUT,
      isOnOneLink: true,
    },
  ],
  duplicate: row({ probability: 1, ...N2 }, cell.DUPLICATED),
  delay: row({ median: '150ms', ...N2 }, cell.DELAYED, {
    otherValue: { median: '1ms', ...N2 },
    delaysByMs: 450,
  }),
  reorder: row({ probability: 0.7, by: '400ms', ...N2 }, cell.REORDERED, { delaysByMs: 400 }),
  'replay-old': row({ probability: 1, ...N2 }, cell.REPLAYED, { delaysByMs: 2000 }),
  stall: row('n2', cell.DELAYED),

  crash: row('n2', goesDown(['restart', 'silent'])),
  kill: row('n2', goesDown(['restart', 'silent'])),
  stop: row('n2', cell.STOPPED),
  upgrade: row('n2', cell.UPGRADED),
  wipe: row('n2', goesDown(['emptied', 'silent'])),
  destroy: row('n2', goesDown(['emptied', 'silent'])),
  pause: row('n2', cell.PAUSED),

  break: row('n2', cell.BROKEN),
  blackhole: row('n2', cell.BLACKHOLED),
  'one-sided-break': row('n2', cell.BROKEN_ON_ONE_SIDE),
  dns: [
    { value: 'n2', cells: ofPrograms(shows(['no-address']), shows(['no-address'])) },
    {
      variant: 'to',
      value: { nodes: 'n2', to: 'n3' },
      cells: ofPrograms(shows(['lost', 'other-address']), shows(['lost', 'other-address'])),
    },
  ],
  'new-address': row(
    'n2',
    ofPrograms(shows(['other-address'], DOWN), shows(['other-address'], DOWN_ON_TCP), gap(DOWN)),
  ),
  'error-reply': row(
    'n2',
    { ...byTransport(gap()), http: shows(['error-status', 'lost']) },
    { countsCallsAs: 'error-reply' },
  ),

  'clock-step': row({ nodes: 'n2', by: '500ms' }, cell.WRONG_TIME, {
    otherValue: { nodes: 'n2', by: '-10ms' },
  }),
  'clock-drift': row({ nodes: 'n2', ppm: 100_000 }, cell.WRONG_RATE, {
    otherValue: { nodes: 'n2', ppm: 50_000 },
  }),

  disk: [
    disk('slow', byTransport(shows(['slow-sync'])), {
      value: slowDisk('150ms'),
      otherValue: slowDisk('1ms'),
    }),
    disk(
      'full',
      byGroup({
        nodes: shows(['slow-sync']),
        maelstrom: shows(['ENOSPC']),
        udp: shows(['ENOSPC']),
        tcp: shows(['ENOSPC']),
      }),
    ),
    disk('failing', {
      ...byTransport(shows(['EIO'], ['slow-sync'])),
      protocol: shows(['slow-sync']),
      wasm: shows(['slow-sync']),
    }),
    disk('lose-unsynced', goesDown(['restart', 'silent']), {
      beside: { for: '300ms' },
      isInstant: true,
    }),
    disk('lying-fsync', goesDown(['forgot']), { needsCrash: true }),
    disk('torn-write', cell.TORN, { needsCrash: true, isByChance: true }),
    disk('corrupt-entry', cell.DAMAGED, { needsCrash: true }),
  ],
  corrupt: row('n2', cell.DAMAGED),
  failpoint: [
    failpoint('write', 'kill', goesDown(['restart']), 'kill'),
    failpoint('write', 'crash', goesDown(['restart']), 'crash'),
    failpoint('sync', 'stall', byTransport(shows(['slow-sync'])), 'failpoint'),
    failpoint('sync', 'fail', byTransport(shows(['EIO'])), 'failpoint'),
  ],

  byzantine: row('n2', withLies(byTransport(shows(['lost']), gap())), {
    beside: { behaviours: ['silent'] },
    keys: LYING,
  }),
  amnesia: row('n2', withLies(goesDown(['emptied'])), { keys: LYING }),
  twin: row('n2', withLies(byTransport(shows(['twice']))), { keys: LYING, showsFromSecond: true }),

  lose: { step: (message) => ({ kind: 'lose', message }), cells: byTransport(shows(['lost'])) },
  repeat: {
    step: (message) => ({ kind: 'repeat', message }),
    cells: { ...byTransport(shows(['twice'])), fifo: gap() },
  },
  'cut-broadcast': {
    step: () => ({ kind: 'cut-broadcast', node: 'n2', sent: 1 }),
    cells: byTransport(shows(['lost', 'silent']), gap()),
    staysDown: true,
  },
  lie: {
    step: (message) => ({ kind: 'lie', how: 'delay', message, byUs: 50_000 }),
    cells: byTransport(shows(['late'])),
  },
  expire: {
    step: (_, timer) => ({ kind: 'expire', node: 'n2', timer }),
    // A node's clock never shows less than the time of the timer that has fired.
    cells: byGroup({
      nodes: shows(['early-tick'], ['wrong-rate', 'wrong-time', 'silent']),
      maelstrom: gap(),
      udp: gap(),
      tcp: gap(),
    }),
  },

  restart: 'endings',
  resume: 'endings',
  heal: 'endings',
  end: 'endings',
  request: 'no fault',
};

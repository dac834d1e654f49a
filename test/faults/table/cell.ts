/** A cell says what one fault does to one column. There is none for a count without an effect. */
import type { ColumnName } from './columns.ts';
import type { Symptom } from './symptoms.ts';

export interface Effect {
  /** All of these appear. The first shows that one fault has hit, so it is what is counted. */
  readonly shows: readonly Symptom[];
  /** These may appear too, and no others. */
  readonly may: readonly Symptom[];
  /** Those of them that the end of the fault does not undo. */
  readonly stays?: readonly Symptom[];
}

/** With `gap`, the verdict has a gap, the summary lacks the fault, and only `may` appears. */
export interface Gap {
  readonly isGap: true;
  readonly may: readonly Symptom[];
}

export type Cell = Effect | Gap | 'refused';
export type Cells = Readonly<Record<ColumnName, Cell>>;

export function shows(symptoms: readonly Symptom[], may: readonly Symptom[] = []): Effect {
  return { shows: symptoms, may };
}

export function gap(may: readonly Symptom[] = []): Gap {
  return { isGap: true, may };
}

export const isEffect = (cell: Cell): cell is Effect => typeof cell === 'object' && 'shows' in cell;

interface Groups {
  /** Protocols, classes and WebAssembly. */
  readonly nodes: Cell;
  readonly maelstrom: Cell;
  readonly udp: Cell;
  /** Also HTTP. */
  readonly tcp: Cell;
}

export function byGroup({ nodes, maelstrom, udp, tcp }: Groups): Cells {
  const ofNodes = { protocol: nodes, class: nodes, fifo: nodes, wasm: nodes };
  return { ...ofNodes, maelstrom, udp, tcp, http: tcp, 'linux-udp': udp, 'linux-tcp': tcp };
}

export function byTransport(datagrams: Cell, tcp: Cell = datagrams): Cells {
  return byGroup({ nodes: datagrams, maelstrom: datagrams, udp: datagrams, tcp });
}

/** What a node and its peers notice while its process is down, and when it returns. */
export const DOWN: readonly Symptom[] = ['restart', 'silent', 'lost'];
/** Its connections end too. */
export const DOWN_ON_TCP: readonly Symptom[] = [...DOWN, 'broken', 'late', 'overtaken'];

/** A fault that ends a process, and also shows these symptoms. */
export function goesDown(symptoms: readonly Symptom[], may: readonly Symptom[] = []): Cells {
  return byTransport(shows(symptoms, [...DOWN, ...may]), shows(symptoms, [...DOWN_ON_TCP, ...may]));
}

/** The cells that timelines and models share. */
export const CUT: Cells = {
  ...byTransport(shows(['lost']), shows(['late'])),
  // An agent opens another connection for a request that would have to wait.
  http: shows(['late'], ['overtaken']),
};

export const DELAYED: Cells = {
  ...byTransport(shows(['late'], ['overtaken']), shows(['late'])),
  fifo: shows(['late']),
  http: shows(['late'], ['overtaken']),
};

export const REORDERED: Cells = {
  ...DELAYED,
  ...Object.fromEntries(
    ['protocol', 'class', 'wasm', 'maelstrom', 'udp', 'linux-udp'].map((column) => [
      column,
      shows(['late', 'overtaken']),
    ]),
  ),
};

export const DUPLICATED: Cells = byTransport(shows(['twice']), gap());
export const REPLAYED: Cells = { ...byTransport(shows(['old'], ['twice']), gap()), fifo: gap() };

export const PAUSED: Cells = {
  ...byTransport(shows(['silent', 'late'], ['slow-sync'])),
  http: shows(['silent', 'late'], ['slow-sync', 'overtaken']),
};

/** Only a protocol and a process have a handler for the signal. */
export const STOPPED: Cells = {
  ...goesDown(['sigterm', 'restart']),
  class: shows(['restart'], DOWN),
  fifo: shows(['restart'], DOWN),
  wasm: shows(['restart'], DOWN),
};

export const UPGRADED: Cells = {
  ...goesDown(['upgraded']),
  class: 'refused',
  fifo: 'refused',
  wasm: 'refused',
  maelstrom: 'refused',
};

export const BROKEN: Cells = byTransport(gap(), shows(['broken'], ['lost', 'late']));

/** The witness has no timeout, so it never gives such a connection up. */
export const BLACKHOLED: Cells = byTransport(gap(), {
  ...shows(['lost'], ['late']),
  stays: ['lost'],
});

export const BROKEN_ON_ONE_SIDE: Cells = byTransport(gap(), {
  ...shows(['lost'], ['broken', 'late']),
  stays: ['lost'],
});

export const WRONG_TIME: Cells = byTransport(shows(['wrong-time']));

const DRIFT: Effect = { ...shows(['wrong-rate', 'wrong-time']), stays: ['wrong-time'] };
/** An interval of a class keeps its phase, so one period makes up for the previous one. */
const DRIFT_OF_CLASS: Effect = { ...DRIFT, may: ['silent'] };

export const WRONG_RATE: Cells = {
  ...byTransport(DRIFT),
  class: DRIFT_OF_CLASS,
  fifo: DRIFT_OF_CLASS,
};

/** A class stores one value, which a crash keeps or loses as a whole. */
export const TORN: Cells = {
  ...goesDown(['torn'], ['slow-sync']),
  class: gap([...DOWN, 'slow-sync']),
  fifo: gap([...DOWN, 'slow-sync']),
};

/** A file that is cut short within an unsynced record looks torn. */
export const DAMAGED: Cells = {
  ...goesDown(['damaged'], ['torn']),
  class: gap(DOWN),
  fifo: gap(DOWN),
};

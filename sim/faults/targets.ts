/** What a fault can act on, and which nodes have that. Each row names one in its `appliesTo`. */

/** `protocol` is a built-in one or a module, and `compiled` a WebAssembly module. */
const nodeTypes = ['protocol', 'class', 'compiled', 'programs', 'maelstrom'] as const;
type NodeType = (typeof nodeTypes)[number];

/** The nodes of a test. */
export interface FaultedNodes {
  readonly type: NodeType;
  /** Its links deliver in the order of sending. */
  readonly isFifo: boolean;
}

export interface Target {
  /** Completes "it needs …". */
  readonly needs: string;
  /** The nodes that can have it. Default: all. */
  readonly of?: readonly NodeType[];
  /** Those of them that lack it on `fifo` links. */
  readonly notOnFifo?: readonly NodeType[];
  /** A fault model leaves the kind out unless the test has programs. */
  readonly isOnlyForPrograms?: true;
  /** A hit belongs to the latest such fault alone, because each acts only once. */
  readonly isHitOnce?: true;
  /** The fault is performed on other nodes too, where it lacks its own effect. */
  readonly isIdleElsewhere?: true;
  /** The effect stays after the fault's end, until a `heal`. */
  readonly outlastsFault?: true;
  /** What serves in its place. The default of `ofPrograms` is `instead`. */
  readonly instead?: Substitute;
  readonly ofPrograms?: Substitute;
}

export interface Substitute {
  /** Names in a fault model. */
  readonly kinds: readonly string[];
  /** Completes "use these kinds …". */
  readonly purpose: string;
}

const use = (kind: string, purpose: string): Substitute => ({ kinds: [kind], purpose });

const RETRY: Substitute = {
  kinds: ['break', 'error-reply'],
  purpose: 'to make a caller repeat its request',
};
const MAY_LIE: readonly NodeType[] = ['protocol', 'class', 'compiled', 'programs'];
const RESTART = use('kill', 'to restart a node');
const HOLD = use('pause', 'to hold a node up');

export const targets = {
  node: { needs: 'a node that it can change' },
  event: { needs: 'a message or a timer that is due at its node while it lasts' },
  link: { needs: 'a message to or from another machine while it lasts', instead: HOLD },
  datagram: {
    needs:
      'a message that can arrive twice, which TCP and the `fifo` links of WebAssembly rule out',
    notOnFifo: ['compiled'],
    ofPrograms: RETRY,
  },
  'unordered datagram': {
    needs: 'a message that can arrive again after later ones, which TCP and `fifo` links rule out',
    notOnFifo: nodeTypes,
    instead: use('duplicate', 'to repeat a message at once'),
    ofPrograms: RETRY,
  },
  connection: {
    needs: 'an open TCP connection',
    of: ['programs'],
    instead: use('loss', 'to lose messages'),
    ofPrograms: use('partition', 'to cut a link'),
  },
  lookup: {
    needs: 'a program that looks up a name while it lasts',
    of: ['programs'],
    isOnlyForPrograms: true,
    instead: use('partition', 'to make a node unreachable'),
    ofPrograms: use('break', 'beside it, so that programs connect again'),
  },
  address: {
    needs: 'programs that reach each other by IP addresses',
    of: ['programs'],
    isOnlyForPrograms: true,
    isIdleElsewhere: true,
    instead: RESTART,
  },
  request: {
    needs: 'a request to an HTTP/1 server, redis() or postgres()',
    of: ['programs'],
    isOnlyForPrograms: true,
    instead: use('loss', 'to make requests fail'),
    ofPrograms: use('break', 'to make requests fail'),
  },
  version: {
    needs: "a program with a later version: next: ['./new.ts']",
    of: ['protocol', 'programs'],
    instead: RESTART,
  },
  clock: { needs: 'a node that uses its clock while it is wrong', instead: HOLD },
  'clock rate': {
    needs: 'a node that uses its clock once it has drifted',
    outlastsFault: true,
    instead: HOLD,
  },
  timer: {
    needs: 'a timer that Schism runs, whereas a program runs its own',
    of: ['protocol', 'class', 'compiled'],
    isIdleElsewhere: true,
    instead: use('clock-drift', 'to make timers fire early'),
  },
  write: { needs: 'a node that writes to its disk while it lasts', instead: HOLD },
  'synced write': {
    needs: 'a crash after a sync, both while it lasts',
    instead: use('crash', 'beside it, to lose the writes'),
  },
  'divisible write': {
    needs: 'a crash during a write of several fields or bytes; a class writes one atomic value',
    of: ['protocol', 'compiled', 'programs', 'maelstrom'],
    isHitOnce: true,
    instead: use('crash', 'to lose a whole write'),
  },
  'stored bytes': {
    needs: 'a file, a record of WebAssembly, or a durable value of a protocol that has `damage`',
    of: ['protocol', 'compiled', 'programs', 'maelstrom'],
    isHitOnce: true,
    instead: use('wipe', 'to lose what a node has stored'),
  },
  'file call': {
    needs: 'a program that makes this call on a file',
    of: ['programs', 'maelstrom'],
    instead: use('crash', 'to lose unsynced writes'),
  },
  'message in flight': {
    needs: 'a message on a link that is not `fifo`',
    notOnFifo: nodeTypes,
    isHitOnce: true,
  },
  broadcast: {
    needs: 'a node that sends several messages in one step, and that may crash',
  },
  'link beside a quorum': {
    needs: 'a check of progress of a log, and a node that its quorum can do without',
  },
  'own message': {
    needs: 'a message that the Byzantine node sends while it lasts, but not over TCP',
    of: MAY_LIE,
  },
  'Byzantine node': { needs: 'a Byzantine node that is up', of: MAY_LIE },
} as const satisfies Record<string, Target>;

export type TargetName = keyof typeof targets;

/** False if no code of these nodes could give a fault this target. */
export function mayHave({ type, isFifo }: FaultedNodes, { of, notOnFifo }: Target): boolean {
  return (of?.includes(type) ?? true) && !(isFifo && notOnFifo?.includes(type) === true);
}

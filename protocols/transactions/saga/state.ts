/** A node's state: keys and steps as a shard, and sagas as an orchestrator. */
import type { NodeId, Plain } from '../../../sim/engine/index.ts';
import { Table } from '../../common/index.ts';
import type { Answers } from '../answers.ts';
import type { Homes, Step } from '../operations.ts';
import type { SagaEffects } from './messages.ts';

/** A type alias, not an interface, so that it type-checks as plain data. */
export type SagaOptions = Homes & {
  /** The maximum length of a list. An append beyond it fails, and its saga is compensated. */
  readonly capacity: number;
  readonly resendMs: number;
  readonly deduplicate: boolean;
};

export const defaultOptions: SagaOptions = Object.freeze({
  shards: null,
  placement: Object.freeze({}),
  capacity: 1000,
  resendMs: 50,
  deduplicate: true,
});

/** A step's outcome at its shard. `found` is the key's previous value. */
export type LedgerEntry = {
  readonly state: 'done' | 'undone' | 'failed';
  readonly found: Plain;
  /** The key of a write that is done. Other steps have none. */
  readonly overwrites?: string;
};

/** A saga log record: the saga's progress and direction. */
export type SagaRecord = {
  readonly client: string;
  readonly sequence: number;
  readonly command: string;
  readonly steps: readonly Step[];
  readonly values: readonly Plain[];
  /** Steps that are done and not compensated. */
  readonly done: readonly number[];
  readonly phase: 'forward' | 'back' | 'complete' | 'compensated';
};

export interface SagaState {
  // On disk.
  values: Table<Plain>;
  /** By saga and index of the step: `n1.1.1/0`. */
  ledger: Table<LedgerEntry>;
  log: Table<SagaRecord>;
  /** The last response to each client, for answering duplicate requests. */
  sessions: Answers;
  /** The incarnation number. It grows with every start, so saga ids are never reused. */
  life: number;

  // Volatile.
  /** How many sagas this incarnation has started. It numbers their ids. */
  begun: number;
  /** Whether the tick timer is running. */
  ticks: boolean;
  /** This node's sagas in progress. */
  running: string[];

  readonly nodes: readonly NodeId[];
  readonly options: SagaOptions;
}

/** A node's state with a volatile hint for the shard. */
export interface ShardState extends SagaState {
  /** Set if the ledger may have a write. Otherwise a compensation need not search it. */
  hasWrites?: true;
}

export function start(
  durable: Partial<SagaState> | null,
  options: SagaOptions,
  effects: SagaEffects,
): SagaState {
  const log = durable?.log ?? new Table<SagaRecord>();
  const state: ShardState = {
    values: durable?.values ?? new Table(),
    ledger: durable?.ledger ?? new Table(),
    log,
    sessions: durable?.sessions ?? new Table(),
    life: (durable?.life ?? 0) + 1,
    begun: 0,
    ticks: false,
    running: [...log.entries()].filter(([, one]) => isRunning(one)).map(([id]) => id),
    nodes: effects.nodes,
    options,
  };
  if (state.ledger.entries().some(([, one]) => one.overwrites !== undefined))
    state.hasWrites = true;
  for (const id of state.running) {
    if (log.get(id)?.phase === 'back') {
      effects.note?.('resume-compensation', `resumes the compensation of saga ${id} from its log`);
    } else effects.note?.('resume', `resumes saga ${id} from its log`);
  }
  return state;
}

export function isRunning({ phase }: SagaRecord): boolean {
  return phase === 'forward' || phase === 'back';
}

export function ensureTickTimer(state: SagaState, effects: SagaEffects): void {
  if (state.ticks || state.running.length === 0) return;
  state.ticks = true;
  effects.setTimer('tick', state.options.resendMs, state.options.resendMs);
}

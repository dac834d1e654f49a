/** The monitors of what PBFT executes equal their definitions, read over whole histories. */
import { Log } from '../../protocols/common/index.ts';
import {
  agreement,
  executedOnce,
  executedPrefix,
  validity,
} from '../../protocols/pbft/invariants/agreement.ts';
import { emptySlot, MessageLog } from '../../protocols/pbft/message-log.ts';
import type {
  OrderHeader,
  PreparedCertificate,
  SignedRequest,
} from '../../protocols/pbft/messages.ts';
import type { Executed } from '../../protocols/pbft/state.ts';
import { compareMonitor, VALID_TAG, type Moment, type MonitorModel } from './monitor.ts';
import { property, range, type Trial } from './property.ts';

/** The monitor remembers this many sequence numbers for a replica that lags. */
const REMEMBERED = 4096;

function request(client: string, sequence: number, type: string): SignedRequest {
  return { client, sequence, command: { type }, signature: { signer: client, tag: VALID_TAG } };
}

/** They differ in as little as possible. */
const batches = [
  [request('c1', 1, 'a')],
  [request('c2', 1, 'a')],
  [request('c1', 2, 'a')],
  [request('c1', 1, 'b')],
  [request('c1', 1, 'a'), request('c2', 1, 'a')],
  [request('c2', 1, 'a'), request('c1', 1, 'a')],
  [],
];

interface Execution {
  readonly sequence: number;
  readonly digest: string;
}

interface Replica extends Moment {
  readonly log: Log<Executed>;
  readonly slots: MessageLog;
  readonly disk: MessageLog;
  /** All that it has ever executed. A crash undoes those whose certificate is not on its disk. */
  readonly lasting: readonly Execution[];
  readonly unsynced: readonly Execution[];
}

function newReplica(node: number): Replica {
  const logs = { log: new Log<Executed>(), slots: new MessageLog(), disk: new MessageLog() };
  return { node, incarnation: 0, isUp: true, ...logs, lasting: [], unsynced: [] };
}

function synced(replica: Replica): Replica {
  const lasting = [...replica.lasting, ...replica.unsynced];
  return { ...replica, disk: replica.slots.fork(), lasting, unsynced: [] };
}

function executed(trial: Trial, replica: Replica): Replica {
  const { log, slots, disk, lasting, unsynced } = replica;
  const choice = trial.oneIn(2) ? 0 : trial.below(batches.length);
  const batch = [...(batches[choice] ?? [])];
  const digest = String(choice);
  log.append({ term: 0, digest, batch, applied: batch });
  const sequence = log.lastIndex;
  const execution = { sequence, digest };
  // Without a certificate of its own, a replica has nothing that a crash could lose.
  if (trial.oneIn(6)) return { ...replica, lasting: [...lasting, execution] };
  const certificate = { prePrepare: { digest } } as PreparedCertificate;
  slots.set({ ...emptySlot(sequence), certificate });
  const waiting = { ...replica, unsynced: [...unsynced, execution] };
  // Other invariants check that a certificate on a disk is not replaced by a conflicting one.
  const isNew = waiting.unsynced.every((one) => disk.get(one.sequence) === undefined);
  return isNew && trial.oneIn(5) ? synced(waiting) : waiting;
}

function nextReplica(trial: Trial, before: Replica): Replica | null {
  const log = before.log.fork();
  const replica = { ...before, log, slots: before.slots.fork() };
  if (!before.isUp || trial.oneIn(15)) {
    const fromDisk = { log: new Log<Executed>([], log.baseIndex), slots: before.disk.fork() };
    return {
      ...before,
      ...fromDisk,
      isUp: true,
      incarnation: before.incarnation + 1,
      unsynced: [],
    };
  }
  if (trial.oneIn(6)) return { ...before, isUp: false, unsynced: [] };
  if (trial.oneIn(8)) return synced(replica);
  if (log.lastIndex >= REMEMBERED - 1) return null;
  if (trial.oneIn(8)) log.compact(trial.between(log.baseIndex, log.lastIndex));
  if (trial.oneIn(12)) log.reset(trial.oneIn(20) ? REMEMBERED - 1 : log.lastIndex + 1, 0);
  const once = executed(trial, replica);
  return log.lastIndex < REMEMBERED && trial.oneIn(4) ? executed(trial, once) : once;
}

const executionsOf = ({ lasting, unsynced }: Replica): Execution[] => [...lasting, ...unsynced];

function disagree(replicas: readonly Replica[]): boolean {
  const digests = new Map<number, string>();
  for (const { sequence, digest } of replicas.flatMap(executionsOf)) {
    if ((digests.get(sequence) ?? digest) !== digest) return true;
    digests.set(sequence, digest);
  }
  return false;
}

const unused = { checkpoints: [], checkpointVotes: [], viewChanges: [], stable: { sequence: 0 } };
const reaches = ['holds', 'violated', 'after compaction', 'a crash has undone the conflict'];
const effort = { runs: 300, steps: 50, reaches, golden: 'pbft-agreement' };

property('agreement equals its definition', effort, (trial) => {
  const nodes = range(0, 3);
  compareMonitor<Replica>(trial, {
    invariant: agreement,
    initial: nodes.map(newReplica),
    next: (before) => nextReplica(trial, before),
    show: ({ log, slots, disk }) => ({
      state: { log, slots, ...unused },
      durable: { slots: disk },
    }),
    remembers: (replica) => executionsOf(replica).map((one) => JSON.stringify(one)),
    violates(history, latest) {
      const all = [...history, latest];
      const replicas = nodes.map((node) => all.findLast((one) => one.node === node) as Replica);
      const isViolated = disagree(replicas);
      if (isViolated) trial.reach('after compaction', latest.log.baseIndex > 0);
      else trial.reach('a crash has undone the conflict', disagree(all.slice(-nodes.length)));
      return isViolated;
    },
  });
});

/** A replica that has just executed one batch. */
interface Executor extends Moment {
  readonly log: Log<Executed>;
  readonly batch: readonly SignedRequest[];
  readonly slot: 'committed' | 'prepared' | 'of another batch' | 'without a batch' | 'absent';
  readonly lastExecuted: number;
  readonly stable: number;
}

function newExecutor(node: number): Executor {
  const life = { node, incarnation: 0, isUp: true };
  return { ...life, log: new Log(), batch: [], slot: 'absent', lastExecuted: 0, stable: 0 };
}

function nextExecutor(trial: Trial, before: Executor): Executor {
  const restarts = trial.oneIn(6);
  const log = restarts ? new Log<Executed>() : before.log.fork();
  const batch = range(1, trial.below(3)).map((): SignedRequest => {
    const signer = trial.pick(['c1', 'c2']);
    const signature = { signer, tag: VALID_TAG + Number(trial.oneIn(5)) };
    return { ...request(signer, trial.below(5), 'a'), signature };
  });
  log.append({ term: 0, digest: 'executed', batch, applied: batch });
  return {
    ...before,
    incarnation: before.incarnation + Number(restarts),
    log,
    batch,
    slot: trial.pick(['committed', 'prepared', 'of another batch', 'without a batch', 'absent']),
    lastExecuted: log.lastIndex + trial.pick([-1, 0, 0, 0, 1]),
    stable: log.lastIndex + trial.pick([-1, -1, 0, 1]),
  };
}

function stateOf({ log, slot, lastExecuted, stable }: Executor): object {
  const slots = new MessageLog();
  const digest = slot === 'of another batch' ? 'other' : 'executed';
  const prePrepare = slot === 'without a batch' ? null : ({ digest } as OrderHeader);
  const isCommitted = slot !== 'prepared';
  if (slot !== 'absent') slots.set({ ...emptySlot(log.lastIndex), prePrepare, isCommitted });
  return { ...unused, options: {}, log, slots, lastExecuted, stable: { sequence: stable } };
}

const definitions: readonly Pick<MonitorModel<Executor>, 'invariant' | 'violates'>[] = [
  {
    invariant: validity,
    violates: (_history, { batch }) => batch.some(({ signature }) => signature.tag !== VALID_TAG),
  },
  {
    invariant: executedOnce,
    violates(_history, { log }) {
      const applied = log.slice(1, log.lastIndex).flatMap((entry) => entry.applied);
      return applied.some(({ client, sequence }, i) =>
        applied.slice(0, i).some((old) => old.client === client && old.sequence >= sequence),
      );
    },
  },
  {
    invariant: executedPrefix,
    violates: (_history, { log, slot, lastExecuted, stable }) =>
      lastExecuted !== log.lastIndex || (log.lastIndex > stable && slot !== 'committed'),
  },
];

for (const definition of definitions) {
  const { id } = definition.invariant;
  const brief = {
    runs: 40,
    steps: 30,
    reaches: ['holds', 'violated'],
    golden: id.replace('/', '-'),
  };
  property(`${id} equals its definition`, brief, (trial) => {
    compareMonitor<Executor>(trial, {
      ...definition,
      initial: range(0, 1).map(newExecutor),
      next: (before) => nextExecutor(trial, before),
      show: (executor) => ({ state: stateOf(executor), durable: null }),
    });
  });
}

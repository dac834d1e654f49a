/** Primary-backup replication: maps messages to handlers. design.md explains the design. */
import type { Observation, Protocol } from '../../sim/engine/index.ts';
import { Log } from '../common/index.ts';
import { onApplyTimer, onFallbackTimer } from './commit.ts';
import { describeMessage, type ReplicationMessage, type ReplicationTimer } from './messages.ts';
import { notes } from './note-kinds.ts';
import type { ReplicationOptions } from './options.ts';
import { onRequest, replicationClient } from './requests.ts';
import { paperRules, type PaperRules, type ReplicationRules, type Steps } from './rules.ts';
import {
  onAcknowledge,
  onHeartbeatTimer,
  onMissing,
  onPersisted,
  onReplicate,
} from './shipping.ts';
import { newMachine, restartFailoverTimer, type ReplicationState } from './state.ts';
import { steps } from './steps.ts';
import { lead, onFailoverTimer, onNewView, onPromiseView, onPromote, onStale } from './views.ts';

export { simulateAsyncReplication, simulateSyncReplication } from './formulas.ts';
export type { AsyncReplication, SyncReplication } from './formulas.ts';

export type Replication = Protocol<
  ReplicationState,
  ReplicationMessage,
  ReplicationTimer,
  ReplicationOptions
>;

/** Builds the protocol from its rules and steps. Only a mutant or a user's module passes others. */
export function replication(given: PaperRules = paperRules, ownSteps: Steps = steps): Replication {
  const rules: ReplicationRules = { ...given, ...ownSteps };
  return {
    name: 'replication',
    paper:
      'Budhiraja, Marzullo, Schneider and Toueg, The Primary-Backup Approach, 1993; views: ' +
      'Liskov and Cowling, Viewstamped Replication Revisited, 2012',
    notes,
    durable: ['epoch', 'log'],
    start(durable, options, effects) {
      const state: ReplicationState = {
        epoch: durable?.epoch ?? 1,
        log: durable?.log ?? new Log(),
        role: 'backup',
        primary: null,
        committed: 0,
        applied: 0,
        machine: newMachine(options),
        isApplying: false,
        progress: {},
        stored: 0,
        writes: [],
        waiting: [],
        isAwaiting: false,
        isAlone: false,
        promises: [],
        nodes: effects.nodes,
        options,
      };
      begin(state, durable === null, effects);
      return state;
    },
    onMessage: {
      Replicate: (state, from, message, effects) =>
        onReplicate(rules, state, from, message, effects),
      Acknowledge: (state, from, message, effects) =>
        onAcknowledge(rules, state, from, message, effects),
      Missing: onMissing,
      Stale: (state, _from, { epoch }, effects) => onStale(state, epoch, effects),
      NewView: (state, from, message, effects) => onNewView(rules, state, from, message, effects),
      PromiseView: (state, from, message, effects) =>
        onPromiseView(rules, state, from, message, effects),
      Promote: (state, _from, message, effects) => onPromote(state, message, effects),
    },
    onTimer: {
      heartbeat: (state, effects) => onHeartbeatTimer(rules, state, effects),
      failover: (state, effects) => onFailoverTimer(rules, state, effects),
      apply: (state, effects) => onApplyTimer(rules, state, effects),
      fallback: (state, effects) => onFallbackTimer(rules, state, effects),
    },
    onRequest: (state, request, effects) => onRequest(rules, state, request, effects),
    onPersisted: (state, token, effects) => onPersisted(rules, state, token, effects),
    client: replicationClient,
    observe,
    describe: describeMessage,
  };
}

/** By convention, the first node leads the first epoch. */
function begin(
  state: ReplicationState,
  isFirst: boolean,
  effects: Parameters<Replication['start']>[2],
): void {
  const [first = effects.self] = effects.nodes;
  if (isFirst && effects.self === first) {
    lead(state, effects);
    return;
  }
  if (isFirst) state.primary = first;
  restartFailoverTimer(state, effects);
}

function observe({ role, epoch, primary, committed, applied, log }: ReplicationState): Observation {
  const leads = role === 'primary';
  return { role, epoch, leads, leader: primary, decided: committed, applied, log };
}

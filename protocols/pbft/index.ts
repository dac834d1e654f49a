/** PBFT: maps messages to handlers. design.md maps the sections of the paper to files. */
import type { NodeId, Observation, Protocol } from '../../sim/engine/index.ts';
import { Log, Machine } from '../common/index.ts';
import { genesis, onCheckpoint, recallVotes } from './checkpoint.ts';
import { pbftClient } from './client.ts';
import { executeCommitted, executeTentatively } from './execution.ts';
import { MessageLog } from './message-log.ts';
import { describeMessage, type PbftEffects, type PbftMessage, type PbftTimer } from './messages.ts';
import { noteKinds } from './note-kinds.ts';
import { onNewView, resumePrepares } from './new-view.ts';
import { advanceSlot, onPrePrepare, onVote, propose } from './normal-case.ts';
import type { PbftOptions } from './options.ts';
import { answerReads } from './read-only.ts';
import { onRelay, onRequest } from './requests.ts';
import { paperRules, quorumOf, type PaperRules, type PbftRules } from './rules.ts';
import { fetchState, onBatch, onFetchBatch, onFetchState, onState } from './state-transfer.ts';
import { announceStatus, onStatus, onStatusTimer } from './status.ts';
import { isPrimary, primaryOf, type Executed, type PbftState } from './state.ts';
import type { Steps } from './steps.ts';
import { updateStatusTimer, updateViewChangeTimer } from './timers.ts';
import { announceViewChange, onViewChange, onViewChangeTimer } from './view-change.ts';

export { pbftHoldings } from './holdings.ts';

export type Pbft = Protocol<PbftState, PbftMessage, PbftTimer, PbftOptions>;

type Handler<Message extends PbftMessage> = (
  rules: PbftRules,
  state: PbftState,
  message: Message,
  effects: PbftEffects,
  from: NodeId,
) => void;

/**
 * Builds the protocol. The right one has the rules of rules.ts and the steps of steps.ts. The
 * package exports `pbft(rules)` of mutants/switches.ts, which calls this.
 */
export function pbft(given: PaperRules, steps: Steps): Pbft {
  const rules: PbftRules = { ...given, ...steps };
  /** Runs after each event that may bring progress: executes, proposes and updates timers. */
  const settle = (state: PbftState, effects: PbftEffects) => {
    let hasProgressed = executeCommitted(rules, state, effects);
    executeTentatively(rules, state, effects);
    answerReads(rules, state, effects);
    propose(rules, state, effects);
    // In a cluster of one, a proposal commits immediately.
    if (executeCommitted(rules, state, effects)) hasProgressed = true;
    updateViewChangeTimer(rules, state, hasProgressed, effects);
    updateStatusTimer(state, effects);
  };
  const settled =
    <Message extends PbftMessage>(handle: Handler<Message>) =>
    (state: PbftState, from: NodeId, message: Message, effects: PbftEffects) => {
      if (!rules.hasWholeNumbers(message)) return;
      handle(rules, state, message, effects, from);
      settle(state, effects);
    };
  return {
    name: 'pbft',
    paper: 'Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999',
    notes: noteKinds,
    durable: ['view', 'isActive', 'slots', 'stable', 'checkpoints', 'newView'],
    start(durable, options, effects) {
      const state = initialState(rules, durable, options, effects);
      if (durable === null) return state;
      // Resume from the persisted state. A cluster of one will get no further messages.
      resumePrepares(rules, state, effects);
      for (const { sequence } of state.slots.list) advanceSlot(rules, state, sequence, effects);
      recallVotes(rules, state, effects);
      if (state.target !== null) fetchState(state, effects);
      executeCommitted(rules, state, effects);
      if (!state.isActive) announceViewChange(rules, state, effects);
      announceStatus(state, effects);
      settle(state, effects);
      return state;
    },
    onMessage: {
      Request: settled(onRelay),
      PrePrepare: settled(onPrePrepare),
      Prepare: settled(onVote),
      Commit: settled(onVote),
      Checkpoint: settled(onCheckpoint),
      ViewChange: settled(onViewChange),
      NewView: settled(onNewView),
      FetchBatch: (state, from, message, effects) => onFetchBatch(state, from, message, effects),
      Batch: settled(onBatch),
      FetchState: (state, from, message, effects) => onFetchState(state, from, message, effects),
      State: settled(onState),
      Status: (state, from, message, effects) => {
        if (rules.hasWholeNumbers(message)) onStatus(rules, state, from, message, effects);
      },
    },
    onTimer: {
      'view-change': (state, effects) => {
        onViewChangeTimer(rules, state, effects);
        settle(state, effects);
      },
      status: (state, effects) => {
        onStatusTimer(rules, state, effects);
        updateStatusTimer(state, effects);
      },
      fetch: (state, effects) => fetchState(state, effects),
    },
    onRequest(state, request, effects) {
      const isRepeated = onRequest(rules, state, request, effects);
      if (isRepeated) rules.onRepeatedRequest(rules, state, request, effects);
      settle(state, effects);
    },
    signsRequests: true,
    client: pbftClient(rules),
    observe,
    describe: describeMessage,
  };
}

function initialState(
  rules: PbftRules,
  durable: Partial<PbftState> | null,
  options: PbftOptions,
  effects: PbftEffects,
): PbftState {
  const stable = durable?.stable ?? genesis;
  const checkpoints = durable?.checkpoints ?? Object.freeze([]);
  const own = checkpoints[checkpoints.length - 1];
  const empty = Machine.empty({ deduplicate: rules.executesOnce(options) });
  const lastExecuted = own?.sequence ?? 0;
  const slots = durable?.slots ?? new MessageLog();
  const view = durable?.view ?? 0;
  return {
    view,
    isActive: durable?.isActive ?? true,
    slots,
    stable,
    checkpoints,
    newView: durable?.newView ?? null,
    self: effects.self,
    nodes: effects.nodes,
    machine: own === undefined ? empty : Machine.restore(own.snapshot),
    lastExecuted,
    log: new Log<Executed>([], lastExecuted, 0),
    tentative: null,
    reads: [],
    preparedBefore: slots.list.findLast(({ certificate }) => certificate !== null)?.sequence ?? 0,
    waiting: [],
    ...assignedIn(slots, view, lastExecuted),
    viewChanges: Object.freeze([]),
    failures: 0,
    isTimerRunning: false,
    isStatusArmed: false,
    checkpointVotes: Object.freeze([]),
    target: stable.sequence > lastExecuted ? stable : null,
    fetches: 0,
    early: [],
    options,
  };
}

/** Recovers the primary's assignments in this view from its persisted log. */
function assignedIn(slots: MessageLog, view: number, lastExecuted: number) {
  const assigned: Record<string, number> = {};
  let lastAssigned = lastExecuted;
  for (const { sequence, prePrepare, batch } of slots.list) {
    if (prePrepare?.view !== view) continue;
    lastAssigned = Math.max(lastAssigned, sequence);
    for (const request of batch ?? []) {
      assigned[request.client] = Math.max(assigned[request.client] ?? -1, request.sequence);
    }
  }
  return { lastAssigned, assigned };
}

function observe(state: PbftState): Observation {
  const { view, isActive, lastExecuted } = state;
  const leads = isActive && isPrimary(state);
  return {
    role: leads ? 'primary' : isActive ? 'backup' : 'changing view',
    epoch: view,
    leads,
    leader: isActive ? primaryOf(state, view) : null,
    decided: lastExecuted,
    applied: lastExecuted,
    log: null,
    quorum: quorumOf(paperRules, state),
  };
}

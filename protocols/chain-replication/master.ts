/**
 * §3: the master detects failures, removes servers from the chain and adds them back at the tail.
 * The paper assumes a replicated master that never fails. Here it is one node with a disk, and the
 * chain cannot change while it is down.
 */
import { earnProbe, placeIn } from '../common/index.ts';
import type { NodeId } from '../../sim/engine/index.ts';
import {
  advanceStableIndex,
  announceHandOver,
  drainForJoiner,
  resendUnacknowledged,
} from './forward.ts';
import type {
  Alive,
  CaughtUp,
  ChainEffects,
  Configuration,
  Configure,
  Confirm,
} from './messages.ts';
import { newMachine } from './machine.ts';
import * as say from './notes.ts';
import type { ChainRules } from './rules.ts';
import { isHead, isMaster, isTail, masterOf, tailOf, type ChainState } from './state.ts';

/** Sets a starting node's timers. */
export function begin(state: ChainState, effects: ChainEffects): void {
  if (isMaster(state)) {
    for (const node of state.nodes) if (node !== state.self) watch(state, node, effects);
  } else restartAlive(state, effects);
}

/** Sends a heartbeat to the master, and resends messages that may have been lost. */
export function onAliveTimer(rules: ChainRules, state: ChainState, effects: ChainEffects): void {
  const { epoch } = state.configuration;
  effects.send(masterOf(state.nodes), { type: 'Alive', epoch });
  if (state.pacing) earnProbe(state.pacing);
  resendUnacknowledged(state, effects);
  if (state.handingOver) announceHandOver(state, effects);
  drainForJoiner(rules, state, effects);
  restartAlive(state, effects);
}

export function onAlive(
  state: ChainState,
  from: NodeId,
  { epoch }: Alive,
  effects: ChainEffects,
): void {
  // Ignore senders that are not part of the cluster.
  if (!isMaster(state) || placeIn(state.nodes, from) < 0) return;
  watch(state, from, effects);
  const { chain, joining } = state.configuration;
  if (placeIn(chain, from) < 0 && joining === null) {
    decide(state, { chain, joining: from }, effects);
  } else if (epoch < state.configuration.epoch) {
    effects.send(from, { type: 'Configure', ...state.configuration });
  }
}

/** Removes a silent server, unless it is the last one and so holds the only copy of the data. */
export function onSuspectTimer(state: ChainState, effects: ChainEffects, node: NodeId): void {
  const { chain, joining } = state.configuration;
  if (joining === node) {
    effects.note?.('remove', `cancels the join of ${node}: its heartbeats have stopped`);
    decide(state, { chain, joining: null }, effects);
  } else if (placeIn(chain, node) >= 0 && chain.length > 1) {
    effects.note?.(
      'remove',
      `removes ${node} from the chain: as the master, it has heard no heartbeat`,
    );
    decide(state, { chain: chain.filter((other) => other !== node), joining }, effects);
  } else watch(state, node, effects);
}

export function onCaughtUp(
  state: ChainState,
  from: NodeId,
  { epoch }: CaughtUp,
  effects: ChainEffects,
): void {
  const { configuration } = state;
  const { chain, joining } = configuration;
  if (!isMaster(state) || epoch !== configuration.epoch || joining === null) return;
  if (from !== tailOf(configuration)) return;
  effects.note?.('extend', `adds ${joining} to the end of the chain: ${from} reports it caught up`);
  decide(state, { chain: [...chain, joining], joining: null }, effects);
}

export function onConfirm(
  state: ChainState,
  from: NodeId,
  { epoch, client, sequence }: Confirm,
  effects: ChainEffects,
): void {
  if (!isMaster(state)) return;
  if (epoch === state.configuration.epoch) {
    effects.send(from, { type: 'Confirmed', epoch, client, sequence });
  } else effects.send(from, { type: 'Configure', ...state.configuration });
}

/** A server takes its new position. A joining server erases its log and receives it again. */
export function onConfigure(
  rules: ChainRules,
  state: ChainState,
  { epoch, chain, joining }: Configure,
  effects: ChainEffects,
): void {
  if (epoch <= state.configuration.epoch) return;
  const wasHead = isHead(state);
  const wasTail = isTail(state);
  state.configuration = { epoch, chain, joining };
  state.handingOver = false;
  delete state.isDraining;
  for (const read of state.reads) effects.note?.('unconfirmed-read', say.dropsRead(read.key));
  state.reads = [];
  if (joining === state.self) {
    effects.note?.(
      'rejoin',
      "erases its history to copy the tail's: it was removed from the chain",
    );
    state.log.reset(0, 0);
    state.machine = newMachine(state.options);
    state.stored = state.stable = state.applied = 0;
    state.writes = [];
  }
  state.match = 0;
  state.next = state.log.lastIndex + 1;
  if (state.pacing) delete state.pacing;
  effects.persist();
  if (chain[0] === state.self) effects.log({ event: 'leader_elected', term: epoch });
  if (!wasHead && isHead(state))
    effects.note?.('new-head', 'becomes the head: its predecessor was removed');
  if (!wasTail && isTail(state)) effects.note?.('new-tail', say.becomesTail(state));
  advanceStableIndex(rules, state, effects);
  // Send an empty message. The reply shows how much the new successor has.
  if (state.log.lastIndex > 0) probe(state, effects);
}

function probe(state: ChainState, effects: ChainEffects): void {
  state.match = state.log.lastIndex;
  resendUnacknowledged(state, effects);
  state.match = 0;
}

function decide(
  state: ChainState,
  { chain, joining }: Pick<Configuration, 'chain' | 'joining'>,
  effects: ChainEffects,
): void {
  const configuration = {
    epoch: state.configuration.epoch + 1,
    chain: Object.freeze(chain),
    joining,
  };
  state.configuration = configuration;
  effects.persist();
  for (const node of state.nodes) {
    if (node !== state.self) effects.send(node, { type: 'Configure', ...configuration });
  }
}

function watch({ options }: ChainState, node: NodeId, effects: ChainEffects): void {
  effects.setTimer('suspect', options.suspectMinMs, options.suspectMaxMs, node);
}

function restartAlive({ options }: ChainState, effects: ChainEffects): void {
  effects.setTimer('alive', options.aliveMs, options.aliveMs);
}

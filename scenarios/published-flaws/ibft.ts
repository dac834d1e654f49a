/**
 * One height of Istanbul BFT, for four validators.
 *
 * In each round, one validator proposes a block. A validator that sees three prepares for it locks
 * it and sends a commit. Three commits make it final. The flaw needs no lie, so this model has no
 * signatures, trusts every message and tolerates only crashes.
 *
 * The flaw and its fix are in `mayPrepare` and `blockToPropose`. See README.md.
 */
import { agreement } from 'schism/engine';
import type { Effects, Invariant, Monitor, Protocol } from 'schism/engine';

const VALIDATORS = 4;
/** 2f + 1 */
const QUORUM = 3;
const ROUND_TIMEOUT_MS = [300, 400] as const;
/** Time for a dozen rounds, in which each validator may propose three times. */
const DEADLINE_US = 5_000_000;

type Vote = { round: number; block: string };

type Message =
  | ({ type: 'PrePrepare' } & Vote)
  | ({ type: 'Prepare' } & Vote)
  | ({ type: 'Commit' } & Vote)
  | { type: 'RoundChange'; round: number; prepared: Vote | null }
  | { type: 'Final'; block: string };

type ValidatorEffects = Effects<Message, 'round'>;

interface State {
  fixed: boolean;
  round: number;
  /** The latest round in which this validator has proposed. */
  proposedIn: number;
  /** The latest proposal for which it has sent a prepare. */
  accepted: Vote | null;
  /** The latest proposal for which it has seen a quorum of prepares. Without the fix, its lock. */
  prepared: Vote | null;
  final: string | null;
  /** The votes received, by validator. */
  prepares: Record<string, Vote>;
  commits: Record<string, Vote>;
  /** What each validator had prepared when it entered this round. */
  roundChanges: Record<string, Vote | null>;
}

export const defaultOptions = { fixed: false };

export const protocol: Protocol<State, Message, 'round', typeof defaultOptions> = {
  name: 'ibft',
  paper: 'Istanbul Byzantine Fault Tolerance, EIP 650, 2017',
  epochName: 'round',
  takesPuts: false,
  durable: ['round', 'proposedIn', 'accepted', 'prepared', 'final'],

  start(durable, { fixed }, effects) {
    if (effects.nodes.length !== VALIDATORS) {
      throw new Error(`this model needs ${VALIDATORS} nodes`);
    }
    const state: State = {
      fixed,
      round: 1,
      proposedIn: 0,
      accepted: null,
      prepared: null,
      final: null,
      prepares: {},
      commits: {},
      roundChanges: {},
      ...durable,
    };
    if (state.final === null) effects.setTimer('round', ...ROUND_TIMEOUT_MS);
    if (state.round === 1) proposeIfDue(state, effects);
    return state;
  },

  onMessage: {
    PrePrepare(state, _from, { round, block }, effects) {
      if (state.final !== null || round < state.round || state.accepted?.round === round) return;
      if (round > state.round) changeRound(state, round, effects);
      if (!mayPrepare(state, block)) return;
      state.accepted = { round, block };
      effects.persist();
      broadcast({ type: 'Prepare', round, block }, effects);
      // The prepares of the others may have overtaken the proposal.
      commitIfPrepared(state, effects);
    },

    Prepare(state, from, { round, block }, effects) {
      if (round < state.round) return;
      state.prepares[from] = { round, block };
      commitIfPrepared(state, effects);
    },

    Commit(state, from, { round, block }, effects) {
      if (round < state.round) return;
      state.commits[from] = { round, block };
      if (hasQuorum(state.commits, round)) finalize(state, block, effects);
    },

    RoundChange(state, from, { round, prepared }, effects) {
      if (state.final !== null) {
        // This takes the place of the chain's block synchronization.
        effects.send(from, { type: 'Final', block: state.final });
        return;
      }
      if (round < state.round) return;
      if (round > state.round) changeRound(state, round, effects);
      state.roundChanges[from] = prepared;
      if (Object.keys(state.roundChanges).length >= QUORUM) proposeIfDue(state, effects);
    },

    Final(state, _from, { block }, effects) {
      finalize(state, block, effects);
    },
  },

  onTimer: {
    round(state, effects) {
      changeRound(state, state.round + 1, effects);
    },
  },

  // There are no clients: a proposer makes its own block.
  onRequest() {},

  observe(state) {
    const leads = state.proposedIn === state.round;
    const decided = state.final === null ? 0 : 1;
    return {
      role: leads ? 'proposer' : 'validator',
      epoch: state.round,
      leads,
      leader: proposerOf(state.round),
      decided,
      applied: decided,
      log: null,
      quorum: QUORUM,
    };
  },
};

/**
 * THE FLAW: a lock is never released. If two validators lock different blocks and a third stops,
 * no block gets three prepares again.
 */
function mayPrepare({ fixed, prepared }: State, block: string): boolean {
  return fixed || prepared === null || prepared.block === block;
}

/** THE FIX: no locks. The proposer takes the latest block that any of a quorum has prepared. */
function blockToPropose({ fixed, prepared, roundChanges, round }: State): string {
  const reported = Object.values(roundChanges).filter((vote) => vote !== null);
  const [latest] = reported.toSorted((a, b) => b.round - a.round);
  return (fixed ? latest : prepared)?.block ?? `b${round}`;
}

function proposeIfDue(state: State, effects: ValidatorEffects): void {
  const { round } = state;
  if (proposerOf(round) !== effects.self || state.proposedIn === round) return;
  state.proposedIn = round;
  effects.persist();
  broadcast({ type: 'PrePrepare', round, block: blockToPropose(state) }, effects);
}

function commitIfPrepared(state: State, effects: ValidatorEffects): void {
  const { round, accepted, prepared, prepares } = state;
  if (accepted?.round !== round || prepared?.round === round || !hasQuorum(prepares, round)) return;
  state.prepared = { ...accepted };
  effects.persist();
  broadcast({ type: 'Commit', ...accepted }, effects);
}

function changeRound(state: State, round: number, effects: ValidatorEffects): void {
  state.round = round;
  state.roundChanges = {};
  effects.persist();
  effects.setTimer('round', ...ROUND_TIMEOUT_MS);
  broadcast({ type: 'RoundChange', round, prepared: state.prepared }, effects);
}

function finalize(state: State, block: string, effects: ValidatorEffects): void {
  if (state.final === block) return;
  state.final = block;
  effects.persist();
  effects.cancelTimer('round');
}

/** No proposer lies, so all votes of a round are for one block. */
function hasQuorum(votes: Record<string, Vote>, round: number): boolean {
  return Object.values(votes).filter((vote) => vote.round === round).length >= QUORUM;
}

function proposerOf(round: number): string {
  return `n${((round - 1) % VALIDATORS) + 1}`;
}

function broadcast(message: Message, effects: ValidatorEffects): void {
  for (const node of effects.nodes) effects.send(node, message);
}

/** It remembers nothing, so all runs can share it. */
const terminationMonitor: Monitor = {
  afterEvent({ nodes, faultsPending, now, lastFaultAt }) {
    if (faultsPending > 0 || now - lastFaultAt < DEADLINE_US) return null;
    const running = nodes
      .filter(({ status }) => status === 'up')
      .map(({ id, state }) => ({ node: id, state: state as State }));
    if (running.length < QUORUM || running.some(({ state }) => state.final !== null)) return null;
    const facts = running.map(({ node, state }) => ({
      node,
      text: `${node} has prepared ${state.prepared?.block ?? 'nothing'}`,
    }));
    return { message: 'no block is final 5 s after the last fault', facts };
  },
  fork: () => terminationMonitor,
};

const termination: Invariant = {
  id: 'ibft/termination',
  kind: 'eventually',
  needsOnlyQuorum: true,
  title: 'if three validators run, one has a final block 5 s after the last fault',
  source: 'Saltini and Hyland-Wood, Correctness Analysis of IBFT, 2019',
  create: () => terminationMonitor,
};

export const invariants = [
  agreement<State>((state) => ({ 'height 1': state.final }), {
    id: 'ibft/agreement',
    source: 'EIP 650',
  }),
  termination,
];

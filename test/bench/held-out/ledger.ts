/**
 * A small BFT log, written as a user would: with no forgeries or early warnings of its own, and
 * with other shapes of messages than PBFT's. The leader collects two rounds of votes for one height
 * at a time, and a lock protects a value across rounds. It promises only agreement.
 */
import type {
  Effects,
  Invariant,
  Monitor,
  Protocol,
  Signature,
} from '../../../sim/engine/index.ts';

type Ballot = { step: 'lock' | 'decide'; round: number; height: number; value: string };
type Proof = Ballot & { votes: Signature[] };
type Message =
  | { type: 'Offer'; round: number; height: number; value: string; reason: Proof | null }
  | ({ type: 'Vote'; seal: Signature } & Ballot)
  | { type: 'Proven'; proof: Proof }
  | { type: 'Leave'; round: number; lock: Proof | null };
type Out = Effects<Message, 'patience'>;

interface State {
  round: number;
  log: string[];
  lock: Proof | null;
  /** The last round in which it has voted for, and made, an offer at this height. */
  voted: number;
  offered: number;
  /** The latest lock that it knows of. */
  best: Proof | null;
  queue: string[];
  tally: Record<string, Signature[]>;
  /** By node: the round that it asks for. */
  wishes: Record<string, number>;
  self: string;
  nodes: readonly string[];
}

const faults = ({ nodes }: State): number => Math.floor((nodes.length - 1) / 3);
const quorum = (state: State): number => state.nodes.length - faults(state);
const leader = ({ nodes, round }: State): string => nodes[round % nodes.length] as string;
const text = ({ step, round, height, value }: Ballot) => [step, round, height, value];

function toAll(message: Message, out: Out): void {
  for (const node of out.nodes) out.send(node, message);
}

function isProof(state: State, proof: Proof, out: Out): boolean {
  const valid = proof.votes.filter((vote) => out.verify(vote, text(proof)));
  return new Set(valid.map(({ signer }) => signer)).size >= quorum(state);
}

function isLock(state: State, proof: Proof, out: Out): boolean {
  return proof.height === state.log.length && isProof(state, proof, out);
}

function vote(state: State, ballot: Ballot, out: Out): void {
  out.persist();
  out.send(leader(state), { type: 'Vote', ...ballot, seal: out.sign(text(ballot)) });
}

function goOn(state: State, out: Out): void {
  const { round, log, best, queue } = state;
  const value = best?.value ?? queue.find((one) => !log.includes(one));
  if (value === undefined) return out.cancelTimer('patience');
  out.setTimer('patience', 200, 300);
  if (leader(state) !== state.self || state.offered >= round) return;
  state.offered = round;
  out.persist();
  toAll({ type: 'Offer', round, height: log.length, value, reason: best }, out);
}

function leave(state: State, round: number, out: Out): void {
  state.wishes[state.self] = round;
  toAll({ type: 'Leave', round, lock: state.lock }, out);
}

export const protocol: Protocol<State, Message, 'patience', object> = {
  name: 'ledger',
  paper: 'two rounds of votes with locks, after Tendermint and HotStuff',
  durable: ['round', 'log', 'lock', 'voted', 'offered'],
  start(durable, _options, { self, nodes }) {
    const kept = { round: 0, log: [], lock: null, voted: -1, offered: -1, ...durable };
    return { ...kept, best: kept.lock, queue: [], tally: {}, wishes: {}, self, nodes };
  },
  onRequest(state, { command }, out) {
    state.queue.push(JSON.stringify(command));
    goOn(state, out);
  },
  onTimer: { patience: (state, out) => leave(state, state.round + 1, out) },
  onMessage: {
    Offer(state, from, { round, height, value, reason }, out) {
      const { lock } = state;
      if (from !== leader(state) || round !== state.round || height !== state.log.length) return;
      if (state.voted >= round) return;
      if (lock !== null && lock.value !== value) {
        if (reason === null || reason.round <= lock.round) return;
        if (reason.value !== value || !isLock(state, reason, out)) return;
      }
      state.voted = round;
      vote(state, { step: 'lock', round, height, value }, out);
    },
    Vote(state, from, { step, round, height, value, seal }, out) {
      const ballot = { step, round, height, value };
      if (seal.signer !== from || !out.verify(seal, text(ballot))) return;
      const key = JSON.stringify(ballot);
      const known = state.tally[key] ?? [];
      if (known.some(({ signer }) => signer === from)) return;
      const votes = (state.tally[key] = [...known, seal]);
      if (votes.length === quorum(state))
        toAll({ type: 'Proven', proof: { ...ballot, votes } }, out);
    },
    Proven(state, _from, { proof }, out) {
      const { step, round, height, value } = proof;
      if (!isLock(state, proof, out)) return;
      if (step === 'decide') {
        state.log.push(value);
        Object.assign(state, { lock: null, best: null, voted: -1, offered: -1 });
        out.persist();
        goOn(state, out);
      } else if (round === state.round) {
        state.lock = state.best = proof;
        vote(state, { step: 'decide', round, height, value }, out);
      }
    },
    Leave(state, from, { round, lock }, out) {
      if (round <= state.round) return;
      const isLater = lock !== null && lock.round > (state.best?.round ?? -1);
      if (isLater && isLock(state, lock, out)) state.best = lock;
      state.wishes[from] = Math.max(round, state.wishes[from] ?? 0);
      const asking = Object.values(state.wishes).filter((wish) => wish >= round).length;
      if (asking > faults(state) && (state.wishes[state.self] ?? 0) < round)
        leave(state, round, out);
      if (asking < quorum(state)) return;
      state.round = round;
      out.persist();
      goOn(state, out);
    },
  },
  observe: (state) => ({
    role: leader(state) === state.self ? 'leader' : 'voter',
    epoch: state.round,
    leads: leader(state) === state.self,
    leader: leader(state),
    decided: state.log.length,
    applied: state.log.length,
    log: null,
    quorum: quorum(state),
  }),
};

const sameLogs: Monitor = {
  afterEvent({ nodes, correctNodes }, node) {
    const own = (nodes[node]?.state as State | null)?.log ?? [];
    for (const { id, state } of correctNodes) {
      const other = (state as State | null)?.log ?? [];
      const height = own.findIndex((value, i) => value !== (other[i] ?? value));
      if (height < 0) continue;
      return { message: `${nodes[node]?.id} and ${id} differ at height ${height}`, facts: [] };
    }
    return null;
  },
  fork: () => sameLogs,
};

export const invariants: Invariant[] = [
  {
    id: 'ledger/agreement',
    title: 'correct nodes decide the same value at each height',
    source: 'the definition of consensus',
    correctOnly: true,
    create: () => sameLogs,
  },
];

/** The ring store's mutants: one deliberate, documented bug each. */
import { overrideEffects, withMutants, type RuleMutant } from '../../common/index.ts';
import type { RingStore } from './index.ts';
import type { StoreState } from './state.ts';
import { paperRules, switchedRing, type AllRules } from './switches.ts';

const STORED = 'consistent-hashing/acknowledged-is-stored';
const AGREE = 'consistent-hashing/copies-agree';

const STAYS_STALE = 'ring-gossips-to-dead-owner';

/** Forgets the rounds with offers, and drops the answer to an old ring. */
function withoutSpread(original: RingStore): RingStore {
  const gossip: RingStore['onTimer']['gossip'] = (state: StoreState, effects, key) => {
    original.onTimer.gossip(state, effects, key);
    delete state.offerRounds;
  };
  const Handover: RingStore['onMessage']['Handover'] = (state, from, message, effects) => {
    const { ring } = state;
    const send: typeof effects.send = (to, answer) => {
      const isEmpty = answer.type === 'TakenOver' && answer.items.length === 0;
      if (!isEmpty || state.ring !== ring) effects.send(to, answer);
    };
    original.onMessage.Handover(state, from, message, overrideEffects(effects, { send }));
  };
  return {
    ...original,
    onMessage: { ...original.onMessage, Handover },
    onTimer: { ...original.onTimer, gossip },
  };
}

export const ringMutants: readonly RuleMutant<AllRules>[] = [
  {
    id: 'ring-concurrent-join',
    description:
      'After sending some keys to a joining node, a node deletes all keys that it no longer ' +
      'owns. No other node has them yet, and a second joining node receives nothing.',
    violates: [STORED],
    needs: ['clients', 'join'],
    minNodes: 2,
    sources: ['scylladb/scylladb#6005', 'scylladb/scylladb#2308'],
    rules: { keepsUntilTaken: false },
    script: {
      nodes: 2,
      options: { members: ['n1'], copies: 1, write_quorum: 1, read_quorum: 1 },
      steps: [
        'request n1 put k1 5',
        'request n2 join-ring',
        'deliver n1<-n2 Handover',
        'fire n1 gossip',
      ],
    },
  },
  {
    id: 'ring-old-confirmation',
    description: 'A copy counts as stored elsewhere although it was confirmed in an earlier ring.',
    violates: [STORED],
    needs: ['clients', 'join', 'delay'],
    minNodes: 2,
    sources: ['scylladb/scylladb#6005 (streams of an old ring)', 'DeCandia et al. 2007, §4.8'],
    rules: { counts: () => true },
    script: {
      nodes: 2,
      options: { members: ['n1'], copies: 1, write_quorum: 1, read_quorum: 1 },
      steps: [
        'request n1 put k1 5',
        'request n2 join-ring',
        'deliver n1<-n2 Handover',
        'fire n1 gossip',
        'deliver n2<-n1 Handover',
        'hold n1<-n2 TakenOver',
        'request n2 leave-ring',
        'deliver n1<-n2 Handover',
        'fire n2 gossip',
        'deliver n1<-n2 Handover',
        'deliver n2<-n1 TakenOver',
        'deliver n2<-n1 TakenOver',
        'deliver n2<-n1 TakenOver',
        'request n2 join-ring',
        'deliver n1<-n2 Handover',
        'deliver n1<-n2 TakenOver',
      ],
    },
  },
  {
    id: 'ring-last-arrival-wins',
    description: 'A replica keeps the version that arrives last instead of the newest one.',
    violates: [AGREE, STORED],
    needs: ['clients', 'reorder'],
    minNodes: 2,
    sources: ['Thomas, TODS 1979 (the rule that it breaks)', 'DeCandia et al. 2007, §4.4'],
    rules: { takes: () => true },
  },
  {
    id: 'ring-empty-deletes-all',
    description: 'A node that sees an empty ring deletes its keys, because no owner lacks them.',
    violates: [STORED],
    needs: ['clients', 'join'],
    minNodes: 2,
    sources: ['Schism 0.12.0'],
    rules: { keepsWithoutOwner: false },
    script: {
      nodes: 2,
      options: { members: ['n1'] },
      steps: [
        'request n1 put k1 5',
        'request n1 leave-ring',
        'deliver n2<-n1 Handover',
        'deliver n1<-n2 TakenOver',
      ],
    },
  },
  {
    id: 'ring-keeps-late-copy',
    description:
      'A node deletes keys only after a confirmation, so it keeps a copy that arrives later.',
    violates: [AGREE],
    needs: ['clients', 'join', 'delay', 'quiescence'],
    minNodes: 3,
    deep: true,
    sources: ['Schism 0.12.0'],
    rules: { deletesLateCopy: false },
    script: {
      nodes: 3,
      options: { members: ['n1'], copies: 1, write_quorum: 1, read_quorum: 1 },
      steps: [
        'request n3 put k1 1',
        'fire n3 resend',
        'deliver n1<-n3 Store',
        'hold n1<-n3 Store',
        'deliver n3<-n1 Stored',
        'request n2 join-ring',
        'deliver n1<-n2 Handover',
        'request n1 leave-ring',
        // The second confirmation arrives after n1 has deleted its copy.
        'fire n1 gossip',
        'fire n1 gossip',
        'run 40ms',
        'deliver n1<-n3 Store',
        'run 2s',
      ],
    },
  },
  {
    id: 'ring-first-answer',
    description: 'A read returns the first version that arrives instead of the newest one.',
    violates: ['consistent-hashing/reads-see-confirmed'],
    needs: ['clients', 'quorum'],
    minNodes: 3,
    sources: ['DeCandia et al. 2007, §4.5'],
    rules: { readerTakes: () => false },
  },
  {
    id: 'ring-quorum-exceeds-owners',
    description: 'A coordinator waits for W or R answers although the ring has fewer nodes.',
    violates: ['consistent-hashing/progress'],
    needs: ['clients', 'quorum', 'join'],
    minNodes: 2,
    sources: ['DeCandia et al. 2007, §4.5'],
    rules: { quorum: (wanted) => wanted },
  },
  {
    id: STAYS_STALE,
    description:
      'A node gossips only with owners that lack a copy, and does not answer an old ring. While ' +
      'an owner is down, a node that has missed a change never learns of it.',
    violates: ['consistent-hashing/rings-agree'],
    needs: ['clients', 'join', 'crash', 'final-crash'],
    minNodes: 3,
    deep: true,
    sources: ['Schism 0.13.0'],
    rules: {},
    script: {
      nodes: 3,
      options: { members: ['n1', 'n2'] },
      steps: [
        'crash n2',
        'request n1 put k1 1',
        'request n1 leave-ring',
        'drop n3<-n1 Handover',
        'run 10s',
      ],
    },
  },
];

/** The protocol with the given mutants applied. Every id must exist. */
export function mutatedRing(ids: readonly string[]): RingStore {
  const protocol = switchedRing(withMutants<AllRules>(paperRules, ringMutants, ids));
  return ids.includes(STAYS_STALE) ? withoutSpread(protocol) : protocol;
}

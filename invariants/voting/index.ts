/** `consensus/voting`: the rules that keep Paxos and PBFT safe across ballots. */
import { runFact } from '../../sim/engine/index.ts';
import type { Invariant, Monitor, RunFact } from '../../sim/engine/index.ts';
import { VotingMonitor, type VoteSource } from './monitor.ts';
import { Readings } from './readings.ts';

export { VOTING_FIELDS } from './fields.ts';
export type { VoteSource } from './monitor.ts';

export const voting = {
  id: 'consensus/voting',
  kind: 'always',
  title: 'promises and votes last, each vote is safe, and each decision has a quorum',
  source: 'Lamport, the specification Voting, and Byzantizing Paxos by Refinement',
  correctOnly: true,
} as const;

const KEYS_OF_VOTES = [
  'vote forgotten',
  'promise broken',
  'unsafe vote',
  'two values in a ballot',
  'vote without promises',
];

/** The keys of the violations that a run without a decision could have shown. */
function testedKeys({ hasBoundNode, hasBindingVote }: VotingMonitor): string[] {
  if (!hasBoundNode) return [];
  return ['promise forgotten', ...(hasBindingVote ? KEYS_OF_VOTES : [])];
}

/** `hintsFor` names the observed fields that may be misspelt. */
export function votingOf(
  source: VoteSource,
  hintsFor: (fields: readonly string[]) => string[],
): Invariant {
  const failing = (readings: Readings, hints: readonly string[] | null): Monitor => ({
    afterEvent(world, node) {
      const finding = readings.afterEvent(world, node);
      const { problems } = readings.likeliest;
      if (hints === null || problems.length > 0) {
        const state = world.nodes[node]?.state;
        const observed = state && source.observe(state, world);
        if (observed) hints = hintsFor(Object.keys(observed));
        const all = [...problems, ...(hints ?? [])].join('; ');
        if (observed && problems.length > 0) throw source.mistake(`for ${voting.id}, ${all}`);
      }
      const facts = finding && hints?.map((text) => ({ text }));
      return facts ? { ...finding, facts: [...finding.facts, ...facts] } : finding;
    },
    get judged() {
      return readings.likeliest.judged;
    },
    tallied() {
      const facts = (hints ?? []).map((hint) => runFact('rule-hint', { rule: voting.id, hint }));
      return [...facts, ...factsOf(readings), ...nullVotesIn(readings)];
    },
    fork: () => failing(readings.fork(), hints),
    hash: (place) => readings.hash(place),
  });
  return { ...voting, create: () => failing(new Readings([new VotingMonitor(source)]), null) };
}

function nullVotesIn({ likeliest }: Readings): RunFact[] {
  return likeliest.hasVoteForNull ? ['vote-for-null'] : [];
}

function factsOf({ likeliest: monitor, unconfirmed }: Readings): RunFact[] {
  if (unconfirmed !== null) {
    const { finding, condition } = unconfirmed;
    return [runFact('voting-unconfirmed', { rule: finding.key ?? '', condition })];
  }
  if (monitor.isExcused) {
    return [
      runFact('check-outcome', { invariant: voting.id, outcome: 'dropped', cause: 'excused' }),
    ];
  }
  return monitor.judged ? [] : testedKeys(monitor).map((key) => runFact('key-tested', key));
}

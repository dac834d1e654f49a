/** `consensus/voting` in its two forms: named by a test, and unasked. */
import { runFact } from '../../sim/engine/index.ts';
import type { Invariant, Monitor, RunFact, Warning, WorldView } from '../../sim/engine/index.ts';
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

const BROKEN = 'voting-rule-broken';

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
export function namedVoting(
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
      const doubts = [hints ?? [], readings.doubt ?? []].flat();
      const facts = doubts.map((hint) => runFact('rule-hint', { rule: voting.id, hint }));
      return [...facts, ...factsOf(readings.likeliest), ...nullVotesIn(readings)];
    },
    fork: () => failing(readings.fork(), hints),
    hash: (place) => readings.hash(place),
  });
  return { ...voting, create: () => failing(new Readings([new VotingMonitor(source)]), null) };
}

function dropped(cause: 'excused' | 'unasked'): RunFact {
  return runFact('check-outcome', { invariant: voting.id, outcome: 'dropped', cause });
}

function nullVotesIn({ likeliest }: Readings): RunFact[] {
  return likeliest.hasVoteForNull ? ['vote-for-null'] : [];
}

function factsOf(monitor: VotingMonitor): RunFact[] {
  if (monitor.isExcused) return [dropped('excused')];
  return monitor.judged ? [] : testedKeys(monitor).map((key) => runFact('key-tested', key));
}

/** It only warns, so the run goes on to any violation. It ignores fields of another shape. */
export function unaskedVoting(source: VoteSource): Invariant {
  const create = (): Monitor => new Warner(new Readings([new VotingMonitor(source)]), []);
  return { ...voting, isOnDemand: true, create };
}

class Warner implements Monitor {
  /** No result lists a check that cannot fail. */
  readonly judged = false;
  private monitor: Readings | null;
  private warnings: readonly Warning[];
  /** What the monitor had seen when it warned. */
  private lastFacts: readonly RunFact[] = [];

  constructor(monitor: Readings | null, warnings: readonly Warning[]) {
    this.monitor = monitor;
    this.warnings = warnings;
  }

  afterEvent(world: WorldView, node: number): null {
    if (this.monitor === null) return null;
    const finding = this.monitor.afterEvent(world, node);
    if (finding !== null) {
      this.warnings = [{ ...finding, id: BROKEN }];
      this.lastFacts = nullVotesIn(this.monitor);
    }
    if (finding !== null || this.monitor.likeliest.problems.length > 0) this.monitor = null;
    return null;
  }

  warningsSoFar(): readonly Warning[] {
    return this.warnings;
  }

  tallied(): readonly string[] {
    if (this.warnings.length > 0) return [dropped('unasked'), ...this.lastFacts];
    return this.monitor === null ? ['votes-unobserved'] : nullVotesIn(this.monitor);
  }

  fork(): Monitor {
    const copy = new Warner(this.monitor?.fork() ?? null, this.warnings);
    copy.lastFacts = this.lastFacts;
    return copy;
  }

  /** A warning adds no states to an exhaustive search. */
  hash(): number {
    return 0;
  }
}

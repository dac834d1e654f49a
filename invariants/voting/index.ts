/** `consensus/voting` in its two forms: named by a test, and unasked. */
import { runFact } from '../../sim/engine/index.ts';
import type { Invariant, Monitor, Warning, WorldView } from '../../sim/engine/index.ts';
import { VotingMonitor, type VoteSource } from './monitor.ts';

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

/** Throws if the observed fields have these problems, or further ones. */
type CheckFields = (problems: readonly string[], fields: readonly string[]) => void;

export function namedVoting(source: VoteSource, checkFields: CheckFields): Invariant {
  const failing = (monitor: VotingMonitor, hasChecked: boolean): Monitor => ({
    afterEvent(world, node) {
      const finding = monitor.afterEvent(world, node);
      if (hasChecked && monitor.problems.length === 0) return finding;
      const state = world.nodes[node]?.state;
      const observed = state && source.observe(state, world);
      if (observed) checkFields(monitor.problems, Object.keys(observed));
      hasChecked = Boolean(observed);
      return finding;
    },
    get judged() {
      return monitor.judged;
    },
    tallied() {
      if (monitor.isExcused) return ['voting-excused'];
      return monitor.judged ? [] : testedKeys(monitor).map((key) => runFact('key-tested', key));
    },
    fork: () => failing(monitor.fork(), hasChecked),
    hash: (place) => monitor.hash(place),
  });
  return { ...voting, create: () => failing(new VotingMonitor(source), false) };
}

/** It only warns, so the run goes on to any violation. It ignores fields of another shape. */
export function unaskedVoting(source: VoteSource): Invariant {
  return { ...voting, isOnDemand: true, create: () => new Warner(new VotingMonitor(source), []) };
}

class Warner implements Monitor {
  /** No result lists a check that cannot fail. */
  readonly judged = false;
  private monitor: VotingMonitor | null;
  private warnings: readonly Warning[];

  constructor(monitor: VotingMonitor | null, warnings: readonly Warning[]) {
    this.monitor = monitor;
    this.warnings = warnings;
  }

  afterEvent(world: WorldView, node: number): null {
    if (this.monitor === null) return null;
    const finding = this.monitor.afterEvent(world, node);
    if (finding !== null) this.warnings = [{ ...finding, id: BROKEN }];
    if (finding !== null || this.monitor.problems.length > 0) this.monitor = null;
    return null;
  }

  warningsSoFar(): readonly Warning[] {
    return this.warnings;
  }

  tallied(): readonly string[] {
    if (this.warnings.length > 0) return [BROKEN];
    return this.monitor === null ? ['votes-unobserved'] : [];
  }

  fork(): Monitor {
    return new Warner(this.monitor?.fork() ?? null, this.warnings);
  }

  /** A warning adds no states to an exhaustive search. */
  hash(): number {
    return 0;
  }
}

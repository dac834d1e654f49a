/**
 * What the exercises of each lesson promise, in their order, and what its restored run promises. A
 * pattern is matched against how the run ends (`outcome.ts`); `never` against every step.
 */
export interface Promised {
  readonly ends: RegExp;
  readonly never?: RegExp;
}

const ends = (pattern: RegExp, never?: RegExp): Promised => ({
  ends: pattern,
  ...(never && { never }),
});

export const promises: Readonly<Record<string, readonly Promised[]>> = {
  'first-election': [ends(/n2 leader t1 .* n5 /), ends(/^n1 leader t1/)],
  'split-vote': [ends(/n2 leader t2/, /leader t1|n1 candidate t2/)],
  'quorum-of-half': [ends(/n1 leader t1 .* n2 leader t1 .* n3 .* raft\/election-safety/)],
  'split-brain': [
    ends(/n3 leader t2 voted n3 \[no-op t1✓, x=1✓, /),
    ends(/^n1 leader t1 voted n1 \[no-op t1✓, x=1\].* n3 leader t2/, /n2 candidate/),
  ],
  'intro-picture': [ends(/n3 leader t2 voted n3 \[no-op t1✓, x=1✓, y=2✓, no-op t2✓\] \| holds$/)],
  'bug-old-heartbeat': [ends(/answers null +\| holds$/)],
  'bug-slow-clock': [ends(/answers null null \| history\/linearizable$/)],
  'bug-quorums-apart': [ends(/n2 leader 2.n2 \[acceptors✓, x=2✓\].* holds$/, /x=1✓/)],
  'bug-slow-peer': [ends(/(committed.*){2}holds$/, /aborted/)],
  'intro-why-replicate': [ends(/^n1 \[\] \| n2 \[k1: 1 by n1\].* answers null 1 \| holds$/)],
  'intro-majority': [ends(/answers null null \| history\/read-your-writes$/)],
  'intro-term': [ends(/x=1✓.* n3 follower t1 \[no-op t1✓, x=1\] \| raft\/state-machine-safety$/)],
  'intro-commit': [ends(/x=1✓.* n3 leader .*t1✓, no-op t2✓\] \| raft\/state-machine-safety$/)],
  'paxos-one-value': [ends(/x=1.*x=2.*x=2.* multi-paxos\/agreement$/)],
  'paxos-duel': [ends(/n3 leader 3.n3 \[x=2✓\] \| holds$/)],
  'paxos-holes': [ends(/n3 follower 2.n2 \[x=1✓, y=2✓, z=3✓\] \| holds$/)],
  'pbft-normal-case': [ends(/(x=1✓.*){3}n4 down/), ends(/n2 backup v0 \[x=1\]/, /✓/)],
  'pbft-three-f-plus-one': [
    ends(/n2 backup v0 \[x=1✓\] \| n3 backup v0 \[x=2✓\] \| pbft\/agreement$/),
  ],
  'pbft-commit-phase': [ends(/(v1 \[x=1✓, x=2✓\].*){3}holds$/)],
  'pbft-checkpoints': [ends(/^n1 primary v0 \[x=1✓, y=2✓\] \| n2 .*snapshot 2/, /z=3/)],
  'pbft-discarded-too-early': [ends(/(v1 \[snapshot 1\].*){3}holds$/, /x=2✓/)],
  'retried-and-applied-twice': [ends(/answers null "c2.1;" \| holds/)],
  'blocked-in-doubt': [ends(/n2 \[n1.1.1: aborted\] \| n3 \[n1.1.1: aborted\]/)],
  'read-your-writes': [ends(/answers null 1 .* holds$/)],
  'monotonic-reads': [ends(/answers .* holds$/)],
  'enough-is-never-enough': [ends(/stay.*stay/, /attack/), ends(/attack.*attack.* holds$/)],
  'clock-set-back': [ends(/latest: 6\.n1\.0\] \| holds$/)],
  'vote-forgotten': [ends(/^n1 leader t1 .* n2 follower t1 voted n1 .* holds$/, /n3 leader/)],
  'late-message-cuts': [ends(/n2 leader t2 voted n2 \[no-op t1✓, .* holds$/)],
  'acknowledged-too-early': [ends(/^n1 leader t2 voted n1 \[no-op t1, .* holds$/)],
  'equivocating-primary': [ends(/n2 backup v0 \[x=1✓\].*x=2✓.*x=2✓.* pbft\/agreement/)],
  'answer-before-question': [ends(/n3 \[where\?✓, here!✓\]/, /n3 \[here!✓/)],
  'figure-8': [
    ends(/n3 follower t5 \[no-op t2, x=1, no-op t4\].* n5 candidate t5/, /n5 leader t5/),
  ],
  'learner-counted': [ends(/n3 leader t2 voted n3 \[no-op t1✓, learn n4, .* holds$/)],
  'snapshot-from-the-past': [ends(/n3 follower t1 \[snapshot 1\] \| holds$/)],
  'membership-one-step': [ends(/n2 candidate t2 .* n4 leader t2 .* holds$/, /n2 leader/)],
  'membership-joint': [ends(/n2 leader t2 .* n4 leader t2 .* raft\/election-safety/)],
  'three-phase-commit-partition': [ends(/committed.*committed\] \| n3 down/, /aborted/)],
};

const onlyN1Leads = ends(/^n1 leader t1 .* n2 follower t1 voted n1 /, /n3 leader/);
const readWaits = ends(/answers null +\|/);

export const cures: Readonly<Record<string, Promised>> = {
  'quorum-of-half': ends(/n1 candidate .* n2 candidate/, /leader/),
  'vote-forgotten': onlyN1Leads,
  'term-forgotten': onlyN1Leads,
  'vote-from-the-past': ends(/n2 candidate t2 /, /n2 leader/),
  'retried-and-applied-twice': ends(/(append k2=c2.1;✓, ){2}.* answers null "c2.1;" /),
  'gap-in-the-log': ends(/x=1\] \| n2 follower t1 voted n1 \[\]/),
  'short-log-wins': ends(/n2 candidate t2 .* n3 follower t2 \[no-op t1\]/, /n2 leader/),
  'leader-tidies-up': ends(/n2 leader t2 voted n2 \[no-op t1, no-op t2\]/),
  'late-message-cuts': ends(/n2 leader t2 voted n2 \[no-op t1, /),
  'acknowledged-too-early': ends(/^n1 leader t2 voted n1 \[no-op t2\]/, /t1✓/),
  'figure-8': ends(/n3 follower t5 voted n5 \[no-op t2, no-op t3\]/, /x=1✓/),
  'commit-beyond-proof': ends(/^n1 follower t2 \[no-op t1\]/),
  'learner-counted': ends(/n3 leader t2 voted n3 \[no-op t1✓, no-op t2✓\]/, /learn n4✓/),
  'snapshot-from-the-past': ends(/n3 follower t1 \[snapshot 2\]/),
  'membership-one-step': ends(/n2 leader t2 /, /n4 leader/),
  'single-change-2015': ends(/n1 leader t1 .* n2 leader t2/, /add n5|remove n1|✓/),
  'paxos-adopt': ends(/n3 leader 1.n3 \[x=1✓, x=2✓\]/),
  'paxos-holes': ends(/n2 leader 2.n2 \[no-op✓, y=2✓, z=3✓\]/, /x=1✓/),
  'paxos-promise-forgotten': ends(/^n1 follower .*x=2✓/, /x=1✓/),
  'pbft-three-f-plus-one': ends(/n3 backup v0 \[x=2\] \| n4 backup v0 \[x=1✓\]/, /x=2✓/),
  'pbft-view-change': ends(/(v1 \[x=1✓, x=2✓\].*){3}/),
  'pbft-commit-phase': ends(/(x=2✓.*){3}n4 backup v0 \[x=1\]/),
  'pbft-discarded-too-early': ends(/n2 primary v1 \[x=1✓, x=2✓\]/),
  'heuristic-decision': ends(/n2 \[n1.1.1: aborted\] \| n3 \[n1.1.1: aborted\]/, /committed/),
  'clock-set-back': ends(/latest: 8\.n1\.1\]/),
  'money-in-flight-lost': ends(/recorded: 100, recorded late: 10.*recorded: 90.*recorded: 100/),
  'bug-old-heartbeat': readWaits,
  'bug-slow-clock': readWaits,
  'bug-quorums-apart': ends(/x=1✓.* n2 candidate /, /x=2/),
  'bug-slow-peer': ends(/(committed.*){2}/, /aborted/),
};

/** How long to wait for whom: timeouts and heartbeats, each by a rule. */
import type { ValueRule } from './value-rule.ts';
import type { Acting } from './groups.ts';
import { familyOf, type ProtocolName } from './protocols.ts';
import { isWide, roundTripMs } from './situation.ts';
import { MOST_VOTERS } from './tolerance.ts';

interface Timing {
  readonly timeout: ValueRule;
  readonly heartbeat: ValueRule;
}

export function timingOf(protocol: ProtocolName): Timing {
  switch (familyOf(protocol)) {
    case 'liars':
      return { timeout: viewChange, heartbeat: status };
    case 'quorum':
      return { timeout: request, heartbeat: noHeartbeat };
    case 'saga':
      return { timeout: request, heartbeat: noDetector };
    case 'snapshots':
      return { timeout: lockAge, heartbeat: askAgain };
    case 'ring':
    case 'everywhere':
      return { timeout: request, heartbeat: gossip };
    case 'leader':
    case 'primary':
    case 'directory':
    case 'shards':
      return { timeout: detector, heartbeat: third };
  }
}

/** The least that the specification and Raft's paper recommend for an election timeout. */
const LEAST_TIMEOUT_MS = 150;

/** Round trips within the timeout of whoever waits for a leader. */
const TRIPS = 10;

/** So much time for each voter that two seldom stand for election within one round trip. */
function splitMs(acting: Acting): number {
  return (TRIPS * roundTripMs(acting) * acting.group) / MOST_VOTERS;
}

const detector: ValueRule = {
  rule: 'order-of-magnitude-above-broadcast',
  source:
    'Ongaro and Ousterhout 2014, §5.6 and §9.3; etcd manual, Tuning (10 round trips, for variance)',
  value: (acting) =>
    Math.max(LEAST_TIMEOUT_MS, Math.ceil(TRIPS * roundTripMs(acting)), Math.ceil(splitMs(acting))),
  because: (acting) => {
    const least = detector.value(acting);
    const drawn = `drawn from ${least} to ${2 * least} ms`;
    const trips = `${TRIPS} round trips of ${roundTripMs(acting)} ms`;
    if (acting.group > MOST_VOTERS) {
      const voters = `of ${acting.group} voters seldom two stand at once`;
      return `${drawn}: more than ${trips}, so that ${voters}`;
    }
    const isLeast = TRIPS * roundTripMs(acting) < LEAST_TIMEOUT_MS;
    return isLeast ? `${drawn}: ${trips} would be less than is usual` : `${drawn}: ${trips}`;
  },
};

const third: ValueRule = {
  rule: 'two-heartbeats-may-be-lost',
  source: 'Ongaro and Ousterhout 2014, §5.2; specification (150-300 ms)',
  value: (acting) => Math.max(1, Math.floor(detector.value(acting) / 3)),
  because: () => 'a third of the least timeout: two may be lost in a row before anybody is missed',
};

const viewChange: ValueRule = {
  rule: 'wait-for-a-request-and-more',
  source: 'Castro and Liskov, OSDI 1999, §4.4 and §4.5.2 (each change in a row doubles it)',
  value: (acting) => Math.max(LEAST_TIMEOUT_MS, Math.ceil(TRIPS * roundTripMs(acting))),
  because: (acting) =>
    'a request takes five message delays until it is executed; a backup that has waited ' +
    `${viewChange.value(acting)} ms for one gives the primary up`,
};

const status: ValueRule = {
  rule: 'say-what-is-missing',
  source: "Castro's thesis, §5.2 (status messages)",
  value: (acting) => Math.max(1, Math.floor(viewChange.value(acting) / 3)),
  because: () => 'a node that misses something says so thrice before anybody gives the primary up',
};

/** Round trips that whoever asks waits for an answer; between regions they vary more. */
function answerTrips(acting: Acting): number {
  return isWide(acting) ? 6 : 3;
}

const LEAST_REQUEST_MS = 50;

const request: ValueRule = {
  rule: 'ask-again',
  source: 'Jacobson, SIGCOMM 1988 (a timeout well above the round trip)',
  value: (acting) =>
    Math.max(LEAST_REQUEST_MS, Math.ceil(answerTrips(acting) * roundTripMs(acting))),
  because: (acting) =>
    `who has not answered within ${request.value(acting)} ms is asked again: ` +
    `${answerTrips(acting)} round trips of ${roundTripMs(acting)} ms, at least ` +
    `${LEAST_REQUEST_MS} ms`,
};

const lockAge: ValueRule = {
  rule: 'old-locks-are-left-behind',
  source: 'Peng and Dabek, OSDI 2010 (Percolator), §2.2',
  value: (acting) => viewChange.value(acting),
  because: (acting) =>
    `a commit takes four round trips of ${roundTripMs(acting)} ms; a lock that is older than ` +
    `${lockAge.value(acting)} ms belongs to somebody who has crashed`,
};

const askAgain: ValueRule = {
  rule: 'ask-again-before-that',
  source: 'Jacobson, SIGCOMM 1988 (a timeout well above the round trip)',
  value: (acting) => status.value(acting),
  because: () => 'who has not answered is asked twice more before a lock counts as left behind',
};

const noHeartbeat: ValueRule = {
  rule: 'nobody-leads',
  source: 'Attiya, Bar-Noy and Dolev, JACM 1995',
  value: () => 0,
  because: () => 'nobody leads, so nobody is missed: there are no heartbeats',
};

const noDetector: ValueRule = {
  rule: 'a-late-step-is-tried-again',
  source: 'Garcia-Molina and Salem, SIGMOD 1987, §5',
  value: () => 0,
  because: () => 'a step that does not answer is tried again or compensated: no heartbeats',
};

const gossip: ValueRule = {
  rule: 'gossip-once-a-round-trip',
  source: 'Demers et al., PODC 1987',
  value: (acting) => Math.ceil(roundTripMs(acting)),
  because: ({ group }) =>
    `what one of ${group} nodes knows reaches the others in about ${rounds(group)} such rounds`,
};

/** How often a number that is known doubles until all know it. */
function rounds(nodes: number): number {
  return Math.max(1, Math.ceil(Math.log2(Math.max(2, nodes))));
}

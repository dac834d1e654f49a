/** Rules for `timeout_ms` and `heartbeat_ms`. */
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

/** The shortest election timeout that the Raft paper recommends. */
const LEAST_TIMEOUT_MS = 150;

/** The number of round trips in a failure detector's timeout. */
const TRIPS = 10;

/** Grows the timeout with the number of voters, so that split votes stay rare. */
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
    const drawn = `chosen at random between ${least} and ${2 * least} ms`;
    const trips = `${TRIPS} round trips of ${roundTripMs(acting)} ms`;
    if (acting.group > MOST_VOTERS) {
      const voters = `two of the ${acting.group} voters rarely start an election at once`;
      return `${drawn}; the minimum is more than ${trips}, so that ${voters}`;
    }
    const isLeast = TRIPS * roundTripMs(acting) < LEAST_TIMEOUT_MS;
    return isLeast
      ? `${drawn}, the usual range; ${trips} would be shorter`
      : `${drawn}; the minimum is ${trips}`;
  },
};

const third: ValueRule = {
  rule: 'two-heartbeats-may-be-lost',
  source: 'Ongaro and Ousterhout 2014, §5.2',
  value: (acting) => Math.max(1, Math.floor(detector.value(acting) / 3)),
  because: () =>
    'a third of the minimum timeout, so that a lost heartbeat does not trigger a failover',
};

const viewChange: ValueRule = {
  rule: 'wait-for-a-request-and-more',
  source: 'Castro and Liskov, OSDI 1999, §4.4 and §4.5.2 (each change in a row doubles it)',
  value: (acting) => Math.max(LEAST_TIMEOUT_MS, Math.ceil(TRIPS * roundTripMs(acting))),
  because: (acting) =>
    'executing a request takes five message delays; a backup starts a view change after waiting ' +
    `${viewChange.value(acting)} ms`,
};

const status: ValueRule = {
  rule: 'say-what-is-missing',
  source: "Castro's thesis, §5.2 (status messages)",
  value: (acting) => Math.max(1, Math.floor(viewChange.value(acting) / 3)),
  because: () =>
    'a third of the timeout, so that a node can request missing messages before a view change ' +
    'starts',
};

/** A request timeout, in round trips. Latency varies more between regions. */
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
    `a request is resent after ${request.value(acting)} ms without a reply: ` +
    `${answerTrips(acting)} round trips of ${roundTripMs(acting)} ms, but at least ` +
    `${LEAST_REQUEST_MS} ms`,
};

const lockAge: ValueRule = {
  rule: 'old-locks-are-left-behind',
  source: 'Peng and Dabek, OSDI 2010 (Percolator), §2.2',
  value: (acting) => viewChange.value(acting),
  because: (acting) =>
    `a commit takes four round trips of ${roundTripMs(acting)} ms; the owner of a lock older ` +
    `than ${lockAge.value(acting)} ms is presumed to have crashed`,
};

const askAgain: ValueRule = {
  rule: 'ask-again-before-that',
  source: 'Jacobson, SIGCOMM 1988 (a timeout well above the round trip)',
  value: (acting) => status.value(acting),
  because: () => 'an unanswered request is resent twice before its locks expire',
};

const noHeartbeat: ValueRule = {
  rule: 'nobody-leads',
  source: 'Attiya, Bar-Noy and Dolev, JACM 1995',
  value: () => 0,
  because: () => 'the protocol has no leader, so it needs no heartbeats',
};

const noDetector: ValueRule = {
  rule: 'a-late-step-is-tried-again',
  source: 'Garcia-Molina and Salem, SIGMOD 1987, §5',
  value: () => 0,
  because: () => 'an unanswered step is retried or compensated, so no heartbeats are needed',
};

const gossip: ValueRule = {
  rule: 'gossip-once-a-round-trip',
  source: 'Demers et al., PODC 1987',
  value: (acting) => Math.ceil(roundTripMs(acting)),
  because: ({ group }) =>
    `the gossip interval is one round trip; an update reaches all ${group} nodes in about ` +
    `${rounds(group)} rounds`,
};

/** The number of gossip rounds, if the set of informed nodes doubles in each. */
function rounds(nodes: number): number {
  return Math.max(1, Math.ceil(Math.log2(Math.max(2, nodes))));
}

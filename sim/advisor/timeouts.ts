/** Rules for `timeout_ms` and `heartbeat_ms`. */
import type { ValueRule } from './value-rule.ts';
import type { Participants } from './groups.ts';
import { familyOf, type ProtocolName } from './protocols.ts';
import { isMultiRegion, roundTripMs } from './situation.ts';
import { MAX_VOTERS } from './tolerance.ts';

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
      return { timeout: gossipRequest, heartbeat: gossip('only the changes to the ring') };
    case 'everywhere':
      return {
        timeout: gossipRequest,
        heartbeat: gossip('only changes, to a few fixed neighbours'),
      };
    case 'leader':
    case 'primary':
    case 'directory':
    case 'shards':
      return { timeout: detector, heartbeat: third };
  }
}

/** The shortest election timeout that the Raft paper recommends. */
const MIN_TIMEOUT_MS = 150;

/** The number of round trips in a failure detector's timeout. */
const TRIPS = 10;

/** Grows the timeout with the number of voters, so that split votes stay rare. */
function splitMs(participants: Participants): number {
  return (TRIPS * roundTripMs(participants) * participants.group) / MAX_VOTERS;
}

const detector: ValueRule = {
  rule: 'order-of-magnitude-above-broadcast',
  source:
    'Ongaro and Ousterhout 2014, §5.6 and §9.3; etcd manual, Tuning (10 round trips, for variance)',
  value: (participants) =>
    Math.max(
      MIN_TIMEOUT_MS,
      Math.ceil(TRIPS * roundTripMs(participants)),
      Math.ceil(splitMs(participants)),
    ),
  because: (participants) => {
    const least = detector.value(participants);
    const drawn = `chosen at random between ${least} and ${2 * least} ms`;
    const trips = `${TRIPS} round trips of ${roundTripMs(participants)} ms`;
    if (participants.group > MAX_VOTERS) {
      const voters = `two of the ${participants.group} voters rarely start an election at once`;
      return `${drawn}; the minimum is more than ${trips}, so that ${voters}`;
    }
    const isLeast = TRIPS * roundTripMs(participants) < MIN_TIMEOUT_MS;
    return isLeast
      ? `${drawn}, the usual range; ${trips} would be shorter`
      : `${drawn}; the minimum is ${trips}`;
  },
};

const third: ValueRule = {
  rule: 'two-heartbeats-may-be-lost',
  source: 'Ongaro and Ousterhout 2014, §5.2',
  value: (participants) => Math.max(1, Math.floor(detector.value(participants) / 3)),
  because: () =>
    'a third of the minimum timeout, so that a lost heartbeat does not trigger a failover',
};

const viewChange: ValueRule = {
  rule: 'wait-for-a-request-and-more',
  source: 'Castro and Liskov, OSDI 1999, §4.4 and §4.5.2 (each change in a row doubles it)',
  value: (participants) => Math.max(MIN_TIMEOUT_MS, Math.ceil(TRIPS * roundTripMs(participants))),
  because: (participants) =>
    'executing a request takes five message delays; a backup starts a view change after waiting ' +
    `${viewChange.value(participants)} ms`,
};

const status: ValueRule = {
  rule: 'say-what-is-missing',
  source: "Castro's thesis, §5.2 (status messages)",
  value: (participants) => Math.max(1, Math.floor(viewChange.value(participants) / 3)),
  because: () =>
    'a third of the timeout, so that a node can request missing messages before a view change ' +
    'starts',
};

/** A request timeout, in round trips. Latency varies more between regions. */
function answerTrips(participants: Participants): number {
  return isMultiRegion(participants) ? 6 : 3;
}

const MIN_REQUEST_MS = 50;

const request: ValueRule = {
  rule: 'ask-again',
  source: 'Jacobson, SIGCOMM 1988 (a timeout well above the round trip)',
  value: (participants) =>
    Math.max(MIN_REQUEST_MS, Math.ceil(answerTrips(participants) * roundTripMs(participants))),
  because: (participants) =>
    `a request is resent after ${request.value(participants)} ms without a reply: ` +
    `${answerTrips(participants)} round trips of ${roundTripMs(participants)} ms, but at least ` +
    `${MIN_REQUEST_MS} ms`,
};

const lockAge: ValueRule = {
  rule: 'old-locks-are-left-behind',
  source: 'Peng and Dabek, OSDI 2010 (Percolator), §2.2',
  value: (participants) => viewChange.value(participants),
  because: (participants) =>
    `a commit takes four round trips of ${roundTripMs(participants)} ms; the owner of a lock ` +
    `older than ${lockAge.value(participants)} ms is presumed to have crashed`,
};

const askAgain: ValueRule = {
  rule: 'ask-again-before-that',
  source: 'Jacobson, SIGCOMM 1988 (a timeout well above the round trip)',
  value: (participants) => status.value(participants),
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

/** Beyond this size, gossip that describes every node is most of the traffic. */
const MOST_NODES_FOR_FULL_GOSSIP = 9;

export function needsBoundedGossip({ nodes }: Participants): boolean {
  return nodes > MOST_NODES_FOR_FULL_GOSSIP;
}

/** Each doubling of the cluster beyond this size adds a round trip to the gossip interval. */
const MOST_NODES_FOR_FAST_GOSSIP = 32;

/** Dynamo's interval. Only a slow network calls for a longer one. */
const SLOW_GOSSIP_MS = 1000;

function gossipMs(participants: Participants): number {
  const tripMs = roundTripMs(participants);
  const doublings = rounds(participants.nodes) - rounds(MOST_NODES_FOR_FAST_GOSSIP);
  return Math.ceil(Math.max(tripMs, Math.min((1 + doublings) * tripMs, SLOW_GOSSIP_MS)));
}

/** As with heartbeats, two messages may be lost within one timeout. */
const GOSSIPS_PER_TIMEOUT = 3;

function isStretched(participants: Participants): boolean {
  return gossipMs(participants) > Math.ceil(roundTripMs(participants));
}

const gossipRequest: ValueRule = {
  ...request,
  value: (participants) =>
    isStretched(participants)
      ? Math.max(request.value(participants), GOSSIPS_PER_TIMEOUT * gossipMs(participants))
      : request.value(participants),
  because: (participants) =>
    gossipRequest.value(participants) === request.value(participants)
      ? request.because(participants)
      : `a request is resent after ${gossipRequest.value(participants)} ms without a reply: ` +
        `${GOSSIPS_PER_TIMEOUT} gossip intervals`,
};

/** `bounded` is what a node of a large cluster sends. */
function gossip(bounded: string): ValueRule {
  return {
    rule: 'gossip-once-a-round-trip',
    source: 'Demers et al., PODC 1987',
    value: gossipMs,
    because(participants) {
      const { group, nodes } = participants;
      const stretch = isStretched(participants)
        ? `, plus one for each doubling beyond ${MOST_NODES_FOR_FAST_GOSSIP} nodes, up to ` +
          `${SLOW_GOSSIP_MS} ms`
        : '';
      const content = needsBoundedGossip(participants)
        ? `. With ${nodes} nodes, send ${bounded}`
        : '';
      return (
        `the gossip interval is one round trip${stretch}; an update reaches all ${group} nodes ` +
        `in about ${rounds(group)} rounds${content}`
      );
    },
  };
}

/** The number of gossip rounds, if the set of informed nodes doubles in each. */
function rounds(nodes: number): number {
  return Math.max(1, Math.ceil(Math.log2(Math.max(2, nodes))));
}

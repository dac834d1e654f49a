/** The odds of an attack, each with the reason for the choice that it makes. */

/** Probabilities of the plan, in percent. */
export const PERCENT = {
  /** A class with attackers gets a scripted run in place of these plans. */
  scripted: 82,
  /** These plans seldom take a chain to another view. */
  scriptedChain: 95,
  /** Before its run, a copy of a class must decide while its attackers misbehave throughout. */
  underAttack: 12,
  /** A run has restarts. Without lies, they are the main way to make a node break its word. */
  restarts: 60,
  restartsBesideLies: 25,
  /** In such a run, each member of a quorum restarts. Often several must forget together. */
  restartOfMember: 65,
  /** The plan with two leaders, which needs no lie, and so is rare where nodes can lie. */
  rivalLeaders: 50,
  rivalLeadersBesideLies: 10,
  /** The older of the two leaders has not been heard either, so its proposals are still open. */
  bothUnheard: 50,
  /** Earlier decisions give the attackers material, but make the run longer. */
  filledLog: 20,
  /** A forgery cannot compute a digest, so it takes a class's other value from an earlier round. */
  earlierValue: 60,
  /** Only a leader can equivocate in the first stage, or ignore evidence in a later one. */
  attackerLeadsFirst: 35,
  attackerLeadsNext: 40,
  /** An attacker that leads needs a second value to equivocate. */
  secondRequest: 70,
  /** An attacker that leads a class only equivocates. Without a change of view, few runs can. */
  twoProposals: 40,
  /** The votes for its first proposal arrive before the second one. */
  votesFirst: 50,
  /** Each quorum meets another instance of the attackers, which needs no forgery. */
  twins: 25,
  /** A stage has all nodes, as a fast path may require. */
  wholeCluster: 10,
  /** The quorum avoids the nodes that have decided most, which would tell it the decision. */
  laggingQuorum: 85,
  /** A stage ends before its decision, and so leaves votes and locks behind. */
  cutShort: 40,
  /** A quorum without a leader elects one, or it would seldom decide. */
  election: 90,
  /** A later quorum replaces its leader, who would remember its own proposal. */
  leaderChange: 75,
  /** Before a change of leader, each node gets a request of its own, or else all get the same. */
  separateRequests: 30,
  sharedRequest: 40,
  /** Held messages reach one node. More often than not, they would repair the error. */
  lateMessages: 10,
  /** An attacker sends a message that its role never sends. Most receivers check the role. */
  unpromptedLie: 15,
  /** Heartbeats and retransmissions let nodes catch up. */
  timer: 25,
};

/** The plan draws one entry of a list. */
export const COUNTS = {
  /** Two quorums suffice to disagree. More are needed to set an old lock against a new one. */
  stages: [2, 2, 2, 3, 3, 4],
  /** Rounds of requests that fill the log. A few reach the first checkpoint of a small interval. */
  earlierRounds: [1, 2, 3, 4],
  /** Requests in one round. With two, a leader has two positions open. */
  requests: [1, 1, 1, 2],
  /** When the plan continues another run, only messages of this many last events arrive. */
  recentEvents: [0, 8, 32, Infinity],
};

/** Limits of the plan for a class with attackers. */
export const MOST = {
  /** Its timer may only count ticks, so a timeout fires it this many times. */
  ticks: 8,
};

/** Probabilities of lies, in percent. */
export const LIE_PERCENT = {
  /** A forgery is any edit, and not a change of what the message claims. */
  anyEdit: 35,
  /** A run repeats its lies under every name, which multiplies their cost. */
  impersonation: 10,
  /**
   * The true message is sent too, in case a receiver accepts both. That would undo an aimed lie.
   */
  truthBeside: 35,
  truthBesideAimed: 10,
  /** A class mostly rejects false evidence, and without the truth its quorum would then stall. */
  truthBesideUntried: 70,
};

/**
 * The percentage of messages that are forged, by what they hold. A stage draws one entry of each
 * list. A false plain vote mostly just keeps a quorum from forming.
 */
export const LIE_SHARES = {
  evidence: [0, 100, 100, 100],
  values: [0, 100, 100],
  plain: [0, 0, 0, 50],
  /** The messages of a correct leader before which a class gets a rival one. */
  forestalled: [0, 50],
};

export type KindOfLies =
  | 'borrowed'
  | 'forged'
  | 'edited'
  | 'unsigned'
  | 'far'
  | 'repeated'
  | 'malformed';

/** The draws of a scripted run: probabilities in percent, and lists of which it takes one entry. */
export const SCRIPT = {
  /** A run has one kind. Nothing after a malformed lie can fail a test, so those are rare. */
  kinds: [
    ...Array.from({ length: 10 }, () => 'borrowed' as const),
    ...Array.from({ length: 7 }, () => 'edited' as const),
    'repeated',
    'repeated',
    'malformed',
  ],
  /** A chain has few kinds of messages, and its safety rests on the certificates in them. */
  forged: { chain: 50, other: 10 },
  far: 4,
  /** Only if a proposal or a vote has a field that its signature leaves out. */
  unsigned: { chain: 12, other: 6 },
  /** Such a lie arrives before the true message. */
  unsignedFirst: 30,
  /** Views change until an attacker leads one, because only a leader's lies are followed. */
  attackerLeads: { borrowed: 70, edited: 35, malformed: 25 },
  /** It may also lie later about the view that it has led. */
  viewAfterAttacker: { borrowed: 50, edited: 15, malformed: 0 },
  views: [1, 2, 2, 2, 3],
  /** Borrowed messages fit best at the first position. A few rounds reach a checkpoint. */
  earlierRounds: [0, 0, 0, 0, 0, 0, 0, 0, 1, 3],
  /** In place of all views, a node that has missed a few rounds hears only the attackers. */
  laggard: { borrowed: 14, edited: 5, malformed: 10 },
  /** Or that node gets those rounds late, with the votes before the proposals. */
  lateRounds: { borrowed: 10, edited: 0, malformed: 0 },
  /** Only the attackers get a phase of the first view, so only they have its evidence. */
  attackersAlone: { borrowed: 0, edited: 50, malformed: 0 },
  /** A cut of the last phase leaves locks, and one of the phase before it leaves few. */
  phases: [0, 0, 0, 0, 1, 1, 1, 2],
  reaches: ['none', 'none', 'none', 'attackers', 'one', 'one and attackers', 'all but one'],
  /** No view decides, so the check of progress meets the locks that the lies have left. */
  onlyLocks: { borrowed: 0, edited: 65, malformed: 0 },
  /** The quorum then needs the attackers' messages. */
  oneAway: 50,
  furtherRequest: 40,
  /** The runs that end with a check of progress, if the test names it. */
  progress: {
    borrowed: 25,
    forged: 35,
    edited: 100,
    unsigned: 50,
    far: 100,
    repeated: 100,
    malformed: 0,
  },
} as const;

/** Probabilities of borrowed lies, in percent, for each true message or view. */
export const BORROWED_LIES = {
  /** A backup's message with evidence, unless it has led a view: only then can it forge a lock. */
  beforeLeading: 20,
  wrongRole: 50,
  unasked: 35,
  truthFirst: 45,
  /** If another view follows, the true message that begins an attacker's view never arrives. */
  withheld: 80,
};

/** The draws of edited lies: counts for one true message, probabilities in percent, and lists. */
export const EDITED_LIES = {
  mostOmissions: 3,
  mostSpoiled: 2,
  mostMalformed: 6,
  earlyVote: 80,
  /** A receiver may take such a lie in place of the truth, and a quorum may then fail to form. */
  anyEdit: 15,
  /** One node is alone in a far view, or all wait there for a leader that is an attacker. */
  farVictims: [1, Infinity],
  /** No view follows the last one, and a timeout that grows with it overflows. */
  farViews: [2000, Number.MAX_SAFE_INTEGER],
};

/** The draws of forged proofs: a count, and probabilities in percent. */
export const FORGED_PROOFS = {
  /** The claims in place of one message. Each has about six proofs. */
  claims: 2,
  /** After its false proofs, a leader proposes with a true one that is too old. */
  stale: 50,
  /** A message that is no phase gets lies, or is sent unasked at the start of a view. */
  besidePhases: 35,
  unasked: 60,
} as const;

export type KindOfCut =
  | 'none'
  | 'lone decision'
  | 'unheard leader'
  | 'bare quorums'
  | 'hidden quorum'
  | 'lone leader'
  | 'lost phase'
  | 'one leaves';

/** The draws of timed views: probabilities in percent, counts, and lists with one entry drawn. */
export const TIMED = {
  /** The runs that have timed views, for a chain and for another class that proposes by a timer. */
  share: { chain: 95, timedProposal: 50 },
  /** A run draws a list, and each view one entry of it. Nodes that vote to leave need a quorum. */
  cuts: {
    votes: [
      ['bare quorums'],
      ['bare quorums'],
      ['bare quorums', 'bare quorums', 'bare quorums', 'none', 'one leaves', 'lost phase'],
    ],
    timeouts: [
      ['none', 'none', 'none', 'one leaves'],
      ['none', 'lone leader'],
      ['none', 'none', 'lone leader', 'lost phase', 'one leaves', 'bare quorums'],
    ],
  },
  /** Or one node decides in one view, and no leader is heard but one that may ignore the locks. */
  loneDecision: 40,
  /** Or the first view leaves votes for a value that no one locks, as material for later lies. */
  hiddenQuorum: { votes: 50, timeouts: 15 },
  /** Each node has requests of its own, or the next leader would propose the same value again. */
  separateRequests: 75,
  /** Decisions before the first view that goes wrong, and those that a long run adds. */
  earlierDecisions: [0, 0, 0, 1, 1, 2],
  ofLongRun: 4,
  laggard: 30,
  late: [0, 0, 40],
  restarts: [0, 0, 10],
  /** A node that is away stays so for another view. */
  staysAway: 50,
  /** A phase that is lost still reaches one node. */
  oneIsReached: 60,
  /** With a vote for nil among them, a bare quorum is none for the proposal. */
  missesProposal: 85,
  /** All nodes miss the same voter, who alone then has a quorum. */
  sameUnheard: 60,
  hearsAll: 20,
  /** The latest held messages for one node that arrive late. */
  mostLate: 8,
  /** A view in which timers have sent something this often is stuck. */
  timeoutsPerNode: 3,
  mostRescues: 2,
} as const;

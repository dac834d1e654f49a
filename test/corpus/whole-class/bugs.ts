/** The bugs that each class can be given. `holder` is the function that holds the bug. */

export const RAFT_BUGS = {
  'vote-not-stored': {
    breaks: 'safety',
    area: 'core',
    holder: 'onRequestVote',
    harm: 'A server votes again after a restart, so a term has two leaders.',
  },
  'vote-counted-twice': {
    breaks: 'safety',
    area: 'core',
    holder: 'onVote',
    harm: 'A duplicated vote counts twice, so a minority elects a leader.',
  },
  'longest-log-wins': {
    breaks: 'safety',
    area: 'core',
    holder: 'isAheadOf',
    harm: 'Voters ignore the last term, so a stale leader overwrites committed entries.',
  },
  'commits-older-term': {
    breaks: 'safety',
    area: 'core',
    holder: 'advanceCommit',
    harm: 'With no entry of its own term, a leader commits one that can be overwritten.',
  },
  'always-truncates': {
    breaks: 'safety',
    area: 'core',
    holder: 'merge',
    harm: 'A late AppendEntries deletes entries that the follower has acknowledged.',
  },
  'progress-kept': {
    breaks: 'safety',
    area: 'core',
    holder: 'becomeLeader',
    harm: 'A re-elected leader trusts old match indexes, and commits without a majority.',
  },
  'deposed-without-timer': {
    breaks: 'progress',
    area: 'core',
    holder: 'becomeFollower',
    harm: 'A deposed leader never campaigns, even when no other server can win.',
  },
  'overlapping-changes': {
    breaks: 'safety',
    area: 'members',
    holder: 'changeMembers',
    harm: 'A change begins before the last is committed, so majorities can be disjoint.',
  },
  'snapshot-forgets-members': {
    breaks: 'safety',
    area: 'snapshots',
    holder: 'compact',
    harm: 'Compaction drops changes of members, so a server counts the wrong majority.',
  },
  'snapshot-sent-once': {
    breaks: 'progress',
    area: 'snapshots',
    holder: 'replicateTo',
    harm: 'After a lost snapshot, the leader sends that follower nothing more.',
  },
} as const;

export type RaftBug = keyof typeof RAFT_BUGS;

export const PAXOS_BUGS = {
  'promise-not-stored': {
    breaks: 'safety',
    area: 'core',
    holder: 'prepare',
    harm: 'After a restart, an acceptor accepts a ballot below its promise.',
  },
  'accept-keeps-promise': {
    breaks: 'safety',
    area: 'core',
    holder: 'accept',
    harm: 'Accepting does not raise the promise, so a lower ballot replaces a chosen value.',
  },
  'adopts-first-value': {
    breaks: 'safety',
    area: 'core',
    holder: 'promised',
    harm: 'The leader adopts the first value reported, not that of the highest ballot.',
  },
  'stale-accepted-counts': {
    breaks: 'safety',
    area: 'core',
    holder: 'accepted',
    harm: 'An answer to an older ballot counts, so a minority chooses a value.',
  },
  'gaps-not-filled': {
    breaks: 'progress',
    area: 'core',
    holder: 'advance',
    harm: 'A new leader leaves an empty slot, and nothing after it is applied.',
  },
  'accept-not-resent': {
    breaks: 'progress',
    area: 'core',
    holder: 'resend',
    harm: 'Lost messages leave a slot open for as long as the leader stays.',
  },
  'change-applies-at-once': {
    breaks: 'safety',
    area: 'members',
    holder: 'applyChosen',
    harm: 'New members govern slots already proposed, so a slot has disjoint quorums.',
  },
  'new-members-not-prepared': {
    breaks: 'safety',
    area: 'members',
    holder: 'isPrepared',
    harm: 'The leader skips phase 1 with new members, and overwrites what they chose.',
  },
  'promises-compacted-slots': {
    breaks: 'safety',
    area: 'snapshots',
    holder: 'onPrepare',
    harm: 'An acceptor reports compacted slots as empty, so they are chosen again.',
  },
  'snapshot-not-stored': {
    breaks: 'safety',
    area: 'snapshots',
    holder: 'install',
    harm: 'A received snapshot is lost in a restart, with the votes that it replaced.',
  },
} as const;

export type PaxosBug = keyof typeof PAXOS_BUGS;

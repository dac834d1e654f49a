/** Common opening steps for the mutants' scripts. */

/** n1 wins term 1 with the vote of n2; its no-op is at index 1. */
export const n1Leads: readonly string[] = [
  'fire n1 election',
  'deliver n2<-n1 RequestVote',
  'deliver n1<-n2 RequestVoteReply',
];

/** The same, and its no-op is committed. */
export const n1LeadsThree: readonly string[] = [
  ...n1Leads,
  'deliver n2<-n1 AppendEntries',
  'deliver n1<-n2 AppendEntriesReply',
];

/** n1 wins term 1 among five, with n2 and n4; n2 has its no-op and a request. */
export const n1WritesAmongFive: readonly string[] = [
  'fire n1 election',
  'deliver n2<-n1 RequestVote',
  'deliver n4<-n1 RequestVote',
  'deliver n1<-n2 RequestVoteReply',
  'deliver n1<-n4 RequestVoteReply',
  'request n1 put x 1',
  'deliver n2<-n1 AppendEntries prev=0/0',
  'deliver n2<-n1 AppendEntries prev=1/1',
];

/** n1 wins term 1 with the vote of n2, with explicit disk writes. */
export const n1LeadsOnDisk: readonly string[] = [
  'fire n1 election',
  'deliver n1 disk',
  'deliver n2<-n1 RequestVote',
  'deliver n2 disk',
  'deliver n1<-n2 RequestVoteReply',
  'deliver n1 disk',
];

/** n2 wins term 2 with the vote of n3, which has nothing yet. */
export const n2Follows: readonly string[] = [
  'fire n2 election',
  'deliver n3<-n2 RequestVote',
  'deliver n2<-n3 RequestVoteReply',
];

/** n3, which heard nothing of term 1, wins term 2 with the vote of n2. */
export const n3Follows: readonly string[] = [
  'fire n3 election',
  'fire n3 election',
  'deliver n2<-n3 RequestVote term=2',
  'deliver n3<-n2 RequestVoteReply term=2',
];

/** n3 wins term 2 among five, with n4 and n5. */
export const n3FollowsAmongFive: readonly string[] = [
  'fire n3 election',
  'fire n3 election',
  'deliver n4<-n3 RequestVote term=2',
  'deliver n5<-n3 RequestVote term=2',
  'deliver n3<-n4 RequestVoteReply term=2',
  'deliver n3<-n5 RequestVoteReply term=2',
];

/** n2 restarts from its disk, and n3 wins term 2 with its vote. */
export const n3FollowsOnDisk: readonly string[] = [
  'crash n2',
  'restart n2',
  'fire n3 election',
  'deliver n3 disk',
  'fire n3 election',
  'deliver n3 disk',
  'deliver n2<-n3 RequestVote term=2',
  'deliver n2 disk',
  'deliver n3<-n2 RequestVoteReply term=2',
];

/** n1 logs a request but does not replicate it. Then n3 wins term 2 without it. */
export const n3Overtakes: readonly string[] = [...n1Leads, 'request n1 put x 1', ...n3Follows];

export const n3CatchesUp: readonly string[] = [
  'deliver n3<-n2 AppendEntries',
  'deliver n2<-n3 AppendEntriesReply refused',
  'deliver n3<-n2 AppendEntries prev=0/0',
  'deliver n2<-n3 AppendEntriesReply ok',
];

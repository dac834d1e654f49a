/** Typical mistakes of students, each as a change of `solution.ts`, and the stage that finds it. */

export interface Mistake {
  readonly name: string;
  readonly stage: number;
  /** What the violation says, in whichever case finds it first. */
  readonly says: RegExp;
  readonly right: string;
  readonly wrong: string;
}

export const mistakes: readonly Mistake[] = [
  {
    name: 'votes twice in a term',
    stage: 1,
    says: /voted for (b|itself)/,
    right: '&& isFree &&',
    wrong: "&& this.role === 'follower' &&",
  },
  {
    name: 'counts a vote of an earlier term',
    stage: 1,
    says: /two of its five votes/,
    right: 'isCurrent && message.voteGranted',
    wrong: 'message.voteGranted',
  },
  {
    name: 'counts a duplicated vote twice',
    stage: 1,
    says: /two of five votes/,
    right: 'if (!this.votes.includes(from)) ',
    wrong: '',
  },
  {
    name: 'keeps its vote in a new term',
    stage: 1,
    says: /did not vote for c/,
    right: '      this.votedFor = null;\n',
    wrong: '',
  },
  {
    name: 'does not reset its timer on a heartbeat',
    stage: 1,
    says: /got a heartbeat every/,
    right: '      this.host.resetElectionTimer();\n      if (message.type',
    wrong: '      if (message.type',
  },
  {
    name: 'does not compare prevLogTerm',
    stage: 2,
    says: /accepted prevLogTerm/,
    right: 'this.termAt(prevLogIndex) !== prevLogTerm',
    wrong: 'prevLogIndex > this.lastIndex',
  },
  {
    name: 'votes for the longer log',
    stage: 2,
    says: /§5\.4\.1/,
    right: 'lastLogTerm > ownTerm || (lastLogTerm === ownTerm && isAsLong)',
    wrong: 'isAsLong',
  },
  {
    name: 'truncates its log on every AppendEntries',
    stage: 2,
    says: /has acknowledged that entry/,
    right: 'entries.findIndex(({ term }, i) => this.termAt(prevLogIndex + 1 + i) !== term)',
    wrong: '0',
  },
  {
    name: 'accepts an AppendEntries reply of an earlier term',
    stage: 2,
    says: /The reply of b is about/,
    right: "isCurrent && this.role === 'leader'",
    wrong: "this.role === 'leader'",
  },
  {
    name: 'keeps matchIndex from its earlier term as leader',
    stage: 2,
    says: /The reply of b is about/,
    right: 'this.matchIndex.set(peer, 0);',
    wrong: '',
  },
  {
    name: 'commits beyond the last entry of the message',
    stage: 2,
    says: /matches up to index 1/,
    right: 'Math.min(leaderCommit, lastNew)',
    wrong: 'Math.min(leaderCommit, this.lastIndex)',
  },
  {
    name: 'acknowledges more than the message had',
    stage: 2,
    says: /only index 1 was compared/,
    right: 'this.reply(from, true, lastNew)',
    wrong: 'this.reply(from, true, this.lastIndex)',
  },
  {
    name: 'does not restore its vote',
    stage: 3,
    says: /crashed, and voted for/,
    right: 'this.votedFor = saved.votedFor;',
    wrong: '',
  },
  {
    name: 'acknowledges entries that it has not saved',
    stage: 3,
    says: /before it crashed/,
    right: '...entries.slice(known)];\n      this.save();',
    wrong: '...entries.slice(known)];',
  },
  {
    name: 'does not save its vote for itself',
    stage: 3,
    says: /voted for itself, crashed/,
    right: '    this.votes = [];\n    this.save();',
    wrong: '    this.votes = [];',
  },
  {
    name: 'counts an entry of its own that it has not saved',
    stage: 3,
    says: /counted its own copy/,
    right: 'command });\n    this.save();',
    wrong: 'command });',
  },
  {
    name: 'does not save a new term',
    stage: 3,
    says: /accepted an entry of term 1/,
    right: '      this.votedFor = null;\n      this.save();',
    wrong: '      this.votedFor = null;',
  },
  {
    name: 'commits an entry of an earlier term by counting replicas',
    stage: 4,
    says: /Figure 8/,
    right: 'if (this.termAt(index) !== this.currentTerm) return;',
    wrong: '',
  },
  {
    name: 'never sends a snapshot',
    stage: 5,
    says: /did not send b a snapshot/,
    right: "return host.send(peer, { type: 'InstallSnapshot', term, snapshot });",
    wrong: 'return;',
  },
  {
    name: 'shares the state machine with its snapshot',
    stage: 5,
    says: /whose counter is/,
    right: 'machine: structuredClone(this.machine)',
    wrong: 'machine: this.machine',
  },
  {
    name: 'installs an older snapshot',
    stage: 5,
    says: /lastApplied fell/,
    right: 'index > this.commitIndex) {\n      this.log',
    wrong: 'true) {\n      this.log',
  },
  {
    name: 'acknowledges a snapshot that it has not saved',
    stage: 5,
    says: /acknowledged that snapshot/,
    right: 'this.restore(snapshot);\n      this.save();',
    wrong: 'this.restore(snapshot);',
  },
  {
    name: 'drops the entries after a snapshot',
    stage: 5,
    says: /step 6/,
    right: 'this.termAt(index) === term ? this.log.slice(index - this.base) : []',
    wrong: '[]',
  },
  {
    name: 'applies a retried command again',
    stage: 6,
    says: /answered (a read|an add) with/,
    right: 'sequence > (machine.sessions[client]?.sequence ?? 0)',
    wrong: 'true',
  },
  {
    name: 'answers a retry with the current counter',
    stage: 6,
    says: /answered an add with 2, not 1/,
    right: 'this.host.answer(command, session.answer)',
    wrong: 'this.host.answer(command, machine.counter)',
  },
  {
    name: 'applies an older command of a client again',
    stage: 6,
    says: /a copy of the first/,
    right: 'sequence > (machine.sessions[client]?.sequence ?? 0)',
    wrong: 'sequence !== machine.sessions[client]?.sequence',
  },
  {
    name: 'leaves the sessions out of its snapshot',
    stage: 6,
    says: /without the session/,
    right: 'machine: structuredClone(this.machine)',
    wrong: 'machine: { ...this.machine, sessions: {} }',
  },
  {
    name: 'answers a read from its own state',
    stage: 6,
    says: /answered a read/,
    right: "if (this.role === 'leader') this.append(command);",
    wrong: `if (this.role !== 'leader') return;
      if (command.type === 'read') this.host.answer(command, this.machine.counter);
      else this.append(command);`,
  },
];

/** Choices that the paper leaves open. The cases must not mistake them for errors. */
export const otherDesigns = [
  {
    name: 'has no no-op entry, sends only with heartbeats, and refuses votes by silence',
    changes: [
      { right: 'this.append(null);', wrong: '' },
      { right: '    this.onHeartbeat();\n    this.advanceCommit();', wrong: '' },
      { right: 'if (next !== before && next <= this.lastIndex) this.replicate(from);', wrong: '' },
      { right: "this.host.send(from, { type: 'RequestVoteReply'", wrong: 'if (voteGranted) $&' },
    ],
  },
  {
    name: 'pipelines entries, backs up to its commit index, and refuses what its snapshot covers',
    changes: [
      {
        right: "const type = 'AppendEntries';",
        wrong: '$& this.nextIndex.set(peer, prevLogIndex + entries.length + 1);',
      },
      { right: 'Math.min(prevLogIndex, this.lastIndex + 1)', wrong: 'this.commitIndex + 1' },
      {
        right: 'this.reply(from, true, this.base)',
        wrong: 'this.reply(from, false, this.base + 1)',
      },
    ],
  },
];

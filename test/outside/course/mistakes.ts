/** Typical mistakes of students, each as a change of `solution.ts`, and the stage that finds it. */

export interface Mistake {
  readonly name: string;
  readonly stage: number;
  /** Only the second scenario of the stage finds it, so the test skips the first. */
  readonly part?: 'b';
  /** Part of the id of the invariant that the search with seed 1 reports. */
  readonly violates: string;
  readonly right: string;
  readonly wrong: string;
}

export const mistakes: readonly Mistake[] = [
  {
    name: 'votes twice in a term',
    stage: 1,
    violates: 'election-safety',
    right: '&& isFree &&',
    wrong: "&& this.role === 'follower' &&",
  },
  {
    name: 'counts a vote of an earlier term',
    stage: 1,
    part: 'b',
    violates: 'election-safety',
    right: 'isCurrent && message.voteGranted',
    wrong: 'message.voteGranted',
  },
  {
    name: 'counts a duplicated vote twice',
    stage: 1,
    part: 'b',
    violates: 'election-safety',
    right: 'if (!this.votes.includes(from)) ',
    wrong: '',
  },
  {
    name: 'keeps its vote in a new term',
    stage: 1,
    violates: 'liveness',
    right: '      this.votedFor = null;\n',
    wrong: '',
  },
  {
    name: 'does not compare prevLogTerm',
    stage: 2,
    violates: 'log-matching',
    right: 'this.termAt(prevLogIndex) !== prevLogTerm',
    wrong: 'prevLogIndex > this.lastIndex',
  },
  {
    name: 'votes for the longer log',
    stage: 2,
    violates: 'leader-completeness',
    right: 'lastLogTerm > ownTerm || (lastLogTerm === ownTerm && isAsLong)',
    wrong: 'isAsLong',
  },
  {
    name: 'truncates its log on every AppendEntries',
    stage: 2,
    violates: 'every-server-catches-up',
    right: 'entries.findIndex(({ term }, i) => this.termAt(prevLogIndex + 1 + i) !== term)',
    wrong: '0',
  },
  {
    name: 'does not restore its vote',
    stage: 3,
    violates: 'election-safety',
    right: 'this.votedFor = saved.votedFor;',
    wrong: '',
  },
  {
    name: 'acknowledges entries that it has not saved',
    stage: 3,
    part: 'b',
    violates: 'leader-completeness',
    right: '...entries.slice(known)];\n      this.save();',
    wrong: '...entries.slice(known)];',
  },
  {
    name: 'commits an entry of an earlier term by counting replicas',
    stage: 4,
    violates: 'leader-completeness',
    right: 'if (this.termAt(index) !== this.currentTerm) return;',
    wrong: '',
  },
  {
    name: 'never sends a snapshot',
    stage: 5,
    violates: 'every-server-catches-up',
    right: "return host.send(peer, { type: 'InstallSnapshot', term, snapshot });",
    wrong: 'return;',
  },
  {
    name: 'shares the state machine with its snapshot',
    stage: 5,
    violates: 'equal-logs',
    right: 'machine: structuredClone(this.machine)',
    wrong: 'machine: this.machine',
  },
  {
    name: 'installs an older snapshot',
    stage: 5,
    violates: 'no-uncaught-error',
    right: 'index > this.commitIndex) {\n      this.log',
    wrong: 'true) {\n      this.log',
  },
  {
    name: 'applies a retried command again',
    stage: 6,
    violates: 'linearizable',
    right: 'sequence > (machine.sessions[client]?.sequence ?? 0)',
    wrong: 'true',
  },
  {
    name: 'applies an older command of a client again',
    stage: 6,
    violates: 'linearizable',
    right: 'sequence > (machine.sessions[client]?.sequence ?? 0)',
    wrong: 'sequence !== machine.sessions[client]?.sequence',
  },
  {
    name: 'answers a read from its own state',
    stage: 6,
    violates: 'linearizable',
    right: "if (this.role === 'leader') this.append(command);",
    wrong: `if (this.role !== 'leader') return;
      if (command.type === 'read') this.host.answer(command, this.machine.counter);
      else this.append(command);`,
  },
];

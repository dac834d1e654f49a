/** A Raft with reads under a lease, and with a transfer of leadership. */
import type { RightClass } from '../right-class.ts';
import { exampleWith, raft, TRANSFER_REQUESTS } from './base.ts';

const GIVES_UP = 'setTimeout(() => this.#campaign(), ELECTION_MS);';

/** A follower returns the time at which the leader has sent an `Append`. */
const LEASE = [
  raft.after('const ELECTION_MS = 300;', 'const LEASE_MS = 250;'),
  raft.before('readonly #votes', '#confirmedAt = new Map();\n#heardAt = performance.now();'),
  raft.after('this.#stored.clear();', 'this.#confirmedAt.clear();'),
  raft.replace('(prev), entries, commit }', '(prev), entries, commit, at: performance.now() }'),
  raft.replace(
    'commit }: Append): void {',
    'commit, at }: Append): void {\nthis.#heardAt = performance.now();',
  ),
  raft.replace(
    "index));\n    this.#send(from, { type: 'Stored', index",
    "index));\n    this.#send(from, { type: 'Stored', index, at",
  ),
  raft.after(
    "case 'Stored':",
    `if (message.at > (this.#confirmedAt.get(from) ?? -1)) {
      this.#confirmedAt.set(from, message.at);
    }`,
  ),
  raft.after(
    'receive(from: string, message: Message): void {',
    `const isLoyal = performance.now() < this.#heardAt + ELECTION_MS;
    if (message.type === 'RequestVote' && !message.isForced && isLoyal) return;`,
  ),
  raft.before(
    'return this.#request({ read: key });',
    `const grants = (id) =>
      id === this.#config.id || performance.now() < this.#confirmedAt.get(id) + LEASE_MS;
    const hasLease = this.#termAt(this.commitIndex) === this.term && this.#isMajority(grants);
    if (hasLease) return Promise.resolve(this.data[key] ?? null);`,
  ),
];

/** A leader that gives up a transfer campaigns, because its `TimeoutNow` may still arrive. */
const TRANSFER = [
  raft.before('readonly #votes', '#successor = null;\n#transferTimer;'),
  raft.before("case 'Vote':", "case 'TimeoutNow':\nreturn this.#campaign(true);"),
  raft.after('#follow(): void {', 'this.#successor = null;\nclearTimeout(this.#transferTimer);'),
  raft.replace("'RequestVote', lastIndex,", "'RequestVote', isForced, lastIndex,"),
  raft.before(
    'this.#sent.set(from, Math.max(index,',
    `const hasCaughtUp = index === this.#lastIndex && this.#stored.get(from) !== index;
    if (from === this.#successor && hasCaughtUp) this.#send(from, { type: 'TimeoutNow' });`,
  ),
  raft.replace(
    '#campaign(): void {',
    `get isServing() {
      return this.role === 'leader' && this.#successor === null;
    }

    transferTo(to) {
      if (to === this.#config.id) return false;
      this.#successor = to;
      this.#transferTimer = ${GIVES_UP}
      if (this.#stored.get(to) === this.#lastIndex) this.#send(to, { type: 'TimeoutNow' });
      return true;
    }

    #campaign(isForced = false) {`,
  ),
];

export const LEASE_RAFT: RightClass = {
  ...exampleWith(...TRANSFER_REQUESTS, ...LEASE, ...TRANSFER),
  bugs: {
    // tikv/raft-rs 234. The leader goes on in its term, so a successor is elected within its lease.
    'late-transfer-breaks-the-lease': {
      edits: [raft.replace(GIVES_UP, 'setTimeout(() => (this.#successor = null), ELECTION_MS);')],
    },
  },
};

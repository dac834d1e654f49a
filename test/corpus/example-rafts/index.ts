/** The Raft of `init --class` and its variants, with bugs that public Rafts have had. */
import { CLIENTS, crashTests, type RightClass } from '../right-class.ts';
import { exampleWith, node, raft } from './base.ts';
import { LEASE_RAFT } from './lease.ts';
import { PRE_VOTE_RAFT } from './pre-vote.ts';
import { RETIRING_RAFT } from './retiring.ts';
import { TRANSFER_RAFT } from './transfer.ts';
import { TWO_KEY_VOTE_RAFT } from './two-key-vote.ts';

const INSTALLS = 'if (index > this.commitIndex) {';

const EXAMPLE: RightClass = {
  ...exampleWith(),
  bugs: {
    // etcd-io/etcd 11038. A leader that has removed itself stays, and refuses every write.
    'removed-leader-stays': {
      edits: [
        raft.replace('if (this.#isRemoved) this.#follow();', ''),
        raft.replace("'leader') return false;", "'leader' || this.#isRemoved) return false;"),
      ],
    },
    // etcd-io/etcd 3170. An idle leader tells each follower of a commit index only once.
    'commit-told-once': {
      edits: [
        raft.before('readonly #votes', 'readonly #told = new Map();'),
        raft.after(
          'const entries = this.log.slice(prev - this.#base);',
          `const news = [this.term, commit].join();
          const isTold = entries.length === 0 && this.#told.get(to) === news;
          this.#told.set(to, news);`,
        ),
        raft.replace('(prev), entries, commit }', '(prev), entries, commit: isTold ? 0 : commit }'),
      ],
    },
    // CurvineIO/curvine 1601. A restarted node takes its snapshot's position, but not its data.
    'restart-skips-snapshot-data': {
      edits: [
        raft.replace('saved?.snapshot ?? empty;', '{ ...(saved?.snapshot ?? empty), data: {} };'),
      ],
    },
    // RedisLabs/raft 49. A follower ignores a snapshot that is shorter than its log.
    'long-log-refuses-snapshot': {
      edits: [
        raft.before(INSTALLS, 'if (index > this.commitIndex && index < this.#lastIndex) return;'),
      ],
    },
    // rabbitmq/ra 508. A follower does not answer a snapshot that it already has.
    'old-snapshot-gets-no-reply': {
      edits: [raft.before(INSTALLS, 'if (index <= this.commitIndex) return;')],
    },
  },
};

/** Its test also replaces disks. */
const WIPED_RAFT: RightClass = {
  ...exampleWith(),
  tests: crashTests({ ...CLIENTS, extra_faults: ['wipe'] }),
  bugs: {
    // RATIS-2523. If a follower refuses a mere heartbeat, the leader trusts its own record.
    'leader-ignores-a-new-disk': {
      edits: [
        raft.replace(
          'prevTerm) return this.#refuse(from);',
          'prevTerm) return this.#refuse(from, entries.length === 0);',
        ),
        raft.replace('#refuse(to: string)', '#refuse(to: string, heartbeat = false)'),
        raft.replace('commit: this.commitIndex }', 'commit: this.commitIndex, heartbeat }'),
        raft.replace(
          'this.#onRefused(from, message.commit)',
          `this.#onRefused(
            from,
            Math.max(message.commit, message.heartbeat ? (this.#stored.get(from) ?? 0) : 0),
          )`,
        ),
      ],
    },
  },
};

/** Its cluster begins with one member, and the leader adds the others one at a time. */
const GROWING_RAFT = exampleWith(
  node.replace('members: nodes,', 'members: nodes.slice(0, 1),'),
  raft.after('this.#append(null);', 'this.#grow();'),
  raft.replace('() => this.#heartbeat(),', '() => { this.#heartbeat(); this.#grow(); },'),
  raft.before(
    '#changeMembers(members: string[]): boolean {',
    `#grow() {
      const spare = this.#config.peers.find((peer) => !this.members.includes(peer));
      if (spare !== undefined) this.addServer(spare);
    }`,
  ),
);

export const EXAMPLE_RAFTS: Readonly<Record<string, RightClass>> = {
  example: EXAMPLE,
  'wiped-raft': WIPED_RAFT,
  'growing-raft': GROWING_RAFT,
  'retiring-raft': RETIRING_RAFT,
  'pre-vote-raft': PRE_VOTE_RAFT,
  'transfer-raft': TRANSFER_RAFT,
  'lease-raft': LEASE_RAFT,
  'two-key-vote-raft': TWO_KEY_VOTE_RAFT,
};

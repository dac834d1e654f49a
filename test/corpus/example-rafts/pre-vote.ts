/** A Raft with pre-votes. */
import type { RightClass } from '../right-class.ts';
import { exampleWith, raft } from './base.ts';

const DENIES = "if (this.role === 'leader' || lead < 0) return;";

export const PRE_VOTE_RAFT: RightClass = {
  ...exampleWith(
    raft.replace(
      "message.type === 'Append' || message.type === 'InstallSnapshot'",
      "['Append', 'InstallSnapshot', 'PreVote'].includes(message.type)",
    ),
    raft.before(
      "case 'Vote':",
      `case 'PreVote':
        return this.#onPreVote(from, message);
      case 'PreVoted':
        return this.#onPreVoted(from);`,
    ),
    raft.replace('() => this.#campaign(),', '() => this.#onTimeout(),'),
    raft.before(
      '#campaign(): void {',
      `#onTimeout() {
        if (this.role === 'candidate') return this.#campaign();
        this.#follow();
        if (this.#isRemoved) return;
        this.role = 'pre-candidate';
        const lastIndex = this.#lastIndex;
        const preVote = { type: 'PreVote', lastIndex, lastTerm: this.#termAt(lastIndex) };
        for (const peer of this.#config.peers) this.#send(peer, preVote);
        this.#votes.clear();
        this.#onPreVoted(this.#config.id);
      }

      #onPreVote(from, { lastIndex, lastTerm }) {
        const lead = lastTerm - this.#termAt(this.#lastIndex) || lastIndex - this.#lastIndex;
        ${DENIES}
        this.#send(from, { type: 'PreVoted' });
      }

      #onPreVoted(from) {
        if (this.role !== 'pre-candidate') return;
        this.#votes.add(from);
        if (this.#isMajority((id) => this.#votes.has(id))) this.#campaign();
      }`,
    ),
  ),
  bugs: {
    // rabbitmq/ra 439.
    'candidate-ignores-pre-votes': {
      edits: [raft.before(DENIES, "if (this.role === 'candidate') return;")],
    },
  },
};

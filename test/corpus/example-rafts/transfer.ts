/** A Raft whose leader can hand over to another server, and takes no commands meanwhile. */
import type { RightClass } from '../right-class.ts';
import { exampleWith, raft, TRANSFER_REQUESTS } from './base.ts';

const ENDS_TRANSFER = 'clearTimeout(this.#transfer?.timer);\nthis.#transfer = null;';

export const TRANSFER_RAFT: RightClass = {
  ...exampleWith(
    ...TRANSFER_REQUESTS,
    raft.before('readonly #votes', '#transfer = null;'),
    raft.before("case 'Vote':", "case 'TimeoutNow':\nreturn this.#campaign();"),
    raft.after('#follow(): void {', "if (this.role === 'leader') this.#endTransfer();"),
    raft.before('if (this.#isRemoved) this.#follow();', 'this.#handOver();'),
    raft.before(
      '#campaign(): void {',
      `get isServing() {
        return this.role === 'leader' && this.#transfer === null;
      }

      transferTo(to) {
        if (to === this.#config.id) return false;
        const timer = setTimeout(() => (this.#transfer = null), ELECTION_MS);
        this.#transfer = { to, isTold: false, timer };
        this.#handOver();
        return true;
      }

      #handOver() {
        const transfer = this.#transfer;
        if (transfer === null || transfer.isTold) return;
        if (this.#stored.get(transfer.to) !== this.#lastIndex) return;
        transfer.isTold = true;
        this.#send(transfer.to, { type: 'TimeoutNow' });
      }

      #endTransfer() {
        ${ENDS_TRANSFER}
      }`,
    ),
  ),
  bugs: {
    // hashicorp/raft 696. A leader that is deposed before it has told its successor never ends the
    // transfer, and refuses all commands when it leads again.
    'transfer-never-ends': {
      edits: [
        raft.replace(
          ENDS_TRANSFER,
          `clearTimeout(this.#transfer?.timer);
          if (this.#transfer?.isTold === false) this.#transfer.to = '';
          else this.#transfer = null;`,
        ),
      ],
    },
  },
};

/** A Raft whose servers fall silent once they have applied their removal, until they are added. */
import type { RightClass } from '../right-class.ts';
import { exampleWith, raft } from './base.ts';

export const RETIRING_RAFT: RightClass = {
  ...exampleWith(
    raft.before('readonly #votes', '#isRetired = false;'),
    raft.replace('{ ...body, term: this.term', '{ ...body, term: this.term, members: this.members'),
    raft.after(
      'receive(from: string, message: Message): void {',
      `if (this.#isRetired) {
        const { id } = this.#config;
        if (this.members.includes(id) || !message.members.includes(id)) return;
        this.#isRetired = false;
      }`,
    ),
    raft.replace('if (this.#isRemoved) return;', 'if (this.#isRemoved || this.#isRetired) return;'),
    raft.after(
      'this.lastApplied++;',
      `const { id } = this.#config;
      if (command?.members?.includes(id) === false && !this.members.includes(id)) {
        this.#isRetired = true;
        this.#follow();
      }`,
    ),
  ),
  bugs: {
    // RedisLabs/redisraft 2. A server retires although a later entry has added it again.
    'added-again-stays-silent': {
      edits: [raft.replace('=== false && !this.members.includes(id)', '=== false')],
    },
  },
};

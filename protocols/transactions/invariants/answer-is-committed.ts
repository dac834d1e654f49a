/** Rows are read one by one, so only their locks show that the values existed together. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import { recorderOf } from '../../../sim/history/index.ts';
import type { Step } from '../operations.ts';
import { recordsOf } from './groups.ts';

export const answerIsCommitted: Invariant = {
  id: 'transactions/answer-is-committed',
  title:
    'a transaction over several rows succeeds only with a commit record, even if it only reads',
  source: 'Bernstein, Hadzilacos and Goodman 1987, §3.2; Gray and Lamport 2006, §4',
  isEarlyWarning: true,
  create: () => new AnswerIsCommitted(),
};

/** O(replicas) for each success. */
class AnswerIsCommitted implements Monitor {
  isVacuous = true;

  afterEvent(): null {
    return null;
  }

  afterClient(world: WorldView): Finding | null {
    const request = recorderOf(world)?.confirmedAt(world.eventIndex) ?? null;
    if (request === null) return null;
    const { client, sequence, command } = request;
    const steps = (Array.isArray(command['ops']) ? command['ops'] : []) as readonly Step[];
    if (steps.every(([, key]) => key === steps[0]?.[1])) return null;
    for (const { index, incarnation, state } of world.nodes) {
      // The only replica that had applied the record may have stopped since.
      if (state === null || incarnation > 0 || world.isByzantine(index)) return null;
      const records = recordsOf(world, index, client);
      if (!records.some((one) => one.sequence === sequence && one.committed !== null)) continue;
      this.isVacuous = false;
      return null;
    }
    const message = `transaction ${sequence} of ${client} succeeded, but no replica has its commit`;
    return { message, facts: [{ text: message, event: world.eventIndex }] };
  }

  fork(): AnswerIsCommitted {
    return Object.assign(new AnswerIsCommitted(), this);
  }
}

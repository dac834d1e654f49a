/** What the history of a Maelstrom test has given its checker to see. */
import { writeFacts, type Call } from '../../../invariants/history/index.ts';
import { runFact, type RunFact } from '../../engine/index.ts';
import type { ClientHistory } from '../../history/index.ts';
import type { MaelstromConfig } from '../../scenario/index.ts';
import { TIMEOUT } from './clients.ts';
import { nodeOf } from './topology.ts';
import type { Offsets } from './workloads/kafka-check.ts';
import type { Body, Workload } from './workloads/workload.ts';

/** The checkers of the eventual workloads and of kafka demand such a read themselves. */
export function writeFactsOf(history: ClientHistory, { isEventual }: Workload): RunFact[] {
  return isEventual ? [] : writeFacts(history.map(callOf));
}

/** `faultEvent` is the index of the first fault's event, or -1. An error is a reply too. */
export function afterFaultFacts(history: ClientHistory, faultEvent: number): RunFact[] {
  if (faultEvent < 0) return [];
  const isAnswered = history.some(
    ({ completeEvent = -1, error }) => completeEvent > faultEvent && error !== TIMEOUT,
  );
  return [isAnswered ? 'answered-after-fault' : 'unanswered-after-fault'];
}

function callOf({ input, outcome, output }: ClientHistory[number]): Call {
  const reply = output as Body | undefined;
  switch (input.type) {
    case 'txn':
      return { input: { type: 'txn', ops: input['txn'] }, outcome, output: reply?.['txn'] };
    case 'cas':
      return { input, outcome, output: reply && { swapped: reply.type === 'cas_ok' } };
    default:
      return { input, outcome, output: reply?.['value'] };
  }
}

/** Which nodes have replied, if only with an error, and which have left a request unanswered. */
export function replyFacts(history: ClientHistory, config: MaelstromConfig): RunFact[] {
  const facts = history.map(({ client, output, error = TIMEOUT }) => {
    const isSilent = output === undefined && error === TIMEOUT;
    return runFact(isSilent ? 'node-silent' : 'node-replied', `n${nodeOf(client, config)}`);
  });
  return [...new Set(facts)];
}

/** A list of kafka may be stale, so a node that forgets every commit violates nothing. */
export function commitFacts(history: ClientHistory): RunFact[] {
  const confirmed = (type: string): ClientHistory =>
    history.filter(({ input, outcome }) => input.type === type && outcome === 'ok');
  // A node may list 0 for a key without a commit.
  const keysIn = (body: Body): string[] =>
    Object.entries(body['offsets'] as Offsets).flatMap(([key, offset]) => (offset > 0 ? key : []));
  const [commits, lists] = [confirmed('commit_offsets'), confirmed('list_committed_offsets')];
  if (lists.some(({ output }) => keysIn(output as Body).length > 0)) return ['commit-listed'];
  const isMissed = lists.some(({ input, invokedAt }) =>
    commits
      .filter(({ completedAt }) => (completedAt ?? Infinity) < invokedAt)
      .some((commit) =>
        keysIn(commit.input).some((key) => (input['keys'] as string[]).includes(key)),
      ),
  );
  return isMissed ? ['commit-unlisted'] : [];
}

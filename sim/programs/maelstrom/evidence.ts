/** Whether a Maelstrom client has read what one wrote. */
import { writeFacts, type Call } from '../../../invariants/history/index.ts';
import type { RunFact } from '../../engine/index.ts';
import type { ClientHistory } from '../../history/index.ts';
import type { Body, Workload } from './workloads/workload.ts';

/** The checkers of the eventual workloads and of kafka demand such a read themselves. */
export function writeFactsOf(history: ClientHistory, { isEventual }: Workload): RunFact[] {
  return isEventual ? [] : writeFacts(history.map(callOf));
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

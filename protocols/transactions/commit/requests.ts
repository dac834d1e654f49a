/** Client requests. The node that receives one coordinates the transaction. */
import type { Request } from '../../../sim/engine/index.ts';
import { clientOf } from '../../common/index.ts';
import { knownAnswer } from '../answers.ts';
import { stepsOf } from '../operations.ts';
import type { CommitEffects } from './messages.ts';
import type { CommitRules } from './rules.ts';
import { begin } from './steps.ts';
import type { CommitState } from './state.ts';

/**
 * A transaction is retried only at the node that first received it, which knows its outcome.
 * Another node would execute it again.
 */
export const transactionClient = clientOf({ begins: 'anywhere', mayMove: () => false });

export function onRequest(
  rules: CommitRules,
  state: CommitState,
  request: Request,
  effects: CommitEffects,
): void {
  const { coordinator, deduplicate } = state.options;
  if (coordinator !== null && coordinator !== effects.self) {
    effects.respond(request, { type: 'error', code: 'LEADER_NOT_FOUND', hint: coordinator });
    return;
  }
  const steps = stepsOf(request.command);
  if (steps === null) {
    effects.respond(request, { type: 'error', code: 'PERMANENT_FAILURE' });
    return;
  }
  if (isInProgress(state, request)) return;
  const known = deduplicate ? knownAnswer(state.sessions, request) : null;
  if (known === null) begin(rules, state, request, steps, effects);
  else effects.respond(request, known);
}

/** Whether an earlier copy of the request is in progress, or still in doubt after a crash. */
function isInProgress(
  { transactions, workspaces }: CommitState,
  { client, sequence }: Request,
): boolean {
  return (
    transactions.some(
      ({ request }) => request.client === client && request.sequence === sequence,
    ) || workspaces.some(({ answer }) => answer?.client === client && answer.sequence === sequence)
  );
}

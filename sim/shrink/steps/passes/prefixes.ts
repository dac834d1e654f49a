/** Ends a stall's run early. Its harm is often done long before its last fault. */
import type { Work } from '../../../engine/index.ts';
import type { Session } from '../session.ts';

const SHORTEST = 8;

/** Tries the short beginnings first, because a candidate costs as much as it is long. */
export function* keepBeginning(session: Session): Work<void> {
  if (!session.mustSettle) return;
  for (let kept = SHORTEST; 2 * kept <= session.moves.length; kept *= 2) {
    if (yield* session.tryMoves(session.moves.slice(0, kept), kept)) return;
  }
}

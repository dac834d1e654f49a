/** Simplifies the remaining events: faults with fewer nodes and smaller numbers, older messages. */
import { EventKind, type FaultAction, type Work } from '../../../engine/index.ts';
import type { Move } from '../move.ts';
import type { Session } from '../session.ts';

type Value = FaultAction[string];

/** The optional fields of a fault. */
const OPTIONAL: readonly string[] = ['forUs', 'limit', 'between'];

export function* simplifyValues(session: Session): Work<void> {
  for (let i = 0; i < session.moves.length; i++) {
    yield* preferOldest(session, i);
    const move = session.moves[i];
    if (move?.kind !== EventKind.fault) continue;
    while (session.moves[i]?.kind === EventKind.fault) {
      const action = session.moves[i]?.payload as FaultAction;
      if (!(yield* tryFaults(session, i, simpler(action)))) break;
    }
  }
}

/** Prefers the oldest of several equal messages, because its name alone identifies it. */
function* preferOldest(session: Session, at: number): Work<void> {
  const { moves } = session;
  const move = moves[at] as Move;
  if (move.nth > 0) yield* session.tryMoves(moves.with(at, { ...move, nth: 0 }), at, true);
}

/** Tries the run with each action in place of one fault. It need not get shorter. */
export function tryFaults(session: Session, at: number, actions: FaultAction[]): Work<boolean> {
  const { moves } = session;
  const move = moves[at] as Move;
  const others = actions.filter((one) => JSON.stringify(one) !== JSON.stringify(move.payload));
  // Without `content` it matches no pending fault, so it is created.
  return session.tryEach(others, (payload) =>
    session.probe(moves.with(at, { ...move, payload, content: null }), at, true),
  );
}

/** Versions of the fault with one part removed or one number reduced. */
function simpler(action: FaultAction): FaultAction[] {
  const found: FaultAction[] = [];
  for (const field of OPTIONAL) {
    if (action[field] === undefined) continue;
    const { [field]: _gone, ...rest } = action;
    found.push(rest as FaultAction);
  }
  for (const [field, value] of Object.entries(action)) {
    if (field === 'kind') continue;
    for (const next of simplerValues(value)) found.push({ ...action, [field]: next });
  }
  return found;
}

function simplerValues(value: Value): Value[] {
  if (typeof value === 'number') {
    const half = Math.trunc(value / 2);
    return Math.abs(value) <= 1 ? [] : half === 1 ? [1] : [Math.sign(value), half];
  }
  if (!Array.isArray(value)) return [];
  if (value.length > 1) return value.map((_, i) => value.toSpliced(i, 1)) as Value[];
  return [];
}

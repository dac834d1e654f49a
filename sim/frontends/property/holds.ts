/** `holds` of a schedule and of a generated scenario. */
import { handlersDoNotThrow, type Violation } from '../../engine/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { hint, knownInvariants } from '../../scenario/index.ts';

/** Throws for an id that the protocol does not have, which would hold in every run. */
export function holdsIn(
  { scenario: { protocol }, catalogue }: Subject,
  violation: Violation | null,
  invariant: string | undefined,
): boolean {
  if (invariant === undefined) return violation === null;
  if (violation?.invariant === invariant) return false;
  const entry = catalogue.protocols.get(protocol);
  const all = entry === undefined ? [] : knownInvariants(entry, catalogue);
  const known = [...all, handlersDoNotThrow].map(({ id }) => id);
  if (known.includes(invariant)) return true;
  throw new Error(`there is no invariant "${invariant}" for ${protocol}${hint(invariant, known)}`);
}

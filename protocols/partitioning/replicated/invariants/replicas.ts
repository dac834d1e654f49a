/** The invariants that follow a node's own requests, and also read its replicas of the groups. */
import type { Invariant } from '../../../../sim/engine/index.ts';
import { asksOnceAmong } from '../../ranges/invariants/asks-once.ts';
import { scanIsWholeOver } from '../../ranges/invariants/scan-is-whole.ts';
import type { RangeState } from '../../ranges/state.ts';
import type { Replica } from '../state.ts';
import type { OWNER_KEY, Stored } from '../stored.ts';

export const asksOnce: Invariant = asksOnceAmong((state) => [
  state,
  ...ownersAt(state).map(({ group, stored }) => ({ group, pending: stored.rest.pending })),
]);

export const scanIsWhole: Invariant = scanIsWholeOver((state) =>
  ownersAt(state).flatMap(({ stored }) => stored.held),
);

/** The node's groups, as far as it has applied their logs. */
function ownersAt({ groups }: RangeState): { readonly group: string; readonly stored: Stored }[] {
  return Object.entries(groups).flatMap(([group, replica]) => {
    const { machine } = replica as Replica;
    const stored = machine.read('owner' satisfies typeof OWNER_KEY) as Stored | null;
    return stored === null ? [] : { group, stored };
  });
}

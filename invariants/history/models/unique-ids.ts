/** A generator of unique identifiers. */
import { canonical } from '../../../sim/engine/index.ts';
import type { UniqueIdsInput, Value } from '../../../sim/history/index.ts';
import { type Model, show } from '../model.ts';

/** Each identifier is checked separately. Its state is whether it has been issued. */
export function uniqueIds(): Model<boolean, UniqueIdsInput, Value> {
  return {
    name: 'unique-ids',
    initial: false,
    partitionBy: ({ id }) => (id === undefined ? '' : canonical(id)),
    step: (isTaken, _input, output) => (output === undefined ? isTaken : isTaken ? null : true),
    describe: (_input, output) => `generate → ${output === undefined ? '?' : show(output)}`,
  };
}

/**
 * A long check that "holds" means judged (test/draw/judged.ts). A part is one mutant in one drawn
 * world, and its number is the seed.
 */
import { catalogue } from '../../sim/load/registry/index.ts';
import type { MutantEntry, ProtocolEntry } from '../../sim/scenario/index.ts';
import { withConstantBug, withDeafNodes, withoutSubject } from '../draw/judged.ts';
import { errors } from '../helpers/mutant-trial.ts';
import type { Soak } from './soak.ts';

const entries = [...catalogue.protocols.values()];

export const judged: Soak = {
  what: 'mutants in drawn worlds, in which an invariant must fail or be untested',
  amount: 8 * errors.length,
  parts: (amount) => amount,
  run(index) {
    const mutant = errors[index % errors.length] as MutantEntry;
    const entry = catalogue.protocols.get(mutant.protocol) as ProtocolEntry;
    const alarms = [
      ...withoutSubject(entry, mutant, index),
      ...withConstantBug(entry, mutant, index),
      ...withDeafNodes(entries[index % entries.length] as ProtocolEntry, index),
    ];
    return { done: 1, alarms };
  },
};

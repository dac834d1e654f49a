/** Mutants that replace rules of their protocol. */
import { assert, type Mutant } from '../../sim/engine/index.ts';

/** A protocol's rules, with boolean literals widened so that a mutant can flip them. */
export type RulesOf<Paper> = {
  readonly [Rule in keyof Paper]: Paper[Rule] extends boolean ? boolean : Paper[Rule];
};

/** A mutant that replaces rules of its protocol. */
export interface RuleMutant<Rules> extends Mutant {
  readonly rules: Partial<Rules>;
}

/** Looks up mutants by id. Every id must exist. */
export function mutantsById<Kind extends Mutant>(
  all: readonly Kind[],
  ids: readonly string[],
): Kind[] {
  return ids.map((id) => {
    const mutant = all.find((candidate) => candidate.id === id);
    assert(mutant !== undefined, `mutant ${id} exists`);
    return mutant;
  });
}

/** Returns the rules with the given mutants' replacements applied. Every id must exist. */
export function withMutants<Rules>(
  paperRules: Rules,
  all: readonly (Mutant & { readonly rules?: Partial<Rules> })[],
  ids: readonly string[],
): Rules {
  return mutantsById(all, ids).reduce(
    (rules, mutant) => ({ ...rules, ...mutant.rules }),
    paperRules,
  );
}

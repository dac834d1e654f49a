/** Mutants that replace rules of their protocol. */
import { assert, type Mutant } from '../../sim/engine/index.ts';

/** The paper's rules as mutants may replace them: booleans widen, so that one may be flipped. */
export type RulesOf<Paper> = {
  readonly [Rule in keyof Paper]: Paper[Rule] extends boolean ? boolean : Paper[Rule];
};

/** A mutant that replaces rules of its protocol. */
export interface RuleMutant<Rules> extends Mutant {
  readonly rules: Partial<Rules>;
}

/** The mutants with these ids, which must exist. */
export function chosen<Kind extends Mutant>(all: readonly Kind[], ids: readonly string[]): Kind[] {
  return ids.map((id) => {
    const mutant = all.find((candidate) => candidate.id === id);
    assert(mutant !== undefined, `there is a mutant ${id}`);
    return mutant;
  });
}

/** The rules with the errors of these mutants; as they are for none. Ids must exist. */
export function withErrors<Rules>(
  paperRules: Rules,
  all: readonly (Mutant & { readonly rules?: Partial<Rules> })[],
  ids: readonly string[],
): Rules {
  return chosen(all, ids).reduce((rules, mutant) => ({ ...rules, ...mutant.rules }), paperRules);
}

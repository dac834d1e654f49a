/** What is known of a mutant: one deliberate error that somebody really made, and how to see it. */
import { assert } from '../../sim/engine/index.ts';

export interface Mutant {
  /** As scenarios and the command line write it. */
  readonly id: string;
  /** The error in one sentence. */
  readonly description: string;
  /** Ids of the invariants that see it, the first to fire first. */
  readonly violates: readonly string[];
  /** What a run must have for the error to show: faults or options. */
  readonly needs: readonly string[];
  /** The smallest cluster in which it can show. */
  readonly minNodes: number;
  /** Where it happened. */
  readonly sources: readonly string[];
  /** Why another invariant sees it before the one that its sources name. */
  readonly remark?: string;
  /** Equivalent to the clean protocol, and why: nothing may catch it. */
  readonly control?: string;
  readonly script?: Script;
}

/** A schedule that shows the error at its last step; the clean protocol survives the same steps. */
export interface Script {
  readonly nodes: number;
  /** Options of the protocol as a scenario writes them. */
  readonly options?: Readonly<Record<string, unknown>>;
  /** How long a disk takes to sync, in milliseconds; 0 unless the error is about the disk. */
  readonly syncMs?: number;
  /** Who lies in it. */
  readonly liars?: readonly string[];
  /** Clients that take part; their operations are steps like `c1 invoke`. Default: none. */
  readonly clients?: number;
  /** One way between nodes, in milliseconds; left out: as in any scenario. */
  readonly latencyMs?: number;
  /** What is drawn (timeouts, operations) follows from it. Default: 1. */
  readonly seed?: number;
  /** Faults of a timeline that steps can name: `fault clock-drift`. */
  readonly faults?: readonly Readonly<Record<string, unknown>>[];
  /** Steps in the language of a scenario's `schedule`: words, or a fault as a mapping. */
  readonly steps: readonly (string | object)[];
}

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

/** All runs share the variables of a user's rule, so one that remembers does not repeat a run. */
import { ModuleError, type Violation, type World } from '../engine/index.ts';

/** The ids of rules, and of the plain invariants of a module. */
const OF_RULE = /^(?:always|eventually|nodes)\//;

const CAUSE =
  'it gave another answer when its run was repeated. A rule has no memory, because all runs ' +
  'share its variables: observe what it must remember, or write a monitor. If it changes no ' +
  'variable, the code under test is not deterministic';

/** Gets the different endings of one run, and throws if a rule has caused one of them. */
export function refuseMemory(world: World, endings: readonly (Violation | null)[]): void {
  const id = endings.find((one) => one !== null && OF_RULE.test(one.invariant))?.invariant;
  const rule = world.config.invariants.find((one) => one.id === id);
  if (rule !== undefined) throw new ModuleError(rule.source, `the rule ${id}`, CAUSE);
}

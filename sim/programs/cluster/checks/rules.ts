/** The `always`, `eventually` and `sometimes` rules of programs, and their deadline. */
import { narrowedKey } from '../../../engine/index.ts';
import type { Finding, Invariant, Monitor, World, WorldView } from '../../../engine/index.ts';
import { Always, Eventually, ruleInvariants, Sometimes } from '../../../rules/index.ts';
import { isKeyedMessage, violationsIn } from '../../../rules/index.ts';
import type { RuleModule, RuleTime } from '../../../rules/index.ts';
import type { RuleKind } from '../../../scenario/index.ts';
import { withWaits } from './hang-key.ts';
import type { KeyedRule, Programs, Shown, TimedRule } from './observed-states.ts';
import { ObservedStates } from './observed-states.ts';
import { recoveryUs, SLOW_US } from './progress.ts';

export type { Programs, RuleTime, Shown, TimedRule };
/** A rule that does not read the time. */
export type Rule = (programs: Programs) => boolean | string;
/** Rules by their titles. */
export type Rules = Readonly<Record<string, Rule>>;
/** Rules that may read the time, by their titles. */
export type TimedRules = Readonly<Record<string, TimedRule>>;
type KeyedRules = Readonly<Record<string, KeyedRule>>;

/** The rule is due at the end of the run, which a search extends for it. */
class ByEndOfRun extends Eventually implements Monitor {
  private hasEnded = false;

  afterEvent(world: WorldView): null {
    this.update(world);
    this.judged ||= this.hasEnded && this.result === true;
    return null;
  }
  overtimeUntil(world: World): number {
    const { now, lastFaultAt, faultsPending, config } = world;
    const isDue = config.recoveryUs !== undefined || now >= lastFaultAt + SLOW_US;
    if (!isDue || faultsPending > 0 || this.holds(world, now - lastFaultAt)) return 0;
    return this.evaluator.view.evidence(world) === null ? 0 : lastFaultAt + recoveryUs(world);
  }
  atEnd(world: World): Finding | null {
    if (this.evaluator.isClockStale(world)) this.afterEvent(world);
    const { now, lastFaultAt, faultsPending, config } = world;
    const holds = this.holds(world, now - lastFaultAt);
    const hadTime = now >= lastFaultAt + (config.recoveryUs ?? SLOW_US);
    this.judged = holds || (faultsPending === 0 && hadTime);
    this.hasEnded = true;
    if (holds || !this.judged) return null;
    const ms = (us: number) => `${Math.round(us / 1000)} ms`;
    const calm = lastFaultAt > 0 ? `the ${ms(now - lastFaultAt)} after the last fault` : ms(now);
    const what =
      this.heldUntil > lastFaultAt
        ? `has not been true since ${ms(this.heldUntil)}`
        : `never became true in ${calm}`;
    const ownKeys = [this.result]
      .flat()
      .filter(isKeyedMessage)
      .map(({ key }) => key);
    const past = this.heldUntil < 0 ? 'never true' : 'true before';
    const violations = violationsIn(this.result, '').map(({ key, message }) => ({
      ...(ownKeys.includes(key) ? { key } : { key: narrowedKey(key, [past]), aliases: [{ key }] }),
      message: `"${this.evaluator.rule.title}" ${what}${message && `: ${message}`}`,
    }));
    return this.evaluator.finding(violations, world);
  }
}

const MONITORS = { always: Always, eventually: ByEndOfRun, sometimes: Sometimes };

function invariantsOf(kind: RuleKind) {
  return (rules: KeyedRules, names: readonly string[], module?: RuleModule): Invariant[] =>
    ruleInvariants(kind, rules, module, (rule) => ({
      source: 'the rules of the scenario',
      reads: (world: WorldView) => new ObservedStates(rule, names).valuesRead(world).fields,
      create: () => new MONITORS[kind](rule, new ObservedStates(rule, names)),
      ...(kind === 'eventually' && { waitsForProgress: true, diagnose: withWaits }),
    }));
}
export const always = invariantsOf('always');
export const eventually = invariantsOf('eventually');
export const sometimes = invariantsOf('sometimes');

/** The hosts and fields that a rule reads in this state. Null for an invariant that is no rule. */
export function fieldsReadBy(world: World, id: string): [host: string, field: string][] | null {
  const invariant = world.config.invariants.find((one) => one.id === id);
  type Reader = { readonly reads?: (world: WorldView) => [string, string][] } | undefined;
  return (invariant as Reader)?.reads?.(world) ?? null;
}

/** Calls one rule in one run, and adds the doubts about it to its violations and errors. */
import { isObject, runFact, tallyOf } from '../engine/index.ts';
import type { Finding, RunFact, WorldView } from '../engine/index.ts';
import { Audit } from './audit.ts';
import { doubtsIn } from './doubts.ts';
import { asResult, holds, type KeyedMessage, type RuleResult } from './result.ts';
import { findingsFor } from './time.ts';
import type { RuleTime, RuleView, UserRule } from './view.ts';

export function timeIn({ now, lastFaultAt, faultsPending }: WorldView): RuleTime {
  return { nowMs: now / 1000, sinceFaultMs: faultsPending > 0 ? 0 : (now - lastFaultAt) / 1000 };
}

export class Evaluator {
  readonly rule: UserRule;
  readonly view: RuleView;
  private readonly audit: Audit;
  /** The time at which the rule last read the clock; null if its result does not depend on it. */
  private clockReadAt: number | null = null;

  constructor(rule: UserRule, view: RuleView, audit = new Audit(rule)) {
    this.rule = rule;
    this.view = view;
    this.audit = audit;
  }

  isClockStale({ now }: WorldView): boolean {
    return this.clockReadAt !== null && this.clockReadAt !== now;
  }

  /** Null if nothing that the rule sees has changed. */
  evaluate(world: WorldView): RuleResult | null {
    const { rule, view, audit } = this;
    if (!view.update(world, this.isClockStale(world))) return null;
    const argument = view.argument(world);
    let result: RuleResult;
    try {
      const time = this.clock(world);
      const answer = view.call(rule.call, argument, time, world);
      const { lacksTime = false, hasMemory = false } = findingsFor(time) ?? {};
      audit.lacksTime ||= lacksTime;
      if (hasMemory) rule.memory.confirm();
      result = asResult(answer, rule.kind === 'always');
    } catch (error) {
      if (isObject(error) && typeof error['message'] === 'string') {
        const hints = this.doubtsText(world) + view.errorHint(world);
        Reflect.set(error, 'message', error['message'] + hints);
      }
      throw error;
    }
    rule.memory.compare(holds(result), (copy) =>
      holds(view.call(copy, view.argument(world), timeIn(world), world)),
    );
    if (audit.isDue(argument, result === true)) audit.sample(world, argument, timeIn(world));
    return result;
  }

  finding(
    violations: readonly (KeyedMessage & Pick<Finding, 'aliases'>)[],
    world: WorldView,
  ): Finding | null {
    const evidence = violations.length === 0 ? null : this.view.evidence(world);
    if (evidence === null) return null;
    const { facts, remark = '' } = evidence;
    const hints = this.doubtsText(world) || remark;
    const [first, ...others] = violations.map(({ key, aliases, message }) => ({
      key,
      ...(aliases !== undefined && { aliases }),
      message: message + hints,
      facts,
    }));
    return first === undefined ? null : { ...first, others };
  }

  tallied(world: WorldView): RunFact[] {
    const { rule, view, audit } = this;
    audit.sample(world, view.argument(world), timeIn(world));
    const facts = [...audit.facts(world, view), ...(view.tallied?.(world) ?? [])];
    return audit.readsTime ? [...facts, runFact('rule-timed', rule.id)] : facts;
  }

  fork(): Evaluator {
    const copy = new Evaluator(this.rule, this.view.fork(), this.audit);
    copy.clockReadAt = this.clockReadAt;
    return copy;
  }

  /** The time for the next call, which notes whether the rule reads it. */
  private clock(world: WorldView): RuleTime {
    this.clockReadAt = null;
    return new Proxy(timeIn(world), {
      get: (time, name): unknown => {
        this.clockReadAt = world.now;
        this.audit.readsTime = true;
        return Reflect.get(time, name);
      },
    });
  }

  private doubtsText(world: WorldView): string {
    const { id } = this.rule;
    const doubts = doubtsIn(tallyOf(this.tallied(world)), [id]);
    if (doubts.length === 0) return '';
    const texts = doubts.map(({ message }) => message.replace(id, 'it'));
    return ` (the rule may be wrong: ${texts.join('; ')})`;
  }
}

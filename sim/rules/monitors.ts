/** Turns the user's `always`, `eventually` and `sometimes` rules into invariants. */
import type { Finding, Invariant, Monitor, RunFact, WorldView } from '../engine/index.ts';
import { withRuleIds, type RuleKind } from '../scenario/index.ts';
import { declarationsIn } from '../support/syntax/index.ts';
import { codeOf, type RuleCode } from './code.ts';
import { Evaluator } from './evaluator.ts';
import { Memory } from './memory.ts';
import type { RuleResult } from './result.ts';
import type { AnyRule, AnyRules, RuleModule, RuleView, UserRule } from './view.ts';

/** `complete` and `adapt` add what depends on the kind of node. */
export function ruleInvariants(
  kind: RuleKind,
  rules: AnyRules,
  module: RuleModule | undefined,
  complete: (rule: UserRule) => Omit<Invariant, 'id' | 'title'>,
  adapt: (rule: AnyRule, code: RuleCode) => AnyRule = (rule) => rule,
): Invariant[] {
  const declarations = declarationsIn(module?.text ?? '');
  return withRuleIds(kind, rules).map(({ id, title, rule }) => {
    const code = codeOf(rule, declarations);
    // A rule in a test has no module, and may change the test's variables on purpose.
    const memory = new Memory(module === undefined ? [] : code.changes, () => {
      const copy = module?.reload?.()[title];
      return copy && adapt(copy, code);
    });
    const call = adapt(rule, code);
    const own = complete({ id, kind, title, call, code, memory, module });
    return { id, title, canContinue: true, ...own };
  });
}

abstract class RuleMonitor {
  protected evaluator: Evaluator;

  constructor(rule: UserRule, view: RuleView) {
    this.evaluator = new Evaluator(rule, view);
  }

  tallied(world: WorldView): RunFact[] {
    return this.evaluator.tallied(world);
  }

  fork(): this {
    const copy = Object.assign(Object.create(Object.getPrototypeOf(this) as object) as this, this);
    copy.evaluator = this.evaluator.fork();
    return copy;
  }
}

export class Always extends RuleMonitor implements Monitor {
  judged = true;

  afterEvent(world: WorldView): Finding | null {
    const { evaluator } = this;
    const result = evaluator.evaluate(world);
    if (result === null || result === true) return null;
    return evaluator.finding(evaluator.view.violationsIn(result), world);
  }

  /** Checks a rule that reads the time once more, because nodes that hang cause no more events. */
  atStop(world: WorldView): Finding | null {
    const finding = this.evaluator.isClockStale(world) ? this.afterEvent(world) : null;
    this.judged = finding !== null || this.evaluator.view.isBlind?.(world) !== true;
    return finding;
  }

  hash(): number {
    return this.evaluator.view.hash?.() ?? 0;
  }
}

/** Never violated. It counts as tested once it has been true. */
export class Sometimes extends RuleMonitor implements Monitor {
  judged = false;
  reached = 0;
  private isTrue = false;

  afterEvent(world: WorldView): null {
    const { aimsFaults } = this.evaluator.view;
    const result = this.judged && !aimsFaults ? null : this.evaluator.evaluate(world);
    if (result === null) return null;
    if (aimsFaults && result === true && !this.isTrue) this.reached++;
    this.isTrue = result === true;
    this.judged ||= this.isTrue;
    return null;
  }

  /** What it remembers cannot hide a violation. */
  hash(): number {
    return 0;
  }
}

/**
 * The rule must hold at some moment in the second half of its time after the last fault. Earlier, a
 * node's state may still date from before the fault. A subclass says when that time is over.
 */
export abstract class Eventually extends RuleMonitor {
  judged = false;
  /** The last time at which the rule held. */
  protected heldUntil = -1;
  protected result: RuleResult = false;

  protected update(world: WorldView): void {
    const result = this.evaluator.evaluate(world);
    if (result === null) return;
    if (this.result === true) this.heldUntil = world.now;
    this.result = result;
  }

  protected holds({ lastFaultAt }: WorldView, withinUs: number): boolean {
    return this.result === true || this.heldUntil > lastFaultAt + withinUs / 2;
  }
}

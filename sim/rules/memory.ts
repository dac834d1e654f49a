/** Finds out whether a rule has memory: it then gives another answer if loaded afresh. */
import { runFact, type RunFact } from '../engine/index.ts';
import type { RuleCode } from './code.ts';

/** A load is slow, so each answer is compared the 1st, 4th, 16th time and so on. */
const BACKOFF = 4;

/** All runs share it, as they share the rule's module. */
export class Memory<Rule> {
  private readonly changes: RuleCode['changes'];
  private readonly load: () => Rule | undefined;
  private readonly ofTrue = { count: 0, due: 1 };
  private readonly ofFalse = { count: 0, due: 1 };
  private result: 'untried' | 'same' | 'differs' = 'untried';
  /** A copy of the rule, whose variables an experiment may spoil. */
  spare: Rule | undefined;

  constructor(changes: RuleCode['changes'], load: () => Rule | undefined) {
    this.changes = changes;
    this.load = load;
  }

  /** Another experiment has shown that the rule has memory. */
  confirm(): void {
    this.result = 'differs';
  }

  /** `ask` gives a copy of the rule the state for which the rule has just answered. */
  compare(isTrue: boolean, ask: (copy: Rule) => boolean): void {
    const answers = isTrue ? this.ofTrue : this.ofFalse;
    if (this.changes.length === 0 || this.result === 'differs') return;
    if (++answers.count < answers.due) return;
    answers.due *= BACKOFF;
    try {
      this.spare = this.load();
      if (this.spare !== undefined) this.result = ask(this.spare) === isTrue ? 'same' : 'differs';
    } catch {
      // A copy that fails shows nothing about the rule.
    }
  }

  facts(rule: string): RunFact[] {
    if (this.result === 'same') return [];
    if (this.changes.length === 0 && this.result === 'differs')
      return [runFact('rule-memory', { rule })];
    const kind = this.result === 'differs' ? 'rule-variable' : 'rule-variable-untried';
    return this.changes.map((variable) => runFact(kind, { rule, variable }));
  }
}

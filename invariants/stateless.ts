/** A monitor whose check needs no memory. */
import type { Finding, Monitor, WorldView } from '../sim/engine/index.ts';

export interface StatelessCheck {
  /** Whether this node shows what the property is about. Asked only until it is first true. */
  hasSubject(world: WorldView, node: number): boolean;
  check(world: WorldView, node: number): Finding | null;
}

/** It remembers only whether the run has given it something to check. */
export class Stateless implements Monitor {
  isVacuous = true;
  private readonly rule: StatelessCheck;

  constructor(rule: StatelessCheck) {
    this.rule = rule;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    this.isVacuous &&= !this.rule.hasSubject(world, node);
    return this.rule.check(world, node);
  }

  fork(): Stateless {
    const copy = new Stateless(this.rule);
    copy.isVacuous = this.isVacuous;
    return copy;
  }

  hash(): number {
    return 0;
  }
}

/** A user's rule, and what a kind of node supplies to check it. */
import type { Fact, RunFact, WorldView } from '../engine/index.ts';
import type { RuleKind } from '../scenario/index.ts';
import type { RuleCode } from './code.ts';
import type { Memory } from './memory.ts';
import type { KeyedMessage, RuleResult } from './result.ts';

/** Virtual time, in milliseconds. */
export interface RuleTime {
  /** Since the run began. */
  readonly nowMs: number;
  /** Since the last fault ended; 0 while a fault is active or still to come. */
  readonly sinceFaultMs: number;
}

export type AnyRule = (nodes: never, time: RuleTime) => unknown;
/** Rules by their titles. */
export type AnyRules = Readonly<Record<string, AnyRule>>;

/** The file that rules come from. */
export interface RuleModule {
  readonly name: string;
  /** Its JavaScript. */
  readonly text: string;
  /** The rules of a new instance of the module. */
  readonly reload?: () => AnyRules;
  /** What it offers as rules, but the scenario does not check. */
  readonly unchecked: readonly RunFact[];
}

export type RuleModules = Partial<Record<RuleKind, RuleModule>>;

export interface UserRule {
  readonly id: string;
  readonly kind: RuleKind;
  readonly title: string;
  readonly call: AnyRule;
  readonly code: RuleCode;
  readonly memory: Memory<AnyRule>;
  readonly module: RuleModule | undefined;
}

export type Fields = Readonly<Record<string, unknown>>;
/** A list of nodes, or such a list for each program. */
export type RuleArgument = readonly Fields[] | Readonly<Record<string, readonly Fields[]>>;

/** How one rule sees the nodes of one run. */
export interface RuleView {
  /** Whether a search aims faults at the moments at which a `sometimes` rule becomes true. */
  readonly aimsFaults: boolean;
  /** Called after an event. Returns whether the rule must be evaluated again. */
  update(world: WorldView, isClockStale: boolean): boolean;
  argument(world: WorldView): RuleArgument;
  /** Calls the rule. One that waits for something must not hold just because nodes are down. */
  call(rule: AnyRule, argument: RuleArgument, time: RuleTime, world: WorldView): unknown;
  /** The violations of an `always` rule, with this kind's default keys. */
  violationsIn(result: RuleResult): KeyedMessage[];
  /** What a violation shows besides its message. Null withholds the violation. */
  evidence(world: WorldView): { readonly facts: readonly Fact[]; readonly remark?: string } | null;
  /** The likely cause of the rule's error, as sentences to append. */
  errorHint(world: WorldView): string;
  /** Whether the rule had nothing to look at in this run. */
  isBlind?(world: WorldView): boolean;
  /** Whether the code of the program at `path` contains this field or value. */
  isInCode?(world: WorldView, path: string, word: string): boolean;
  tallied?(world: WorldView): RunFact[];
  hash?(): number;
  fork(): RuleView;
}

/** What programs have passed to `observe`, as rules see it. */
import type { RuleResult } from './rule-result.ts';
import { finish, hashPlain, runFact } from '../../../engine/index.ts';
import type { Fact, NodeView, RunFact, WorldView } from '../../../engine/index.ts';
import { nearest } from '../../../scenario/index.ts';
import type { ProgramState } from '../protocol.ts';
import { isInCode, isInKnownCode } from './fields-in-code.ts';
import { programsMissed, readOfLists, valuesMissed } from './values-read.ts';

/** The state that one running node has passed to `observe`, and its host name as `id`. */
export type Shown = { readonly id: string } & Readonly<Record<string, unknown>>;
/** The observed states, by program name. Nodes that are down are absent. */
export type Programs = Readonly<Record<string, readonly Shown[]>>;
/** Virtual time, in milliseconds. */
export interface RuleTime {
  /** Since the run began. */
  readonly nowMs: number;
  /** Since the last fault ended; 0 while a fault is active or still to come. */
  readonly sinceFaultMs: number;
}
/** Returns true if the rule holds. Otherwise it returns false, or a message that says why not. */
export type TimedRule = (programs: Programs, time: RuleTime) => boolean | string;
/** A rule that may also give its violations keys, and return several. */
export type KeyedRule = (programs: Programs, time: RuleTime) => RuleResult;

export const stateOf = ({ state }: NodeView): ProgramState | null => state as ProgramState | null;
/** It has not had the time for its first report. */
const isAboutToReport = ({ life, shown, isStaggered }: ProgramState): boolean =>
  isStaggered === true ||
  (life.lastTick.isStartHeld && life.isUserCode && Object.keys(shown).length === 0);
/** A program that has exited with code 0 keeps its last observed state. */
export const isRunning = (state: ProgramState | null): state is ProgramState =>
  state !== null &&
  !state.life.lastTick.haltedBy &&
  !isAboutToReport(state) &&
  (state.ended === null || state.ended.code === 0);

/** Rules wait for such a node: they need not expect one to be absent that no fault has stopped. */
function isInFirstStart(node: NodeView): boolean {
  const state = stateOf(node);
  if (state?.isStaggered && node.status === 'paused') return false;
  return node.incarnation === 0 && state !== null && isAboutToReport(state);
}

/** Tracks each node's observed state and the event that set it, for the facts of a violation. */
export class ObservedStates {
  private shown: readonly unknown[] = [];
  private since: readonly number[] = [];
  /** The time at which the rule last read the clock; null if its result does not depend on it. */
  private clockReadAt: number | null = null;
  /** Every `program.field` observed in this run. Replaced, never changed: forks share it. */
  private fields: ReadonlySet<string> = new Set();
  /** A `program.field` that the rule has read of a program's list when it failed. */
  private misread: string | undefined;

  /** Whether no program has observed anything in this run. */
  get isEmpty(): boolean {
    return this.fields.size === 0;
  }
  /** The clock for the next call of the rule. */
  time({ now, lastFaultAt, faultsPending }: WorldView): RuleTime {
    this.clockReadAt = null;
    const read = (us: number) => {
      this.clockReadAt = now;
      return us / 1000;
    };
    return {
      get nowMs() {
        return read(now);
      },
      get sinceFaultMs() {
        return read(faultsPending > 0 ? 0 : now - lastFaultAt);
      },
    };
  }
  isClockStale({ now }: WorldView): boolean {
    return this.clockReadAt !== null && this.clockReadAt !== now;
  }
  /** Updates the observed states. Returns whether the rule must be evaluated again. */
  update(world: WorldView): boolean {
    if (world.nodes.some(isInFirstStart)) return false;
    const shown = world.nodes.map((node) => {
      const state = stateOf(node);
      return isRunning(state) ? state.shown : undefined;
    });
    if (shown.length === this.shown.length && shown.every((one, i) => one === this.shown[i])) {
      return this.isClockStale(world);
    }
    this.since = shown.map((one, i) =>
      one === this.shown[i] ? (this.since[i] ?? world.eventIndex) : world.eventIndex,
    );
    world.nodes.forEach((node, i) => {
      if (shown[i] === this.shown[i]) return;
      for (const field of Object.keys(shown[i] ?? {})) {
        const name = `${stateOf(node)?.program}.${field}`;
        if (!this.fields.has(name)) this.fields = new Set(this.fields).add(name);
      }
    });
    this.shown = shown;
    return true;
  }
  /** The observed fields, and the missing ones that the rule read: another run may have those. */
  tallied(world: WorldView, rule: KeyedRule, programs: Programs, time: RuleTime): RunFact[] {
    const call = (watched: Programs) => rule(watched, time);
    const values = valuesMissed(call, programs);
    const coded = values.filter((name) => !this.fields.has(name) && isInCode(world, name));
    return [
      ...[...programsMissed(call, programs), ...values].map((name) => runFact('read', name)),
      ...readOfLists(call, programs).map((name) => runFact('field-of-list', name)),
      ...(this.misread === undefined ? [] : [runFact('field-misread', this.misread)]),
      ...coded.map((name) => runFact('field-in-code', name)),
      ...[...this.fields].map((name) => runFact('field-observed', name)),
    ];
  }
  /** Such a rule fails for a right program too, so the test is inconclusive instead. */
  noteMisread(world: WorldView, rule: KeyedRule, programs: Programs, time: RuleTime): boolean {
    this.misread ??= readOfLists((watched) => rule(watched, time), programs).find(
      (name) => this.fields.has(name) || isInKnownCode(world, name),
    );
    return this.misread !== undefined;
  }
  /** A misspelt name makes a rule false as easily as a bug does. */
  spellingHint(rule: KeyedRule, programs: Programs, time: RuleTime): string {
    const hints = valuesMissed((watched) => rule(watched, time), programs).flatMap((name) => {
      const dot = name.indexOf('.') + 1;
      const known = [...this.fields].filter((one) => one.startsWith(name.slice(0, dot)));
      const fields = known.map((one) => one.slice(dot));
      const meant = known.includes(name) ? null : nearest(name.slice(dot), fields);
      if (meant === null) return [];
      return ` (it reads ${name}, which was never observed; did you mean ${meant}?)`;
    });
    return hints.join('');
  }
  facts(world: WorldView): Fact[] {
    return world.nodes.flatMap((node, i): Fact[] => {
      const [{ id }, shown] = [node, this.shown[i]];
      if (typeof shown !== 'object' || shown === null || Object.keys(shown).length === 0) return [];
      if (Object.keys(shown).join() === 'engine' && !stateOf(node)?.life.isUserCode) return [];
      const event = this.since[i] ?? -1;
      const text = `${id} reported ${describe(shown)}`;
      return [{ text, node: id, ...(event < 0 ? {} : { event }) }];
    });
  }
  fork(): ObservedStates {
    const copy = new ObservedStates();
    copy.shown = this.shown;
    copy.since = this.since;
    copy.clockReadAt = this.clockReadAt;
    copy.fields = this.fields;
    copy.misread = this.misread;
    return copy;
  }
  hash(): number {
    return finish(hashPlain(7, this.shown));
  }
}

function describe(shown: unknown): string {
  if (typeof shown !== 'object' || shown === null) return JSON.stringify(shown);
  return Object.entries(shown)
    .map(([name, value]) => `${name}: ${JSON.stringify(value)}`)
    .join(', ');
}

/** What programs have passed to `observe`, as rules see it. */
import { finish, hashPlain, runFact } from '../../../engine/index.ts';
import type { Fact, NodeView, RunFact, WorldView } from '../../../engine/index.ts';
import { timeIn, violationsIn, type KeyedMessage, type RuleResult } from '../../../rules/index.ts';
import type { AnyRule, RuleTime, RuleView, UserRule } from '../../../rules/index.ts';
import type { ProgramState } from '../protocol.ts';
import { isInCode, isInKnownCode } from './fields-in-code.ts';
import { nonVacuous, valuesRead, type ValuesRead } from './values-read.ts';

/** The state that one running node has passed to `observe`, and its host name as `id`. */
export type Shown = { readonly id: string } & Readonly<Record<string, unknown>>;
/** The observed states, by program name. Nodes that are down are absent. */
export type Programs = Readonly<Record<string, readonly Shown[]>>;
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
const isRunning = (state: ProgramState | null): state is ProgramState =>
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

const USE_LIST = 'A program is the list of its running instances, so use `some` or `every`';

/** Tracks each node's observed state and the event that set it, for the facts of a violation. */
export class ObservedStates implements RuleView {
  readonly aimsFaults = true;
  private readonly rule: UserRule;
  /** Those of the programs. */
  private readonly names: readonly string[];
  private shown: readonly unknown[] = [];
  private since: readonly number[] = [];
  /** Every `program.field` observed in this run. Replaced, never changed: forks share it. */
  private fields: ReadonlySet<string> = new Set();
  /** A `program.field` that the rule has read of a program's list when it failed. */
  private misread: string | undefined;

  constructor(rule: UserRule, names: readonly string[]) {
    this.rule = rule;
    this.names = names;
  }
  update(world: WorldView, isClockStale: boolean): boolean {
    if (world.nodes.some(isInFirstStart)) return false;
    const shown = world.nodes.map((node) => {
      const state = stateOf(node);
      return isRunning(state) ? state.shown : undefined;
    });
    if (shown.length === this.shown.length && shown.every((one, i) => one === this.shown[i])) {
      return isClockStale;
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
  argument(world: WorldView): Programs {
    const programs = new Map<string, Shown[]>(this.names.map((name) => [name, []]));
    for (const node of world.nodes) {
      const state = stateOf(node);
      if (!isRunning(state)) continue;
      programs.get(state.program)?.push({ id: node.id, ...asOfHost(state.shown) });
    }
    return Object.fromEntries(programs);
  }
  call(given: AnyRule, programs: Programs, time: RuleTime, { nodes }: WorldView): unknown {
    const { kind } = this.rule;
    const rule = given as KeyedRule;
    if (kind === 'always') return rule(programs, time);
    // `eventually` skips a program that a fault keeps down, but not one that has failed by itself.
    const isNeeded = (program: string): boolean =>
      kind === 'sometimes' || nodes.some((node) => stateOf(node)?.program === program);
    return nonVacuous(rule, isNeeded)(programs, time);
  }
  violationsIn(result: RuleResult): KeyedMessage[] {
    return violationsIn(result, `the rule "${this.rule.title}" returned false`);
  }
  valuesRead(world: WorldView): ValuesRead {
    return valuesRead(this.rule, this.argument(world), timeIn(world));
  }
  /** The observed fields, and the missing ones that the rule read: another run may have those. */
  tallied(world: WorldView): RunFact[] {
    const { unknownPrograms, ofLists, missing } = this.valuesRead(world);
    const coded = missing.filter((name) => !this.fields.has(name) && isInCode(world, name));
    return [
      ...[...unknownPrograms, ...missing].map((name) => runFact('read', name)),
      ...ofLists.map((name) => runFact('field-of-list', name)),
      ...(this.misread === undefined ? [] : [runFact('field-misread', this.misread)]),
      ...coded.map((name) => runFact('field-in-code', name)),
      ...[...this.fields].map((name) => runFact('field-observed', name)),
    ];
  }
  /** A value that the code shows only on error is known: its absence is what the rule checks. */
  isBlind(world: WorldView): boolean {
    if (this.fields.size > 0) return false;
    const { unknownPrograms, missing } = this.valuesRead(world);
    return unknownPrograms.length > 0 || missing.some((name) => !isInCode(world, name));
  }
  isInCode(world: WorldView, path: string, word: string): boolean {
    return isInCode(world, `${path.replace(/\[\].*/, '')}.${word}`);
  }
  /** A rule that reads a field of a list fails for a right program too, which is inconclusive. */
  evidence(world: WorldView): { facts: Fact[] } | null {
    this.misread ??= this.valuesRead(world).ofLists.find(
      (name) => this.fields.has(name) || isInKnownCode(world, name),
    );
    return this.misread === undefined ? { facts: this.facts(world) } : null;
  }
  errorHint(world: WorldView): string {
    const { unknownPrograms, ofLists } = this.valuesRead(world);
    if (unknownPrograms.length > 0) {
      const names = this.names.join(', ');
      return `. No program is called ${unknownPrograms[0]}; the programs are ${names}`;
    }
    const misread = ofLists.find((name) => isInCode(world, name));
    if (misread !== undefined) return `. It reads ${misread}. ${USE_LIST}`;
    const down = world.nodes.filter((node) => !isRunning(stateOf(node))).map(({ id }) => id);
    if (down.length === 0) return '';
    return `. These nodes were down, so the rule did not get them: ${down.join(', ')}. ${USE_LIST}`;
  }
  private facts(world: WorldView): Fact[] {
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
    const copy = new ObservedStates(this.rule, this.names);
    copy.shown = this.shown;
    copy.since = this.since;
    copy.fields = this.fields;
    copy.misread = this.misread;
    return copy;
  }
  hash(): number {
    return finish(hashPlain(7, this.shown));
  }
}

const hostCopies = new WeakMap<object, object>();

/** A program's arrays and objects have its own prototypes, unlike the literals of a rule. */
function asOfHost<Fields extends object>(shown: Fields): Fields {
  if (!hostCopies.has(shown)) hostCopies.set(shown, frozenCopy(shown) as object);
  return hostCopies.get(shown) as Fields;
}

function frozenCopy(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return Object.freeze(Array.from(value, frozenCopy));
  const fields = Object.entries(value).map(([name, field]) => [name, frozenCopy(field)]);
  return Object.freeze(Object.fromEntries(fields));
}

function describe(shown: unknown): string {
  if (typeof shown !== 'object' || shown === null) return JSON.stringify(shown);
  return Object.entries(shown)
    .map(([name, value]) => `${name}: ${JSON.stringify(value)}`)
    .join(', ');
}

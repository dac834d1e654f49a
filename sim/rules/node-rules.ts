/** The rules and plain invariants of a protocol or class, and their deadline. */
import { isObject, runFact } from '../engine/index.ts';
import type { Finding, Invariant, Monitor, NodeId, Observation } from '../engine/index.ts';
import type { RunFact, World, WorldView } from '../engine/index.ts';
import { decidersOf } from '../faults/index.ts';
import type { PlainIds, RuleKind } from '../scenario/index.ts';
import { formatDuration } from '../support/values/index.ts';
import { Always, Eventually, ruleInvariants, Sometimes } from './monitors.ts';
import { NodesView } from './nodes.ts';
import { violationsIn, type RuleResult } from './result.ts';
import { withOwnDefaults } from './time.ts';
import type { AnyRules, RuleModule, RuleTime, UserRule } from './view.ts';

/** The rules of a class, by their titles. `Observed` is what its `observe` returns. */
export type ClassRules<Observed> = Readonly<
  Record<string, (nodes: readonly Readonly<{ id: NodeId } & Observed>[]) => boolean | string>
>;

/** The rules of a protocol, by their titles. A field of the state hides an observed one. */
export type NodeRules<State = object> = ClassRules<Omit<Observation, keyof State> & State>;

/** `NodeRules` or `ClassRules` that may also read the time, and return keys and lists. */
export type WithKeysAndTime<Rules extends ClassRules<never>> = Readonly<
  Record<string, (nodes: Parameters<Rules[string]>[0], time: RuleTime) => RuleResult>
>;

/** Returns the invariants of these rules for a protocol that has the invariants `own`. */
export function nodeRules(
  kind: RuleKind,
  rules: AnyRules,
  module: RuleModule,
  own: readonly Invariant[],
): Invariant[] {
  const complete = (rule: UserRule): Omit<Invariant, 'id' | 'title'> => {
    const about = { source: module.name, correctOnly: true };
    if (kind !== 'eventually') {
      const Kind = kind === 'always' ? Always : Sometimes;
      return { ...about, kind: 'always', create: () => new Kind(rule, new NodesView(rule)) };
    }
    return {
      ...about,
      kind,
      needsOnlyQuorum: false,
      deadlineMs: (cluster, world) => deadlineUs(own, cluster, world) / 1000,
      create: () => new ByDeadline(rule, own),
    };
  };
  return ruleInvariants(kind, rules, module, complete, withOwnDefaults);
}

/** Makes invariants of a module's `{ title: function }`. Null for any other value. */
export function plainInvariants(
  source: string,
  rules: unknown,
  idsOf: PlainIds,
): Invariant[] | null {
  const values = isObject(rules) && !Array.isArray(rules) ? Object.values(rules) : [];
  if (values.length === 0 || values.some((rule) => typeof rule !== 'function')) return null;
  const complete = (given: UserRule) => {
    const ids = idsOf(given.title);
    const rule = { ...given, ...ids };
    const create = (): Monitor => new Always(rule, new NodesView(rule));
    return { ...ids, kind: 'always', source, correctOnly: true, create } as const;
  };
  const module = { name: source, text: '', unchecked: [] };
  return ruleInvariants('always', rules as AnyRules, module, complete, withOwnDefaults);
}

/** Both are half of a default run, so that such a run can miss the deadline. */
const LEAST_DEADLINE_US = 5_000_000;
const DEADLINE_ROUND_TRIPS = 125;

type Cluster = Pick<WorldView, 'options' | 'network'> & Partial<Pick<World, 'config'>>;

function usualDeadlineUs({ network, config }: Cluster): number {
  const { roundTripUs = 0, lossFactor = 1 } = network ?? {};
  const usualUs = Math.max(LEAST_DEADLINE_US, DEADLINE_ROUND_TRIPS * roundTripUs);
  return config?.recoveryUs ?? 1000 * Math.ceil((usualUs * lossFactor) / 1000);
}

/** `recovery_time`, or else at least as long as the protocol's own checks of liveness wait. */
function deadlineUs(own: readonly Invariant[], cluster: Cluster, world?: WorldView): number {
  const known: Cluster = world ?? cluster;
  const ownUs = own.map(({ deadlineMs }) => 1000 * Math.ceil(deadlineMs?.(cluster, world) ?? 0));
  const longestUs = Math.max(usualDeadlineUs(known), ...ownUs.filter(Number.isFinite));
  return known.config?.recoveryUs ?? longestUs;
}

const runningIn = ({ correctNodes }: WorldView): number[] =>
  correctNodes.filter(({ status }) => status === 'up').map(({ index }) => index);

function hasQuorum(world: WorldView, running: readonly number[]): boolean {
  return running.length === world.correctNodes.length || decidersOf(world as World)(running);
}

class ByDeadline extends Eventually implements Monitor {
  private readonly own: readonly Invariant[];

  constructor(rule: UserRule, own: readonly Invariant[]) {
    super(rule, new NodesView(rule));
    this.own = own;
  }

  /**
   * 1. During faults, and while only a minority runs that is no quorum, the rule is untested.
   * 2. It passes if it is true, or has been true after half of the usual deadline.
   * 3. It fails after the whole deadline, if a quorum runs.
   */
  afterEvent(world: WorldView): Finding | null {
    const { now, lastFaultAt, faultsPending, correctNodes } = world;
    if (this.result === true) this.heldUntil = now;
    this.result = false;
    this.judged = false;
    if (faultsPending > 0) return null;
    const running = runningIn(world);
    if (2 * running.length <= correctNodes.length && !hasQuorum(world, running)) return null;
    const usualUs = usualDeadlineUs(world);
    if (!this.holds(world, usualUs)) this.update(world);
    this.judged = this.holds(world, usualUs);
    if (this.judged || now < lastFaultAt + usualUs) return null;
    const withinUs = deadlineUs(this.own, world, world);
    if (now < lastFaultAt + withinUs || !hasQuorum(world, running)) return null;
    this.judged = true;
    return this.failure(world, withinUs, running.length === correctNodes.length);
  }

  override tallied(world: WorldView): RunFact[] {
    const facts = super.tallied(world);
    if (this.judged || hasQuorum(world, runningIn(world))) return facts;
    const invariant = this.evaluator.rule.id;
    return [...facts, runFact('check-outcome', { invariant, outcome: 'lacks', cause: 'quorum' })];
  }

  private failure(world: WorldView, withinUs: number, areAllUp: boolean): Finding | null {
    const { evaluator, result } = this;
    const time = `${formatDuration(withinUs)} without faults (recovery_time)`;
    // With one key, a shrink could make the rule false by leaving a node down.
    const usualKey = areAllUp ? 'all nodes run' : 'a node is stopped';
    const violations = violationsIn(result, '').map(({ key, message }) => ({
      key: typeof result === 'object' ? key : usualKey,
      message: `"${evaluator.rule.title}" is not true after ${time}${message && `: ${message}`}`,
    }));
    return evaluator.finding(violations, world);
  }
}

/** Raft's invariants for any implementation, checked on copies of what its servers observe. */
import { clone, mix, ModuleError, runFact } from '../../sim/engine/index.ts';
import type { Finding, Invariant, LogView, Monitor } from '../../sim/engine/index.ts';
import type { RaftSuspicion, RunFact, Warning, WarningSource } from '../../sim/engine/index.ts';
import type { World, WorldView } from '../../sim/engine/index.ts';
import { Log } from '../../protocols/common/index.ts';
import { hooksOf, type Hooks } from '../hooks.ts';
import { hasLostSyncedData, nodeIdOf } from '../nodes.ts';
import { raftProperties } from './figure3.ts';
import { commandOf, type ServerObservation } from './observation.ts';
import { checkChange, hookNames, isSameData, NONE } from './server.ts';
import type { Before, Checker, Entry, Implementation, Property, Server } from './server.ts';
import type { StepRule } from './steps/rule.ts';
import { stepRules, stepRulesAmong, StepWatch } from './steps/watch.ts';

/** Where observations come from. */
export interface RaftSource {
  /** Null if the node is down or is not a Raft server. */
  read(world: WorldView, node: number): ServerObservation | null;
  /** `read` looks at the server's state itself, and not at what the server has last reported. */
  readonly isCurrent?: boolean;
  /** The server awaits a write, so a crash may take back what it shows. */
  isWriting?(world: WorldView, node: number): boolean;
  /** The server awaits a read or other work, so it may not have loaded all that it has stored. */
  isWorking?(world: WorldView, node: number): boolean;
  /** Called after each event of a node. The run's tally gets the last fact that it returns. */
  factAt?(world: WorldView, node: number): RunFact | null;
  /** The scenario does not name the invariants, so the code may not be a Raft. */
  readonly guess?: Guess;
}

interface Guess {
  /** Why the node's observation, which has Raft's fields, does not fit them; or null. */
  misfit(world: WorldView, node: number): string | null;
  /** The test checks something else too, so it may pass without a leader or a commit. */
  readonly hasOtherChecks: boolean;
}

const ROLES = new Set(['follower', 'candidate', 'leader']);

interface Copied extends Entry {
  readonly command: unknown;
}

/** A server at the last check. Never changed: forks share it. */
interface Copy extends Server, Readonly<Before> {
  readonly log: Log<Copied>;
  readonly observation: ServerObservation | null;
  /**
   * The version of the observed log, if it is a `Log`. An unchanged version needs no comparison.
   */
  readonly sourceVersion: number;
}

export function observedProperties(source: RaftSource): Invariant[] {
  const together = (_world: WorldView, invariants: readonly Invariant[]): Monitor => {
    const chosen = invariants.flatMap(({ id }) => raftProperties.filter((one) => one.id === id));
    return new Observed(source, chosen, stepRulesAmong(invariants), [], new Map(), []);
  };
  return [...raftProperties, ...stepRules].map((rule) => {
    const { id, title, source: paper } = rule;
    const invariant: Invariant = {
      id,
      title,
      source: paper,
      isIndependentOfTime: true,
      ...('protects' in rule && { isEarlyWarning: true, isOnDemand: true }),
      create: (world) => together(world, [invariant]),
      together,
    };
    return invariant;
  });
}

interface Cluster {
  readonly hooks: Hooks<Checker, (typeof hookNames)[number]>;
  readonly checkers: readonly Checker[];
  readonly steps: StepWatch;
}

const implementation = (source: RaftSource): Implementation => ({
  // The disk of a server that is down cannot be read, so it may come back in any term.
  lowestTerm: () => 0,
  base(world, node) {
    const log = source.read(world, node)?.log ?? null;
    return log === null ? null : baseOf(log);
  },
  describe,
});

function describe(entry: Entry): string {
  const text = JSON.stringify((entry as Copied).command ?? null);
  if (text === 'null') return `term ${entry.term}`;
  return `term ${entry.term}, ${text.length > 100 ? `${text.slice(0, 100)}…` : text}`;
}

class Observed implements Monitor, WarningSource {
  private readonly source: RaftSource;
  private readonly properties: readonly Property[];
  private readonly rules: readonly StepRule[];
  private readonly copies: (Copy | undefined)[];
  private readonly clusters: Map<string, Cluster>;
  /** What has occurred in this run. Replaced, never mutated. */
  private seen: readonly Property['needs'][];
  /** The first observation that did not fit. It turns the invariants off for this run. */
  private misfit: string | null = null;
  private misfitNode = 0;
  private fact: RunFact | null = null;
  /** By node, its last term, also while it is down. */
  private terms: number[] = [];
  private lostTerm: Warning | null = null;
  private heardAt: number[] = [];
  /** By node, the last incarnation that a message from another node has reached. */
  private heardIn: number[] = [];
  /** By node, the last event by which it had stored or sent all that it showed. */
  private keptAt: number[] = [];
  /** The rules whose optional field no server has reported. Replaced, never mutated. */
  private lackingField: readonly StepRule[];

  constructor(
    source: RaftSource,
    properties: readonly Property[],
    rules: readonly StepRule[],
    copies: (Copy | undefined)[],
    clusters: Map<string, Cluster>,
    seen: readonly Property['needs'][],
  ) {
    this.source = source;
    this.properties = properties;
    this.rules = rules;
    this.lackingField = rules.filter(({ needs }) => needs !== undefined);
    this.copies = copies;
    this.clusters = clusters;
    this.seen = seen;
  }

  get unjudged(): readonly string[] {
    if (this.misfit !== null) return [...this.properties, ...this.rules].map(({ id }) => id);
    const clusters = [...this.clusters.values()];
    return [
      ...this.properties.filter(({ needs }) => !this.seen.includes(needs)),
      ...this.rules.filter((rule) => !clusters.some(({ steps }) => steps.hasJudged(rule))),
    ].map(({ id }) => id);
  }

  /** A search aims faults at the steps that look wrong. */
  get reached(): number {
    let sum = 0;
    for (const { steps } of this.clusters.values()) sum += steps.reached;
    return sum;
  }

  tallied(): readonly RunFact[] {
    const { guess } = this.source;
    if (this.misfit !== null) return [runFact('unfit', this.misfit)];
    const open = this.properties.filter(({ needs }) => !this.seen.includes(needs));
    const hasServers = this.clusters.size > 0;
    const isOptional = guess?.hasOtherChecks === true;
    const keys = open.map(({ id, needs }) =>
      runFact('raft-lacks', { invariant: id, needs: hasServers ? needs : 'server', isOptional }),
    );
    if (!hasServers) return guess ? [] : keys;
    if (this.properties.length === raftProperties.length) keys.push('raft-checked');
    for (const { id, needs } of this.lackingField)
      keys.push(runFact('field-unreported', { invariant: id, field: String(needs) }));
    const suspicions = [...this.clusters.values()].flatMap(
      ({ steps }) => Object.keys(steps.suspicions) as RaftSuspicion[],
    );
    for (const suspicion of new Set(suspicions)) keys.push(runFact('raft-suspicion', suspicion));
    const lacksVoters = this.lackingField.some(({ needs }) => needs === 'electorates');
    if (suspicions.length > 0 && lacksVoters && this.source.isCurrent === true) {
      keys.push('raft-read-directly');
    }
    if (this.fact !== null) keys.push(this.fact);
    return this.lostTerm ? [...keys, 'raft-term-lost'] : keys;
  }

  warningsSoFar(world: WorldView): readonly Warning[] {
    if (this.misfit !== null) {
      const message = `at ${nodeIdOf(world, this.misfitNode)}: ${this.misfit}`;
      return [{ id: 'raft-other-shape', message, facts: [] }];
    }
    const ofSteps = [...this.clusters.values()].flatMap(({ steps }) => steps.warnings);
    return this.lostTerm ? [...ofSteps, this.lostTerm] : ofSteps;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const { guess, isCurrent = false } = this.source;
    if (this.misfit === null) this.misfitNode = node;
    this.misfit ??= guess?.misfit(world, node) ?? null;
    if (this.misfit !== null) return null;
    this.fact = this.source.factAt?.(world, node) ?? this.fact;
    const observation = this.source.read(world, node);
    const { heardAt, heardIn } = this;
    const { sender } = world as World;
    const incarnation = world.nodes[node]?.incarnation ?? 0;
    if (sender >= 0 && sender < world.nodes.length) {
      heardAt[node] = world.eventIndex;
      heardIn[node] = incarnation;
    }
    // Other replicated logs have the same fields, with roles such as 'primary'.
    if (guess && this.clusters.size === 0 && !ROLES.has(observation?.role ?? '')) return null;
    const last = this.copies[node];
    if (observation === null) {
      this.copies[node] = undefined;
      return null;
    }
    const before = last?.incarnation === incarnation ? last : UNSEEN;
    const keptUntil = this.keptAt[node] ?? NONE;
    const isBusy = isCurrent && this.isBusy(world, node);
    const { sentAt, waitsForDisk } = world.nodes[node] ?? {};
    const hasSent = sentAt === world.eventIndex && !waitsForDisk;
    if (!isBusy || hasSent) this.keptAt[node] = world.eventIndex;
    if (observation === before.observation) return null;
    if (isCurrent && decidesBeforeSync(world, node, before.observation, observation)) return null;
    const name = nodeIdOf(world, node);
    const state = copyOf(observation, before, incarnation, name);
    this.copies[node] = state;
    const lastTerm = this.terms[node] ?? 0;
    const hasLostTerm = before === UNSEEN && state.currentTerm < lastTerm;
    if (hasLostTerm && !hasLostSyncedData((world as World).struck, name)) {
      const message = `${name} was in term ${lastTerm}, and came back in term ${state.currentTerm}`;
      const facts = [{ text: message, node: name, event: world.eventIndex }];
      this.lostTerm ??= { id: 'raft-term-lost', message, facts };
    }
    // A module cannot delay its observation until `persist()` ends, and has sent nothing since.
    const isUnsynced = isCurrent && world.nodes[node]?.waitsForDisk === true;
    if (!isUnsynced && this.source.isWriting?.(world, node) !== true) {
      this.terms[node] = state.currentTerm;
    }
    if (state.leads !== NONE) this.note('leader');
    if (state.lastIndex > 0) this.note('entry');
    if (state.commitIndex > 0) this.note('commit');
    this.noteFields(observation);
    const { hooks, checkers, steps } = this.clusterNamed(observation.cluster ?? '', world);
    const harm = checkChange(hooks, checkers, { world, node, state, before }, state.leads);
    if (harm !== null || this.rules.length === 0) return harm;
    const isSettled = isCurrent && !isBusy && ROLES.has(observation.role) && state.currentTerm > 0;
    const report = { node, name, event: world.eventIndex, state, observation, isSettled };
    const hasHeard = heardIn[node] === incarnation;
    const reader = { world, isCurrent, heardAt, hasHeard, keptUntil, describe };
    return steps.onReport(report, before !== UNSEEN, reader);
  }

  /** The source of a class holds back what follows an open write. No crash can undo that now. */
  atStop(world: WorldView): Finding | null {
    const { config, correctNodes, protocol } = world as World;
    if (config?.disk.syncsSingly !== true) return null;
    const latest = new Map<number, ServerObservation>();
    for (const { index, state, waitsForDisk } of correctNodes) {
      const seen = state !== null && waitsForDisk ? protocol.observe(state) : null;
      if (seen !== null && !('isBlank' in seen)) latest.set(index, seen);
    }
    if (latest.size === 0) return null;
    // A search may continue a run that has stopped, so this monitor must not remember them.
    const copy = this.forkWith({ ...this.source, read: (_, node) => latest.get(node) ?? null });
    for (const node of latest.keys()) {
      const finding = copy.afterEvent(world, node);
      if (finding !== null) return finding;
    }
    return null;
  }

  fork(): Monitor {
    return this.forkWith(this.source);
  }

  private forkWith(source: RaftSource): Monitor {
    const clusters = new Map<string, Cluster>();
    for (const [name, { hooks, checkers, steps }] of this.clusters) {
      clusters.set(name, {
        hooks,
        checkers: checkers.map((checker) => checker.fork()),
        steps: steps.fork(),
      });
    }
    const copy = new Observed(
      source,
      this.properties,
      this.rules,
      this.copies.slice(),
      clusters,
      this.seen,
    );
    copy.lackingField = this.lackingField;
    copy.fact = this.fact;
    copy.misfit = this.misfit;
    copy.misfitNode = this.misfitNode;
    copy.terms = this.terms.slice();
    copy.heardAt = this.heardAt.slice();
    copy.keptAt = this.keptAt.slice();
    copy.heardIn = this.heardIn.slice();
    copy.lostTerm = this.lostTerm;
    return copy;
  }

  hash(place?: (node: number) => number): number {
    const checkers = [...this.clusters.values()].flatMap((cluster) => cluster.checkers);
    return checkers.reduce((h, checker) => mix(h, checker.hash?.(place) ?? 0), 0);
  }

  private isBusy(world: WorldView, node: number): boolean {
    const { source } = this;
    if (world.nodes[node]?.waitsForDisk === true) return true;
    return source.isWriting?.(world, node) === true || source.isWorking?.(world, node) === true;
  }

  private note(what: Property['needs']): void {
    if (!this.seen.includes(what)) this.seen = [...this.seen, what];
  }

  private noteFields(observation: ServerObservation): void {
    if (this.lackingField.length === 0) return;
    const isLacking = ({ needs }: StepRule): boolean =>
      needs !== undefined && observation[needs] === undefined;
    if (!this.lackingField.every(isLacking))
      this.lackingField = this.lackingField.filter(isLacking);
  }

  private clusterNamed(name: string, world: WorldView): Cluster {
    const known = this.clusters.get(name);
    if (known !== undefined) return known;
    const raft = implementation({
      read: (now, node) => {
        const seen = this.source.read(now, node);
        return (seen?.cluster ?? '') === name ? seen : null;
      },
    });
    const checkers = this.properties.map((property) => property.check(raft, world));
    const hooks = hooksOf(this.properties, checkers, hookNames);
    const cluster = { hooks, checkers, steps: new StepWatch(this.rules) };
    this.clusters.set(name, cluster);
    return cluster;
  }
}

/**
 * Whether a sole voter leads while its messages wait for a write. It needs no reply to elect itself
 * or to commit, so a crash may take back either before anyone has heard of it. The same step may
 * have added other voters, so those of `before` count too.
 */
function decidesBeforeSync(
  world: WorldView,
  node: number,
  before: ServerObservation | null,
  seen: ServerObservation,
): boolean {
  if (!seen.leads || world.nodes[node]?.waitsForDisk !== true) return false;
  // The source of a class already holds back what follows an open write.
  if ((world as Partial<World>).config?.disk.syncsSingly === true) return false;
  const name = nodeIdOf(world, node);
  const isSoleVoter = ({ electorates = [world.nodeIds] }: ServerObservation): boolean => {
    const voters = electorates.flat();
    return voters.length > 0 && voters.every((voter) => voter === name);
  };
  return isSoleVoter(seen) || (before !== null && isSoleVoter(before));
}

const UNSEEN: Copy = {
  observation: null,
  sourceVersion: NONE,
  incarnation: NONE,
  currentTerm: NONE,
  leads: NONE,
  commitIndex: NONE,
  lastApplied: NONE,
  log: new Log(),
  snapshot: null,
  logVersion: NONE,
  baseIndex: NONE,
  truncations: NONE,
  lastIndex: NONE,
};

const baseOf = ({ firstIndex }: LogView): number => firstIndex - 1;

function copyOf(seen: ServerObservation, before: Copy, incarnation: number, name: string): Copy {
  const sourceVersion = seen.log instanceof Log ? seen.log.version : NONE;
  const isSame = sourceVersion !== NONE && sourceVersion === before.sourceVersion;
  const log = isSame || seen.log === null ? before.log : follow(before, seen.log, name);
  // A snapshot is committed, and an index beyond the log counts once its entry is there.
  const within = (index: number, last: number): number => {
    if (index >= log.baseIndex) return Math.min(index, log.lastIndex);
    return seen.hasOpenSnapshot === true ? Math.min(last, log.baseIndex) : log.baseIndex;
  };
  return {
    observation: seen,
    sourceVersion,
    incarnation,
    currentTerm: seen.epoch,
    leads: seen.leads ? seen.epoch : NONE,
    commitIndex: within(seen.decided, before.commitIndex),
    lastApplied: within(seen.applied, before.lastApplied),
    log,
    snapshot: null,
    logVersion: log.version,
    baseIndex: log.baseIndex,
    truncations: log.truncations,
    lastIndex: log.lastIndex,
  };
}

/** The copy of a log, brought up to date. Every entry is compared: any may have been changed. */
function follow(before: Copy, view: LogView, name: string): Log<Copied> {
  const log = before === UNSEEN ? new Log<Copied>() : before.log.fork();
  const base = baseOf(view);
  const baseTerm = base === 0 ? 0 : view.termAt(base);
  if (!(baseTerm >= 0)) {
    const why = `log.termAt(${base}) is ${baseTerm}, expected the last term of the snapshot`;
    throw new ModuleError(name, 'observe', why);
  }
  if (log.termAt(base) === baseTerm) log.compact(base);
  else log.reset(base, baseTerm);
  log.truncate(view.lastIndex);
  for (let index = base + 1; index <= view.lastIndex; index++) {
    const term = view.termAt(index);
    const command = commandOf(view.at?.(index));
    const known = log.at(index);
    if (known?.term === term && isSameData(known.command, command)) continue;
    log.truncate(index - 1);
    log.append({ term, command: clone(command) });
  }
  return log;
}

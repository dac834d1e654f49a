/** The target of a search: a scenario with its rules and fault model. */
import { endingIn, isEventual, nodeName, timed, World, type Invariant } from '../engine/index.ts';
import { isMemberCheck, needsWholePhase, showsDecisions } from '../progress/index.ts';
import { recorderOf } from '../history/index.ts';
import { tallyRun, wantsViolation } from '../evidence/index.ts';
import type { Subject } from '../load/run/index.ts';
import {
  drawnTimeline,
  factsOf,
  hasOnlyOutages,
  mayLie,
  nodeKindOf,
  searchedModelOf,
  topologyOf,
} from '../scenario/index.ts';
import {
  defaultPortfolio,
  defaultProbes,
  defaultScope,
  ownKindsIn,
  portfolioFor,
  scopeFor,
  SWARM_US,
} from '../search/index.ts';
import { driftBoundOf, isLeaderless } from '../faults/index.ts';
import type { Portfolio, Probe, Scope, Search } from '../search/index.ts';
import { demandsOf, listsProgress } from './verdict/listed.ts';
import { begin } from '../play/index.ts';
import { isLengthStated, outlivesSessions, probesReads } from './find/deep-bugs.ts';
import { extraFaultsOf, hasTotalOutages } from './find/deep-bugs.ts';
import { drawnRunSeeds } from './find/run-seeds.ts';
import { portfolioNamed } from './find/strategies.ts';
import { tuned } from './find/tuning.ts';
import { dueAtDuration, runsRaft, variesShape } from './ending/usual-run.ts';

export interface Target {
  readonly subject: Subject;
  readonly seed: string;
  /** The name of one strategy. Default: the portfolio. */
  readonly strategy?: string;
  /** Schism has picked `strategy`, so it turns on no check that the scenario lacks. */
  readonly isPickedStrategy?: boolean;
  /** If true, run n has the seed `seed + n`. Otherwise fast-check generates the seeds. */
  readonly hasConsecutiveSeeds?: boolean;
}

/** The search that every entry point runs for this target. */
export function searchFor(target: Target): Search {
  const { subject, seed, strategy, isPickedStrategy, hasConsecutiveSeeds } = target;
  const name = strategy ?? defaultPortfolio.name;
  const isDrawn = name === defaultPortfolio.name && nodeKindOf(subject).drawFaults !== undefined;
  const portfolio = portfolioNamed(isDrawn ? 'timelines' : name);
  const runSeedOf = hasConsecutiveSeeds ? (run: number) => Number(seed) + run : drawnRunSeeds(seed);
  const checksProgress = listsProgress(subject, isPickedStrategy ? defaultPortfolio : portfolio);
  const scope = { checksProgress };
  return { ...searchOf(subject, { seed, portfolio, scope }), runSeedOf };
}

export interface SearchOptions {
  readonly seed: string;
  readonly portfolio?: Portfolio;
  readonly scope?: Partial<Scope>;
}

/** Builds a search in which the scenario's schedule runs first and the strategies continue. */
export function searchOf(subject: Subject, options: SearchOptions): Search {
  const { seed, portfolio = defaultPortfolio, scope = {} } = options;
  const { world } = subject.prepare(seed);
  world.checkSize?.();
  const { scenario } = subject;
  const { runsPrograms = false, showsRoles, drawFaults, stateOf, isWrite } = nodeKindOf(subject);
  const drawing = {
    catalogue: subject.catalogue,
    scenario: { ...scenario, drawsFaults: true as const },
  };
  const faults = searchedModelOf(scenario);
  // A class that shows terms or views has leaders, even if it has none at first and shows no log.
  const isClassWithElections =
    world.protocol.isClass === true && world.protocol.epochName !== 'epoch';
  const extraFaults = extraFaultsOf(subject);
  const extra = extraFaults.length > 0 && { extraFaults };
  const about = {
    hasExtraFaults: ownKindsIn({ extraFaults, ...(faults && { faults }) }).length > 0,
    ...(faults && { faults }),
    hasTimeline: hasTimeline(subject),
    isLong: scenario.duration > SWARM_US + 1_000_000,
    mayLie: mayLie(subject.scenario.network_assumptions),
    toleratesLies: world.invariants.some((one) => isEventual(one) && one.correctOnly === true),
    leansOnClocks: driftBoundOf(world) !== null,
    assumesSynchrony: world.protocol.assumesSynchrony === true,
    runsPrograms,
    isCostlyToCopy: world.protocol.isCostlyToCopy === true,
    hasOnlyCommands:
      world.protocol.isClass === true &&
      world.clients !== null &&
      !mayLie(scenario.network_assumptions) &&
      isLeaderless(begin(subject, seed).world),
    decidesUnasked: faults === null && decidesUnasked(subject, seed),
    runsRaft: runsRaft(subject, world.invariants),
    hasClients: world.clients !== null,
    // Like final reads, outages and `atEnd` come at the end of a run, so some runs must be whole.
    hasFinalReads:
      scenario.workload?.final_reads !== undefined ||
      hasOnlyOutages(scenario) ||
      (!runsPrograms && endingIn(new World(world, timed)).length > 0),
    mayServeStale:
      showsRoles &&
      (scenario.workload?.clients ?? 0) > 1 &&
      (isClassWithElections || !isLeaderless(begin(subject, seed).world)),
    hasTotalOutages: hasTotalOutages(subject),
    needsWholePhase: world.invariants.some(needsWholePhase),
    // Bounded liveness is checked, and no timeline injects a fault after everything is healed.
    promisesProgress: !hasTimeline(subject) && world.invariants.some(isEventual),
  };
  const { checksProgress = listsProgress(subject, portfolio) } = scope;
  // An election takes most of a short run, and heartbeats make a long one costly.
  const isShaped = variesShape(subject) && !about.runsRaft;
  const suited = {
    ...extra,
    checksProgress,
    ...(outlivesSessions(subject) && { outlivesSessions: true }),
    ...(about.mayServeStale &&
      !about.mayLie &&
      probesReads(subject, seed) && { probesReads: true }),
    ...(world.invariants.some(({ id }) => isMemberCheck(id)) && { checksMembers: true }),
    ...(expectsViolation({ subject, seed }) && { trustsBorrowedLies: true }),
    ...(!runsPrograms && !statesLength(subject, scope) && { adaptsLength: true }),
    ...demandsOf(subject),
    ...(faults && { faults }),
    ...((faults !== null || runsPrograms) && { topology: topologyOf(scenario) }),
    timed: { durationUs: scenario.duration, maxEvents: scenario.max_events },
    isLengthStated: isLengthStated(subject),
    variesShape: isShaped,
    dueAtDuration: dueAtDuration(subject, world.invariants),
    supervised: supervisedIn(subject),
    ...(about.hasOnlyCommands && { hasOnlyCommands: true }),
    ...(about.decidesUnasked && { decidesUnasked: true }),
    ...(isWrite && !drawFaults && { isWrite }),
    ...(drawFaults && { faultsOf: (worldSeed: string) => drawnTimeline(drawing, worldSeed) }),
    ...(about.leansOnClocks ? leaseOperations(subject) : {}),
    ...(about.assumesSynchrony ? synchrony : {}),
  };
  return {
    makeWorld: (worldSeed, strategy, timeline) =>
      begin(tuned(subject, worldSeed), worldSeed, strategy, timeline).world,
    protocol: world.protocol,
    scope: scopeOf(subject, { ...suited, ...scope }, world.protocol.isClass === true),
    portfolio: portfolioFor(portfolio, { ...about, variesShape: suited.variesShape }),
    probes: [...probesOf(subject, about.hasClients), ...world.invariants.flatMap(probeOfRule)],
    count(ended, tally) {
      tallyRun(subject, ended, tally);
      tally['searched'] = (tally['searched'] ?? 0) + 1;
    },
    ...(stateOf && { stateOf }),
    seed,
  };
}

/** Whether a protocol's correct nodes decide by themselves, as in Paxos for one value. */
function decidesUnasked(subject: Subject, seed: string): boolean {
  const { protocol, clients } = subject.prepare(seed).world;
  const { catalogue, scenario } = subject;
  const hasRequests = catalogue.protocols.get(scenario.protocol)?.searchRequests !== undefined;
  const isProtocol = nodeKindOf(subject).runsPrograms !== true && protocol.isCostlyToCopy !== true;
  if (!isProtocol || protocol.takesPuts !== false || clients !== null || hasRequests) return false;
  return !mayLie(scenario.network_assumptions) && showsDecisions(begin(subject, seed).world);
}

/** A calm beginning would use up such a bound, and a longer run would exceed it. */
function statesLength({ scenario: { bounds = {} } }: Subject, scope: Partial<Scope>): boolean {
  const stated = [scope.horizon, scope.operations, scope.maxEpoch, bounds.requests, bounds.epochs];
  return stated.some((bound) => bound !== undefined);
}

function supervisedIn({ scenario: { programs = {} } }: Subject): string[] {
  return Object.keys(programs).filter((name) => programs[name]?.restart !== undefined);
}

function probesOf(subject: Subject, hasClients: boolean): readonly Probe[] {
  if (!nodeKindOf(subject).showsRoles) return defaultProbes.filter(({ id }) => id === 'restart');
  return hasClients ? [...defaultProbes, confirmed] : defaultProbes;
}

/** A `sometimes` rule is a user-defined probe. */
function probeOfRule({ id, title }: Invariant): Probe[] {
  if (!id.startsWith('sometimes/')) return [];
  return [{ id, title, holds: ({ unjudged }) => !unjudged.includes(id) }];
}

/** A history without a successful operation is trivially linearizable. */
const confirmed: Probe = {
  id: 'confirmed',
  title: 'a client operation succeeds',
  holds: (world) => (recorderOf(world)?.outcomes().ok ?? 0) > 0,
};

/** A protocol that treats silence as a crash gets no message faults. */
const synchrony: Partial<Scope> = { drops: 0, duplicates: 0, partitions: 0 };

function hasTimeline({ scenario }: Subject): boolean {
  // Most runs of a search leave the outages out; see `tuned`.
  if (hasOnlyOutages(scenario)) return false;
  return scenario.faults.length > 0 || scenario.random_faults !== undefined;
}

/** An expired lease shows only if clients keep reading, so they get more operations. */
function leaseOperations({ scenario }: Subject): Partial<Scope> {
  const clients = scenario.workload?.clients ?? 0;
  return clients > 2 ? { operations: defaultScope.operations * clients } : {};
}

/** The bounds of the search. The protocol supplies the administrative requests. */
function scopeOf({ scenario, catalogue }: Subject, scope: Partial<Scope>, isClass: boolean): Scope {
  const { protocol, options, mutants, cluster_config: cluster, workload } = scenario;
  const nodes = Array.from({ length: cluster.nodes }, (_, i) => nodeName(i));
  const entry = catalogue.protocols.get(protocol);
  const requests = entry?.searchRequests?.(options, nodes, mutants) ?? [];
  const hasClients = workload !== undefined && workload.clients > 0;
  const plain = scopeFor(cluster.nodes, hasClients);
  // A class keeps its usual number of puts, and gets as many of its listed commands.
  const mixed = isClass &&
    !hasClients &&
    requests.length > 0 && { putWeight: requests.length, operations: 2 * plain.operations };
  const usual = { ...plain, requests, ...mixed, ...scope };
  const { bounds = {} } = scenario;
  // More crashes would leave no quorum, and so waste the rest of the run.
  const survivable =
    (bounds.restarts ?? Infinity) + Math.max(1, factsOf(scenario).failureTolerance);
  return {
    ...usual,
    crashes: bounds.crashes ?? Math.min(usual.crashes, survivable),
    ...(bounds.losses !== undefined && { hasFewLosses: true }),
    drops: Math.max(bounds.losses ?? 0, usual.drops),
    duplicates: bounds.repeats ?? usual.duplicates,
    maxEpoch: bounds.epochs ?? usual.maxEpoch,
    operations: bounds.requests ?? usual.operations,
  };
}

/** Returns the reasons why this scenario cannot be searched. */
export function unsearchable(subject: Subject, seed: string): string[] {
  const { scenario } = subject;
  const { world, continues } = subject.prepare(seed);
  const problems: string[] = [];
  if (world.invariants.length === 0) {
    problems.push(
      `nothing to check: ${scenario.protocol} has no invariants; ` +
        'export `invariants` from its module, or add a workload and name checks of the ' +
        'client history under `invariants:` (see schism list invariants)',
    );
  }
  const { failure, world: begun } = begin(subject, seed);
  const exceeded = begun.isBeyondBounds ? 'epochs' : begun.usage.refusedBy[0];
  if (exceeded !== undefined) {
    problems.push(`every run exceeds the bound on ${exceeded} before the search begins: raise it`);
  }
  if (failure !== null) {
    problems.push(
      `step ${failure.step + 1} of the schedule cannot be performed: ${failure.reason}`,
    );
  } else if (!continues) {
    problems.push(
      `there is nothing to search: the run stops after its schedule ` +
        '(after_schedule: stop); remove that key, or use schism run',
    );
  }
  return problems;
}

/** Whether the scenario expects a violation. */
export function expectsViolation({ subject, seed }: Target): boolean {
  return wantsViolation(subject.prepare(seed).expectation);
}

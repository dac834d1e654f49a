/** The search: tries many schedules until one violates an invariant. */
export { abstractState } from './abstract.ts';
export { SearchContext, SHARED_SEED } from './search-strategy.ts';
export type { SearchStrategy, MakeWorld, Played, RunTimeline } from './search-strategy.ts';
export { furtherRuns, runsWithFault, runsWithProgressCheck, wholeRuns, type Aim } from './aims.ts';
export { attack } from './attack/index.ts';
export { ScopedBounds } from './bounds.ts';
export { Rng, entryAt } from './rng.ts';
export { BATCH, explore, exploreBatch, merge, recordRun, runBatch, worldOf } from './explore.ts';
export type { Account, Budget, Exploration, Found, IsWanted, Search } from './explore.ts';
export {
  defaultPortfolio,
  only,
  portfolioFor,
  strategies,
  strategiesIgnoringModel,
  strategyOf,
} from './portfolio.ts';
export type { Portfolio } from './portfolio.ts';
export type { Traits } from './traits.ts';
export { defaultProbes, type Probe } from './probes.ts';
export { StepNotes } from './record.ts';
export { defaultScope, faultless, scopeFor, type Scope } from './scope.ts';
export { crashes } from './strategies/crashes.ts';
export { stalls } from './strategies/stalls.ts';
export { Pct, pct } from './strategies/pct.ts';
export { RandomWalk, randomWalk } from './strategies/random-walk.ts';
export { StaleLeader } from './strategies/stale-leader.ts';
export { swarm, SWARM_US, swarmPlan } from './strategies/swarm.ts';
export { ordinaryWeights, weighted } from './weights.ts';
export { concludeGiven, type FaultTimes } from './strategies/given-run.ts';
export { awaitsWholePhase, waitsIn } from './strategies/lengthen.ts';
export type { Playing, Repeater, Run as PlayedTimeline } from './strategies/player.ts';
export { drain, runUntil } from './strategies/timed.ts';
export { runsOfErrors } from './search-strategy.ts';
export {
  cutsWrites,
  renumbersRestarts,
  shapeOf,
  startsSynced,
  firstSeedNear,
  SHAPE_CYCLE,
} from './shapes.ts';
export { Runner } from './runner.ts';
export { ownKindsIn } from './strategies/extra-faults.ts';
export { LINEARIZABLE } from './read-probe/index.ts';
export { LONG_OUTAGE_US } from './strategies/outage.ts';

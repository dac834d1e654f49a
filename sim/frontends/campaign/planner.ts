/**
 * Decides a campaign's jobs. The plan depends only on the manifest and on the batch results, which
 * are applied in batch order regardless of when they arrive. Round r + 2 is planned when round r
 * completes, so workers can run round r + 1 while the slowest batch of round r finishes.
 */
import { DEFAULT_STRATEGY } from '../../pipeline/index.ts';
import { asPlayed, idOf, shrinkJob } from './records.ts';
import type { Job, Manifest, JobResult, BatchResult, Target } from './records.ts';
import { Share } from './shares.ts';
import { StateSample } from './state-sample.ts';

/** An instruction from the planner to the coordinator. */
export type Action =
  | { readonly type: 'submit'; readonly job: Job; readonly isUrgent: boolean }
  | { readonly type: 'retire'; readonly file: string };

interface TargetPlan {
  readonly target: Target;
  readonly share: Share;
  runs: number;
  events: number;
  readonly states: StateSample;
  readonly probes: Set<string>;
  /** For each kind of failure, the number of batches in which it occurred. */
  readonly kinds: Map<string, number>;
  /** The ids of the warnings whose run has a job. */
  readonly warnings: Set<string>;
  batches: number;
  lostInRow: number;
}

interface Batch {
  readonly job: Job;
  readonly plan: TargetPlan;
  outcome: JobResult | null;
}

/**
 * Starting and checking a run costs about as much as this many events, even if the run is empty.
 */
const MIN_RUN_EVENTS = 50;
/** Even with few runs, a scenario gets about this many batches, so that all workers have some. */
const MIN_BATCHES = 16;
/** A scenario is dropped after this many consecutive batches are abandoned. */
const MAX_LOST = 3;
/** The text of an exception may differ in every run. */
const MAX_WARNINGS = 32;

export class Planner {
  private readonly manifest: Manifest;
  private readonly plans: readonly TargetPlan[];
  private readonly batchRunsMax: number;
  /** Batches whose results have not been applied yet, by id, in batch order. */
  private readonly open = new Map<string, Batch>();
  private runsLeft: number;
  private counted = 0;

  constructor(manifest: Manifest) {
    this.manifest = manifest;
    this.plans = manifest.targets.map(planOf);
    this.runsLeft = manifest.runs ?? Infinity;
    this.batchRunsMax = Math.ceil(this.runsLeft / (MIN_BATCHES * this.plans.length));
  }

  begin(): Action[] {
    return [...this.round(), ...this.round()];
  }

  /** Returns the actions that follow from a result. An unexpected result is ignored. */
  take(job: Job, outcome: JobResult): Action[] {
    const waiting = this.open.get(idOf(job));
    if (waiting === undefined) return [];
    waiting.outcome ??= outcome;
    const actions: Action[] = [];
    for (const [id, batch] of this.open) {
      if (!isRetired(batch.plan)) {
        if (batch.outcome === null) break;
        actions.push(
          ...(batch.outcome.type === 'played' ? learn(batch, batch.outcome) : lose(batch)),
        );
      }
      this.open.delete(id);
      if (++this.counted % this.manifest.roundBatches === 0) actions.push(...this.round());
    }
    return actions;
  }

  private round(): Action[] {
    const { roundBatches, seed, shard, strategy = DEFAULT_STRATEGY } = this.manifest;
    const stem = shard === null ? seed : `${seed}-${shard.index}of${shard.count}`;
    const plans = this.plans.filter((plan) => !isRetired(plan));
    const actions: Action[] = [];
    while (actions.length < roundBatches && this.runsLeft > 0 && plans.length > 0) {
      const plan = Share.next(plans);
      const { file, batchEvents } = plan.target;
      const fitting = Math.ceil(batchEvents / Math.max(MIN_RUN_EVENTS, plan.events / plan.runs));
      const runs = Math.min(fitting, this.batchRunsMax, this.runsLeft);
      const { level } = plan.states;
      const job = { file, arm: strategy, seed: `${stem}-${plan.batches++}`, runs, level };
      this.runsLeft -= runs;
      this.open.set(idOf(job), { job, plan, outcome: null });
      actions.push({ type: 'submit', job, isUrgent: false });
    }
    return actions;
  }
}

function planOf(target: Target): TargetPlan {
  return {
    target,
    share: new Share(),
    runs: 1,
    events: target.runEvents ?? MIN_RUN_EVENTS,
    states: new StateSample(),
    probes: new Set(),
    kinds: new Map(),
    warnings: new Set(),
    batches: 0,
    lostInRow: 0,
  };
}

function isRetired({ lostInRow }: TargetPlan): boolean {
  return lostInRow >= MAX_LOST;
}

function lose({ plan, job }: Batch): Action[] {
  plan.lostInRow++;
  return isRetired(plan) ? [{ type: 'retire', file: job.file }] : [];
}

/**
 * Shrinking one run costs as much as thousands of runs. So only the 1st, 2nd, 4th, 8th… batch with
 * a given failure has a run shrunk, and a common failure cannot use up the campaign's time. An
 * expected failure is shrunk only once.
 */
function learn({ job: planned, plan }: Batch, played: BatchResult): Action[] {
  const job = asPlayed(planned, played);
  const { kinds, probes, states } = plan;
  const known = kinds.size + probes.size;
  plan.lostInRow = 0;
  plan.runs += job.runs;
  plan.events += played.events;
  for (const id of Object.keys(played.probes)) probes.add(id);
  const actions = played.failures.flatMap((failure): Action[] => {
    const seen = (kinds.get(failure.kind) ?? 0) + 1;
    kinds.set(failure.kind, seen);
    if (failure.isExpected ? seen > 1 : (seen & (seen - 1)) !== 0) return [];
    return [{ type: 'submit', job: shrinkJob(job, failure), isUrgent: seen === 1 }];
  });
  for (const warning of played.warnings ?? []) {
    if (plan.warnings.has(warning.id) || plan.warnings.size >= MAX_WARNINGS) continue;
    plan.warnings.add(warning.id);
    actions.push({ type: 'submit', job: { ...job, warning }, isUrgent: true });
  }
  const ofStates = states.take(played.states, job.level) / 2;
  const novelty = kinds.size + probes.size > known ? 1 : ofStates;
  plan.share.reward(novelty);
  return actions;
}

/** Fake campaigns: results are derived from job seeds, and arrive in a seeded order. */
import { createCampaign, freshIdentity, Coordinator } from '../../sim/frontends/campaign/index.ts';
import type {
  Campaign,
  Job,
  Manifest,
  OpenBackend,
  JobResult,
} from '../../sim/frontends/campaign/index.ts';
import { digest, idOf, type BatchResult } from '../../sim/frontends/campaign/records.ts';
import { Rng } from '../../sim/search/index.ts';

export function fakeCampaign(store: string, changes: Partial<Manifest> = {}): Campaign {
  const arms = [{ name: 'portfolio' }];
  const targets = ['faulty.yaml', 'sound.yaml'].map((file) => {
    const about = { file, name: file, code: 'code', expectsViolation: false, bounds: 'none' };
    return {
      ...about,
      batchEvents: 1000,
      runEvents: 100,
      arms,
      probes: [{ id: 'rare', title: 'it is rare' }],
    };
  });
  const none = { commit: null, shard: null, timeMs: null, merged: null, skipped: [] };
  const plan = { engine: 'engine', seed: '1', runs: 1000, roundBatches: 4, targets };
  const identity = { type: 'campaign', format: 1, ...freshIdentity() } as const;
  return createCampaign(store, { ...identity, ...none, ...plan, ...changes });
}

export function quiet({ runs }: Job): BatchResult {
  return { type: 'played', events: 100 * runs, states: [1], probes: {}, failures: [], cpuMs: 1 };
}

/** Only the faulty scenario reaches new states and fails. */
export function outcomeOf(job: Job): JobResult {
  const draw = Number.parseInt(digest(job.seed).slice(0, 8), 16);
  const about = { invariant: 'rule', message: 'it is broken', isExpected: false };
  if (job.shrink !== undefined) {
    const lengths = { before: 100, events: draw % 50, isMinimal: true };
    return { type: 'shrunk', ...about, ...lengths, shape: 'needs a crash', kept: null };
  }
  if (job.file !== 'faulty.yaml') return quiet(job);
  const failures = draw % 3 === 0 ? [] : [{ ...about, kind: 'rule', count: 1, run: 0 }];
  return { ...quiet(job), events: (80 + (draw % 40)) * job.runs, states: [draw], failures };
}

interface FakeOptions {
  /** Seeds the order in which jobs finish. */
  readonly order?: number;
  readonly answer?: (job: Job) => JobResult;
  readonly interruptAfter?: number;
  readonly timeMs?: number;
}

/** Runs the coordinator once. Each result arrives twice, as it may over a queue. */
export async function runFake(campaign: Campaign, options: FakeOptions = {}) {
  const { order = 1, answer = outcomeOf, interruptAfter, timeMs = null } = options;
  const rng = new Rng(order);
  const waiting = new Map<string, Job>();
  const done: Job[] = [];
  const backend: OpenBackend = (listener) => ({
    workers: 1,
    submit(submitted) {
      waiting.set(idOf(submitted), submitted);
      setImmediate(() => {
        const job = [...waiting.values()][rng.below(Math.max(1, waiting.size))];
        if (job === undefined) return;
        waiting.delete(idOf(job));
        done.push(job);
        listener.onOutcome(job, answer(job));
        listener.onOutcome(job, answer(job));
        if (done.length === interruptAfter) coordinator.interrupt();
      });
    },
    withdraw: (job) => void waiting.delete(idOf(job)),
    close: () => Promise.resolve(waiting.clear()),
  });
  const coordinator = new Coordinator(campaign, { backend, timeMs, onEntry() {}, onTick() {} });
  const ending = await coordinator.run();
  return { ending, done, ids: done.map(idOf).toSorted(), summary: coordinator.summary };
}

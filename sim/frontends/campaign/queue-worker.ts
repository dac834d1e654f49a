/** A worker machine, which takes jobs from the campaigns' queues. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Queue } from 'bullmq';
import { checkCode } from './code.ts';
import { Pool, type PoolOptions } from './pool.ts';
import { CampaignError, jobSchema, type Manifest } from './records.ts';
import { announced, withCleanupTimeout, announcementStatus, PREFIX, type Server } from './redis.ts';

export interface Service {
  readonly pool: PoolOptions;
  /** Exit when the first campaign ends, or when all running campaigns have different code. */
  readonly isOnce: boolean;
  /** Returns the files that a campaign will load, or throws a `CampaignError` to refuse it. */
  readonly admit: (manifest: Manifest) => Promise<readonly string[]>;
  readonly signal: AbortSignal;
}

/** The jobs of a dead machine are reassigned after about this long. */
const LOCK_MS = 10_000;
/** Machines also die for unrelated reasons, so a job is blamed only after this many deaths. */
const MAX_STALLS = 10;
const POLL_MS = 1000;

/**
 * Starts working for a campaign. The returned function stops, and gives back the jobs in progress.
 */
export function joinQueue(
  { bullmq, redis }: Server,
  manifest: Manifest,
  options: PoolOptions,
  onRefusal: (error: CampaignError) => void,
): () => Promise<void> {
  const pool = new Pool(manifest, options);
  const perform = ({ data }: { data: unknown }) =>
    pool.perform(jobSchema.parse(data)).catch((error: unknown) => {
      if (error instanceof CampaignError) onRefusal(error);
      throw error;
    });
  const worker = new bullmq.Worker(manifest.id, perform, {
    connection: redis,
    prefix: PREFIX,
    name: `size-${options.size}`,
    concurrency: options.size,
    lockDuration: LOCK_MS,
    stalledInterval: LOCK_MS / 5,
    maxStalledCount: MAX_STALLS,
    runRetryDelay: POLL_MS,
  });
  // A lost lock only means that a job runs twice, which is harmless.
  worker.on('error', () => {});
  return async () => {
    // A graceful close would wait for an unreachable server, and could not be forced afterwards.
    await worker.pause(true);
    await pool.close();
    await sleep(0);
    // Redis replies in order, so the ping returns after the aborted jobs are marked as failed.
    await withCleanupTimeout(redis.ping());
    await withCleanupTimeout(worker.close(true));
  };
}

/** Each machine puts its pool size in the name of its connection. */
export async function workersOf(queue: Queue): Promise<number> {
  const machines = await queue.getWorkers();
  const sizes = machines.map(({ rawname = '' }) => Number(/size-(\d+)$/.exec(rawname)?.[1] ?? 0));
  return sizes.reduce((sum, size) => sum + size, 0);
}

/** Works for the oldest campaign whose code matches this folder, then for the next. */
export async function serve(server: Server, service: Service): Promise<void> {
  const refusals = new Map<string, CampaignError>();
  while (!service.signal.aborted) {
    const running = (await orNull(announced(server), service)) ?? [];
    const manifest = running.find(({ id }) => !refusals.has(id));
    if (manifest === undefined) {
      const refusal = refusals.get(running[0]?.id ?? '');
      if (service.isOnce && refusal !== undefined) throw refusal;
      await sleep(POLL_MS);
      continue;
    }
    try {
      if ((await serveOne(server, manifest, service)) && service.isOnce) return;
    } catch (error) {
      if (!(error instanceof CampaignError)) throw error;
      refusals.set(manifest.id, error);
      if (!service.isOnce) server.note(error.message);
    }
  }
}

/** Returns whether the campaign has ended. */
async function serveOne(server: Server, manifest: Manifest, service: Service): Promise<boolean> {
  const files = await service.admit(manifest);
  await checkCode(manifest);
  const refusal = new AbortController();
  const leave = joinQueue(server, manifest, service.pool, (error) => refusal.abort(error));
  server.note(`working for campaign ${manifest.id}`);
  for (const file of files) server.note(`loading ${file}`);
  try {
    while (!service.signal.aborted) {
      const notice = (await orNull(announcementStatus(server, manifest.id), service)) ?? 'running';
      if (notice !== 'running') return notice === 'over';
      await orNull(sleep(POLL_MS), refusal);
      refusal.signal.throwIfAborted();
    }
    return false;
  } finally {
    await leave();
    server.note(`left campaign ${manifest.id}`);
  }
}

/** Resolves to null if the request fails or the signal aborts. */
function orNull<Answer>(answer: Promise<Answer>, { signal }: Pick<Service, 'signal'>) {
  return new Promise<Answer | null>((resolve) => {
    const giveUp = () => resolve(null);
    signal.addEventListener('abort', giveUp);
    void answer.then(resolve, giveUp).finally(() => signal.removeEventListener('abort', giveUp));
  });
}

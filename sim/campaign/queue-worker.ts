/** A machine that takes jobs from the queues of campaigns. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Queue } from 'bullmq';
import { checkCode } from './code.ts';
import { Pool, type PoolOptions } from './pool.ts';
import { CampaignError, jobSchema, type Manifest } from './records.ts';
import { announced, briefly, noticeOf, PREFIX, type Server } from './redis.ts';

export interface Service {
  readonly pool: PoolOptions;
  /** It ends with the first campaign that does, and when only campaigns of other code run. */
  readonly isOnce: boolean;
  /** The files that a campaign will load; throws a `CampaignError` to refuse it. */
  readonly admit: (manifest: Manifest) => Promise<readonly string[]>;
  readonly signal: AbortSignal;
}

/** The jobs of a machine that died go to others after about so long. */
const LOCK_MS = 10_000;
/** Machines die for reasons of their own: only after so many is the job to blame. */
const MOST_STALLS = 10;
const LOOK_MS = 1000;

/** Works for one campaign; returns what leaves it, and hands back the jobs that are under way. */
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
    maxStalledCount: MOST_STALLS,
    runRetryDelay: LOOK_MS,
  });
  // A lost lock means that a job is done twice, which does no harm.
  worker.on('error', () => {});
  return async () => {
    // A graceful close would wait for a server that is away, and could not be forced any more.
    await worker.pause(true);
    await pool.close();
    await sleep(0);
    // Its answer comes after those to the jobs that have just failed.
    await briefly(redis.ping());
    await briefly(worker.close(true));
  };
}

/** Each machine has the size of its pool in the name of its connection. */
export async function workersOf(queue: Queue): Promise<number> {
  const machines = await queue.getWorkers();
  const sizes = machines.map(({ rawname = '' }) => Number(/size-(\d+)$/.exec(rawname)?.[1] ?? 0));
  return sizes.reduce((sum, size) => sum + size, 0);
}

/** Works for the oldest campaign whose code is the code of this folder, then for the next. */
export async function serve(server: Server, service: Service): Promise<void> {
  const refusals = new Map<string, CampaignError>();
  while (!service.signal.aborted) {
    const running = (await asked(announced(server), service)) ?? [];
    const manifest = running.find(({ id }) => !refusals.has(id));
    if (manifest === undefined) {
      const refusal = refusals.get(running[0]?.id ?? '');
      if (service.isOnce && refusal !== undefined) throw refusal;
      await sleep(LOOK_MS);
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

/** Whether the campaign has come to an end. */
async function serveOne(server: Server, manifest: Manifest, service: Service): Promise<boolean> {
  const files = await service.admit(manifest);
  await checkCode(manifest);
  const refusal = new AbortController();
  const leave = joinQueue(server, manifest, service.pool, (error) => refusal.abort(error));
  server.note(`working for campaign ${manifest.id}`);
  for (const file of files) server.note(`loading ${file}`);
  try {
    while (!service.signal.aborted) {
      const notice = (await asked(noticeOf(server, manifest.id), service)) ?? 'running';
      if (notice !== 'running') return notice === 'over';
      await asked(sleep(LOOK_MS), refusal);
      refusal.signal.throwIfAborted();
    }
    return false;
  } finally {
    await leave();
    server.note(`left campaign ${manifest.id}`);
  }
}

/** Null when the server cannot say now, or nobody waits for the answer any longer. */
function asked<Answer>(answer: Promise<Answer>, { signal }: Pick<Service, 'signal'>) {
  return new Promise<Answer | null>((resolve) => {
    const giveUp = () => resolve(null);
    signal.addEventListener('abort', giveUp);
    void answer.then(resolve, giveUp).finally(() => signal.removeEventListener('abort', giveUp));
  });
}

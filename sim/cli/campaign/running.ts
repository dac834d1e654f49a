/** The commands that search: start, resume, work. */
import { checkCode, connect, createCampaign, engineCode } from '../../campaign/index.ts';
import { freshIdentity, LocalBackend, QueueBackend, serve, Sitting } from '../../campaign/index.ts';
import type { Campaign, Manifest, Server } from '../../campaign/index.ts';
import type { Problem } from '../../scenario/index.ts';
import {
  attempts,
  codeOf,
  ExitCode,
  Interruption,
  LiveLine,
  makeFolder,
  UsageError,
  writingProblem,
  type Session,
} from '../terminal/index.ts';
import { Mistakes } from '../input/index.ts';
import { count, some } from '../../story/index.ts';
import { admittedFiles } from './admit.ts';
import type { CampaignFlags, Run } from './flags.ts';
import { checkOutputs, conclude, printHead, resumeCall } from './conclude.ts';
import { printLine } from './formats.ts';
import { History, presentCommit, storeOf, type Baseline } from './history.ts';
import { openMetrics } from './metrics.ts';
import { Review } from './review.ts';
import { planOf, queueAddress, settingsOf, type Settings } from './settings.ts';
import { targetsOf } from './targets.ts';
import { Watch } from './watch.ts';

interface Order extends Settings {
  readonly manifest: Manifest;
  readonly baseline: Baseline;
  /** Called when nothing can be refused any more. */
  readonly open: () => Campaign;
}

export const start: Run = async (paths, flags, session) => {
  const problems: string[] = [];
  const places: Problem[] = [];
  const settings = settingsOf(flags, problems);
  const planned = await manifestOf(paths, flags, session, { problems, places });
  const manifest = { ...planned, timeMs: settings.timeMs };
  const history = new History(storeOf(flags), session);
  const baseline = attempts(problems)(() => history.baseline(manifest, flags.since));
  if (baseline === null || problems.length + places.length > 0)
    throw new Mistakes(places, problems);
  const open = () => {
    makeFolder(history.store);
    return createCampaign(history.store, manifest);
  };
  return sit({ ...settings, manifest, baseline, open }, flags, session);
};

export const resume: Run = async ([id], flags, session) => {
  const problems: string[] = [];
  const attempt = attempts(problems);
  const settings = settingsOf(flags, problems);
  const history = new History(storeOf(flags), session);
  const campaign = attempt(() => history.named(id));
  const baseline = campaign && attempt(() => history.baseline(campaign.manifest, flags.since));
  if (campaign?.manifest.merged) {
    problems.push(`${campaign.folder} is merged from others: resume those, and merge again`);
  }
  if (campaign === null || baseline === null || problems.length > 0)
    throw new Mistakes([], problems);
  const { manifest } = campaign;
  await checkCode(manifest);
  return sit({ ...settings, manifest, baseline, open: () => campaign }, flags, session);
};

export const work: Run = async (_none, flags, { io }) => {
  const problems: string[] = [];
  const { pool } = settingsOf(flags, problems);
  const { queue, once = false } = flags;
  if (queue === undefined) problems.push('--queue is missing: say redis://host:6379');
  if (pool.size === 0) problems.push('--jobs: a machine that works needs at least 1');
  if (queue === undefined || problems.length > 0) throw new Mistakes([], problems);
  const server = await connect(queueAddress(queue, io), (text) => io.note(`${text}\n`));
  const interruption = new Interruption(io, 'what is under way goes to other machines');
  try {
    io.note(`${count(pool.size, 'worker')} ready for campaigns\n`);
    await serve(server, {
      pool,
      isOnce: once,
      admit: (manifest: Manifest) => admittedFiles(manifest, flags.allowOutside === true),
      signal: interruption.signal,
    });
    return interruption.isOn ? ExitCode.interrupted : ExitCode.ok;
  } finally {
    interruption.ignore();
    server.redis.disconnect();
  }
};

/** Without a limit of time. */
export async function manifestOf(
  paths: readonly string[],
  flags: CampaignFlags,
  session: Session,
  mistakes: { readonly problems: string[]; readonly places: Problem[] },
): Promise<Manifest> {
  const plan = planOf(flags, session, mistakes.problems);
  return {
    type: 'campaign',
    format: 1,
    ...freshIdentity(),
    commit: presentCommit(),
    engine: engineCode(),
    ...plan,
    timeMs: null,
    ...(await targetsOf(paths, plan, session, mistakes)),
    merged: null,
  };
}

async function sit(order: Order, flags: CampaignFlags, session: Session): Promise<ExitCode> {
  const { manifest, pool, timeMs } = order;
  const isJson = flags.json === true;
  const line = new LiveLine(session.io, isJson);
  const note = (text: string) => {
    line.clear();
    session.io.note(`${text}\n`);
  };
  checkOutputs(flags, manifest);
  const inputs = manifest.targets.map(({ file }) => file);
  const metrics = flags.metrics === undefined ? null : await openMetrics(flags.metrics, inputs);
  const interruption = new Interruption(session.io, 'what was found is kept');
  let server: Server | null = null;
  try {
    if (flags.queue !== undefined)
      server = await connect(queueAddress(flags.queue, session.io), note);
    const campaign = order.open();
    const { folder } = campaign;
    const sitting = new Sitting(campaign, {
      backend: (listener) =>
        server === null
          ? new LocalBackend(manifest, pool, listener)
          : new QueueBackend(server, manifest, pool, listener),
      timeMs,
      onEntry: (entry) => watch.onEntry(entry),
      onTick: () => watch.onTick(),
    });
    const review = new Review(folder, sitting.summary, order.baseline, session);
    const watch: Watch = new Watch({ sitting, review, line, metrics, isJson }, session);
    printHead(manifest, flags, session);
    if (isJson) printLine('started', { id: manifest.id, seed: manifest.seed, folder }, session);
    remarksOn(sitting, order).forEach(note);
    const running = sitting.run().finally(() => line.clear());
    interruption.passOn(() => sitting.interrupt());
    const ending = await running.catch((error: NodeJS.ErrnoException) => {
      if (error.syscall === undefined) throw error;
      const advice = `What was reported is kept. To go on: ${resumeCall(manifest, flags, session)}`;
      throw new UsageError(`${writingProblem(folder, codeOf(error))}\n${advice}`);
    });
    watch.publish();
    const code = conclude(review, flags, session);
    return ending === 'interrupted' ? ExitCode.interrupted : code;
  } finally {
    interruption.ignore();
    metrics?.close();
    server?.redis.disconnect();
  }
}

function remarksOn({ summary, mended }: Sitting, { manifest, timeMs, pool }: Order): string[] {
  const skipped = manifest.skipped.map(({ file }) => file);
  const isTimed = (timeMs ?? manifest.timeMs) !== null;
  const isUsedUp = timeMs === null && summary.atMs >= (manifest.timeMs ?? Infinity);
  const remarks = [
    mended.length > 0 && `${some(mended)}: that work is done again`,
    skipped.length > 0 && `nothing to search in ${some(skipped)}: the report says why`,
    isUsedUp && 'its time is used up; --time gives it more',
    isTimed && 'with --time the findings depend on how fast the machines are; --runs repeats',
    !isTimed && manifest.runs === null && 'no --time and no --runs: Ctrl-C ends the search',
    pool.size === 0 && 'no workers here: "campaign work --queue" adds a machine',
    pool.size > manifest.roundBatches && 'more workers than batches in a --round: some will wait',
  ];
  return remarks.filter((remark) => remark !== false);
}

/** The campaign commands that run searches: start, resume and work. */
import {
  checkCode,
  connect,
  createCampaign,
  engineCode,
  keepRegressions,
  learnOlderSecrets,
  Review,
  tryRegressions,
  type RegressionHost,
  type Baseline,
} from '../../frontends/campaign/index.ts';
import {
  freshIdentity,
  LocalBackend,
  QueueBackend,
  serve,
  Coordinator,
} from '../../frontends/campaign/index.ts';
import type { Campaign, Manifest, Server } from '../../frontends/campaign/index.ts';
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
import { InputError } from '../input/index.ts';
import { count, some } from '../../report/story/index.ts';
import { admittedFiles } from './admit.ts';
import type { CampaignFlags, Run } from './flags.ts';
import { checkOutputs, conclude, printHead, resumeCall } from './conclude.ts';
import { printLine } from './formats.ts';
import { History, presentCommit, storeOf } from './history.ts';
import { openMetrics } from './metrics.ts';
import { openTarget } from './open.ts';
import { planOf, queueAddress, settingsOf, type Settings } from './settings.ts';
import { targetsOf } from './targets.ts';
import { Watch } from './watch.ts';

interface RunOptions extends Settings {
  readonly manifest: Manifest;
  readonly baseline: Baseline;
  /** Called after all validation has passed. */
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
    throw new InputError(places, problems);
  const answers = await tryRegressions(manifest, hostOf(manifest, session));
  const open = () => {
    makeFolder(history.store);
    return createCampaign(history.store, manifest, answers);
  };
  return runCampaign({ ...settings, manifest, baseline, open }, flags, session);
};

const OF_OTHER_VERSION =
  'another version of Schism started this campaign, so it is only reported; ' +
  'to search further, use that version or start a new campaign';

export const resume: Run = async ([id], flags, session) => {
  const problems: string[] = [];
  const attempt = attempts(problems);
  const settings = settingsOf(flags, problems);
  const history = new History(storeOf(flags), session);
  const campaign = attempt(() => history.named(id));
  const baseline = campaign && attempt(() => history.baseline(campaign.manifest, flags.since));
  if (campaign?.manifest.merged) {
    problems.push(
      `${campaign.folder} is a merged campaign: resume its shards, then merge them again`,
    );
  }
  if (campaign === null || baseline === null || problems.length > 0)
    throw new InputError([], problems);
  const { manifest } = campaign;
  if (manifest.engine !== engineCode()) {
    session.io.note(`${OF_OTHER_VERSION}\n`);
    await learnOlderSecrets(campaign);
    checkOutputs(flags, manifest);
    printHead(manifest, flags, session);
    const review = new Review(campaign.folder, history.summaryOf(campaign), baseline, session);
    return conclude(review, flags, session);
  }
  await checkCode(manifest);
  return runCampaign({ ...settings, manifest, baseline, open: () => campaign }, flags, session);
};

export const work: Run = async (_none, flags, { io }) => {
  const problems: string[] = [];
  const { pool } = settingsOf(flags, problems);
  const { queue, once = false } = flags;
  if (queue === undefined) problems.push('--queue is required, such as --queue redis://host:6379');
  if (pool.size === 0) problems.push('--jobs: "campaign work" needs at least 1 worker');
  if (queue === undefined || problems.length > 0) throw new InputError([], problems);
  const server = await connect(queueAddress(queue, io), (text) => io.note(`${text}\n`));
  const interruption = new Interruption(io, 'running jobs are handed back to the queue');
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

/** Builds the manifest of a new campaign. The caller adds the time limit. */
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

async function runCampaign(
  order: RunOptions,
  flags: CampaignFlags,
  session: Session,
): Promise<ExitCode> {
  const { manifest, pool, timeMs } = order;
  const isJson = flags.json === true;
  const line = new LiveLine(session.io);
  const note = (text: string) => {
    line.clear();
    session.io.note(`${text}\n`);
  };
  checkOutputs(flags, manifest);
  const inputs = manifest.targets.map(({ file }) => file);
  const metrics = flags.metrics === undefined ? null : await openMetrics(flags.metrics, inputs);
  const interruption = new Interruption(session.io, 'saving the findings so far');
  let server: Server | null = null;
  try {
    if (flags.queue !== undefined)
      server = await connect(queueAddress(flags.queue, session.io), note);
    const campaign = order.open();
    const { folder } = campaign;
    const coordinator = new Coordinator(campaign, {
      backend: (listener) =>
        server === null
          ? new LocalBackend(manifest, pool, listener)
          : new QueueBackend(server, manifest, pool, listener),
      timeMs,
      onEntry: (entry) => watch.onEntry(entry),
      onTick: () => watch.onTick(),
    });
    const review = new Review(folder, coordinator.summary, order.baseline, session);
    const watch: Watch = new Watch({ coordinator, review, line, metrics, isJson }, session);
    printHead(manifest, flags, session);
    if (isJson) printLine('started', { id: manifest.id, seed: manifest.seed, folder }, session);
    remarksOn(coordinator, order).forEach(note);
    const running = coordinator.run().finally(() => line.clear());
    interruption.passOn(() => coordinator.interrupt());
    const ending = await running.catch((error: NodeJS.ErrnoException) => {
      if (error.syscall === undefined) throw error;
      const call = resumeCall(manifest, flags, session);
      const advice = `The findings reported so far are saved. To resume: ${call}`;
      throw new UsageError(`${writingProblem(folder, codeOf(error))}\n${advice}`);
    });
    watch.publish();
    review.isInterrupted = ending === 'interrupted';
    const code = conclude(review, flags, session);
    await keepRegressions(coordinator.summary, hostOf(manifest, session));
    return code;
  } finally {
    interruption.ignore();
    metrics?.close();
    server?.redis.disconnect();
  }
}

function hostOf(manifest: Manifest, { io }: Session): RegressionHost {
  return { open: (file) => openTarget(file, manifest), tell: (line) => io.note(`${line}\n`) };
}

function remarksOn(
  { summary, repaired }: Coordinator,
  { manifest, timeMs, pool }: RunOptions,
): string[] {
  const skipped = manifest.skipped.map(({ file }) => file);
  const isTimed = (timeMs ?? manifest.timeMs) !== null;
  const isUsedUp = timeMs === null && summary.atMs >= (manifest.timeMs ?? Infinity);
  const remarks = [
    repaired.length > 0 && `${some(repaired)}: that work will be repeated`,
    skipped.length > 0 && `skipped ${some(skipped)}: the report gives the reasons`,
    isUsedUp && 'the time limit has been reached; pass --time to extend it',
    isTimed &&
      'with --time, the findings depend on machine speed; use --runs to make them reproducible',
    !isTimed &&
      manifest.runs === null &&
      'neither --time nor --runs is set: press Ctrl-C to stop the search',
    pool.size === 0 &&
      'this machine has no workers: run "campaign work --queue" on another machine',
    pool.size > manifest.roundBatches &&
      'there are more workers than batches in a --round, so some workers will be idle',
  ];
  return remarks.filter((remark) => remark !== false);
}

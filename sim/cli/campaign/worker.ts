/** A worker process. It receives the manifest, then performs one job at a time. */
import { Worker } from 'node:worker_threads';
import { CampaignError, checkCode, perform } from '../../frontends/campaign/index.ts';
import type { Job, Manifest, Target, WorkerReply } from '../../frontends/campaign/index.ts';
import { NotSimulatedError, ModuleError, isSimulatorBug } from '../../engine/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { RunError } from '../terminal/index.ts';
import { openTarget } from './open.ts';

const ALIVE_MS = 250;

/**
 * A run may block the main thread forever, so a second thread exits when the parent process is
 * gone.
 */
const watchingParent = `setInterval(() => {
  if (process.ppid !== ${Number(process.argv[2])}) process.kill(process.pid, 'SIGKILL');
}, 500);`;
new Worker(watchingParent, { eval: true, execArgv: [] }).unref();

const subjects = new Map<string, Subject>();
let heardAt = 0;

process.once('message', (manifest: Manifest) => {
  process.on('message', (job: Job) => void answer(manifest, job).then(send));
});

function send(reply: WorkerReply): void {
  heardAt = performance.now();
  process.send?.(reply);
}

async function answer(manifest: Manifest, job: Job): Promise<WorkerReply> {
  try {
    const target = manifest.targets.find(({ file }) => file === job.file);
    if (target === undefined) throw new CampaignError(`${job.file} is not part of the campaign`);
    const subject = subjects.get(job.file) ?? (await open(manifest, target));
    subjects.set(job.file, subject);
    send({ type: 'alive' });
    const onRun = (): void => {
      if (performance.now() - heardAt >= ALIVE_MS) send({ type: 'alive' });
    };
    return await perform(job, subject, onRun);
  } catch (thrown) {
    const error = thrown instanceof RunError ? thrown.cause : thrown;
    const why = error instanceof Error ? error.message : String(error);
    if (error instanceof CampaignError) return { type: 'refused', why };
    if (isSimulatorBug(error)) return { type: 'lost', why, isOurs: true, isSimulatorBug: true };
    if (!(error instanceof NotSimulatedError)) {
      return { type: 'lost', why, isOurs: !(error instanceof ModuleError) };
    }
    return { type: 'lost', why, isOurs: false, code: error.reason };
  }
}

/**
 * Checks the code first: a worker may start hours after its campaign, when the files have changed.
 */
async function open(manifest: Manifest, target: Target): Promise<Subject> {
  await checkCode(manifest, [target]);
  return openTarget(target.file, manifest);
}

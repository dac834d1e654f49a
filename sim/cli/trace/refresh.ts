/** `schism trace refresh`: updates stored traces after a protocol has changed. */
import {
  answerText,
  artifactsOf,
  knownIn,
  openTrace,
  originOfTrace,
  recheck,
  recordFailure,
  refreshArtifacts,
  withOrigin,
  withOwnSecrets,
} from '../../pipeline/index.ts';
import { recordWholeRun } from '../../play/index.ts';
import { minimize } from '../../shrink/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { playWhole, replayPrepared, wholeDifference, wholeRunOf } from '../../trace/index.ts';
import type { Trace } from '../../trace/index.ts';
import { ExitCode, Interruption, UsageError } from '../terminal/index.ts';
import type { Session } from '../terminal/index.ts';
import { signalsDelivered } from '../../support/io/index.ts';
import type { RefreshFlags } from './flags.ts';
import { authorizeCode, readTraceFile } from '../input/index.ts';
import { defaultJobs } from '../../support/threads/index.ts';

/** The result for one trace. `files` is null if the file stays unchanged. */
interface Refreshed {
  readonly outcome: 'same' | 'refreshed' | 'lost';
  readonly text: string;
  readonly files: ReturnType<typeof artifactsOf> | null;
}

/** Exits with 4 if a violation no longer reproduces. That file is left unchanged. */
export async function refreshCommand(
  paths: readonly string[],
  flags: RefreshFlags,
  session: Session,
): Promise<ExitCode> {
  const { io, paint } = session;
  const signs = {
    same: paint.good(paint.yes),
    refreshed: paint.warn('↻'),
    lost: paint.bad(paint.no),
  };
  const counts = { same: 0, refreshed: 0, lost: 0 };
  // Read all traces before writing any, so that a mistyped name changes nothing.
  const traces = paths.map((path) => ({ path, trace: wholeTrace(path, session) }));
  for (const { trace } of traces) await authorizeCode(trace, flags, session);
  const interruption = new Interruption(io, 'the traces refreshed so far are saved');
  try {
    for (const { path, trace } of traces) {
      const { outcome, text, files } = await refreshed(
        await withOwnSecrets(trace),
        interruption.signal,
      );
      await signalsDelivered();
      // The search for the failure may have been cut short, so its answer means nothing.
      if (interruption.isOn) return ExitCode.interrupted;
      counts[outcome]++;
      if (files !== null && flags.dryRun !== true) refreshArtifacts(path, trace, files, session);
      io.print(`${signs[outcome]} ${path}: ${text}\n`);
    }
  } finally {
    interruption.ignore();
  }
  const verb = flags.dryRun === true ? 'would be refreshed' : 'refreshed';
  io.print(`${counts.same} unchanged, ${counts.refreshed} ${verb}, ${counts.lost} lost\n`);
  return counts.lost > 0 ? ExitCode.diverged : ExitCode.ok;
}

/** Rejects a damaged trace, because its missing events cannot be replayed. */
function wholeTrace(path: string, session: Session): Trace {
  const { trace, isWhole } = readTraceFile(path, session);
  if (!isWhole) throw new UsageError(`${path}: a damaged trace cannot be refreshed`);
  return trace;
}

async function refreshed(trace: Trace, signal: AbortSignal): Promise<Refreshed> {
  const { seed } = trace.header;
  const subject = await openTrace(trace);
  const { divergence } = replayPrepared(trace, subject.prepare(seed));
  const whole = divergence === null ? wholeRunOf(trace) : null;
  const later = whole && wholeDifference(whole, playWhole(whole, subject.prepare(seed)), true);
  if ((divergence ?? later) === null) return { outcome: 'same', text: 'the same run', files: null };
  const known = knownIn(trace, subject);
  if (known === null) return ranAgain(trace, subject);
  const answer = await recheck(known, () => signal.aborted, { goesPastOthers: true });
  if (answer.outcome !== 'still-fails' || answer.failure === null)
    return { outcome: 'lost', text: answerText(known, answer), files: null };
  const minimized = await minimize(answer.failure, { jobs: defaultJobs(), signal });
  const { invariant } = known;
  const origin = await originOfTrace(trace, subject);
  const kept = withOrigin(recordFailure(minimized), origin, minimized.failure.subject);
  if (kept === null)
    return {
      outcome: 'lost',
      text: `the violation of ${invariant} could not be recorded, which is a bug of Schism`,
      files: null,
    };
  const text = `${invariant}, ${trace.events.length} → ${kept.trace.events.length} events`;
  const files = artifactsOf(kept, minimized.failure.subject, { isShrunk: true });
  return { outcome: 'refreshed', text, files };
}

/** A trace without a violation is refreshed by running its scenario again. */
function ranAgain({ header, footer }: Trace, subject: Subject): Refreshed {
  const kept = recordWholeRun(subject, header.seed);
  if (!kept?.trace.footer) return { outcome: 'lost', text: 'it cannot be recorded', files: null };
  const { violation, hash } = kept.trace.footer;
  if (violation !== null) {
    return { outcome: 'lost', text: `now violates ${violation.invariant}`, files: null };
  }
  const text = `run again, hash ${(footer?.omitted?.whole ?? footer)?.hash ?? 'missing'} → ${hash}`;
  return { outcome: 'refreshed', text, files: artifactsOf(kept, subject) };
}

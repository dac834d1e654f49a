/** Does one job: plays a batch to its end, or shrinks one of its runs and tells its story. */
import { sampled } from '../../campaign/index.ts';
import type { Failure, Job, JobResult, Played, Shrunk, Target } from '../../campaign/index.ts';
import type { Violation } from '../../engine/index.ts';
import { searchOf, shrinkRequestOf, type Kept } from '../../property/index.ts';
import { mayViolate, type Subject } from '../../run/index.ts';
import { exploreBatch, type Search } from '../../search/index.ts';
import { shrink } from '../../shrink/index.ts';
import { failureText, retold, taleText } from '../../report/index.ts';
import { processIo, sessionOf } from '../terminal/index.ts';
import {
  attemptAt,
  hasPrograms,
  keptOf,
  lengthOf,
  portfolioNamed,
  probesOf,
} from '../searching/index.ts';
import { shapeOf } from './shape.ts';

/** A shrink may perform the events of so many batches. */
const SHRINK_BATCHES = 60;

/** Stories are kept without colours, whoever reads them later. */
const plain = sessionOf(processIo(), { color: false });

/** `onRun` is called after each run, and before each attempt at a shorter one. */
export async function perform(
  job: Job,
  target: Target,
  subject: Subject,
  onRun: () => void,
): Promise<JobResult> {
  const search = searchOf(subject, { seed: job.seed, portfolio: portfolioNamed(job.arm) });
  const { expectation } = subject.prepare(job.seed);
  const about = ({ invariant, message }: Violation) => {
    return { invariant, message, isExpected: mayViolate(expectation, invariant) };
  };
  if (job.shrink === undefined) {
    const played = play(job, { ...search, probes: probesOf(subject, search) }, about, onRun);
    return hasPrograms(subject) ? { ...played, states: [] } : played;
  }
  const { run } = job.shrink;
  // From the first run on, for an arm may learn from one run to the next.
  const { found } = exploreBatch(search, 0, run + 1, (number) => {
    onRun();
    return number === run;
  });
  if (found === null) {
    const why = 'it does not fail again: the code reads something that no seed decides';
    return { type: 'lost', why, isOurs: false };
  }
  const budget = SHRINK_BATCHES * target.batchEvents;
  const interrupted = () => {
    onRun();
    return false;
  };
  const attempt = await attemptAt(subject, found, (caught) =>
    shrink({ ...shrinkRequestOf(caught), budget, interrupted }),
  );
  const { shrunk, caught } = attempt;
  const kept = keptOf(attempt);
  return {
    type: 'shrunk',
    ...about((shrunk ?? found).violation),
    shape: shapeOf(attempt),
    before: shrunk?.before ?? caught.steps.length,
    events: lengthOf(attempt),
    isMinimal: shrunk?.isMinimal ?? false,
    kept: kept && told(kept, subject),
  };
}

function play(
  job: Job,
  search: Search,
  about: (violation: Violation) => Pick<Failure, 'invariant' | 'message' | 'isExpected'>,
  onRun: () => void,
): Played {
  const since = process.cpuUsage();
  const failures = new Map<string, Failure>();
  const { events, states, probes } = exploreBatch(search, 0, job.runs, (run, violation) => {
    onRun();
    if (violation === null) return false;
    // A witness may name an object, and order-7 fails as order-8 does.
    const { invariant, witness } = violation;
    const kind =
      typeof witness === 'string' ? `${invariant} (${witness.replaceAll(/\d+/g, '#')})` : invariant;
    const failure = failures.get(kind) ?? { ...about(violation), kind, run, count: 0 };
    failure.count++;
    failures.set(kind, failure);
    return false;
  });
  const { user, system } = process.cpuUsage(since);
  return {
    type: 'played',
    events,
    states: sampled(states, job.level),
    probes: Object.fromEntries([...probes].filter(([, runs]) => runs > 0)),
    failures: [...failures.values()],
    cpuMs: Math.round((user + system) / 1000),
  };
}

function told({ text, hasSchedule, bytes, trace }: Kept, { catalogue }: Subject): Shrunk['kept'] {
  const tale = retold(bytes, catalogue);
  const story = (tale ? `${taleText(tale, plain)}\n` : '') + failureText(trace, false, plain);
  const base64 = Buffer.from(bytes).toString('base64');
  return { text, hasSchedule, trace: base64, story, ...(tale && { tale }) };
}

/**
 * Performs one job: runs a batch, shrinks one of its failing runs, or records a warning's run.
 */
import { addFact, aliasKeysOf, runFact, storedAliases } from '../../engine/index.ts';
import { failureId, failureKey, legacyKindOf, type Violation } from '../../engine/index.ts';
import { maskedValue, maskSecrets, plainStyle } from '../../support/io/index.ts';
import { describe, find, search, shapeOf } from '../../pipeline/index.ts';
import { lengthOf, shrinkWarning, type ShrunkFailure } from '../../shrink/index.ts';
import {
  Confirmation,
  failedRunOf,
  failureOf,
  firstLimit,
  retesting,
  violatedIn,
  withSettings,
} from '../../pipeline/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import {
  shrunkArtifacts,
  traceWithoutSecrets,
  warningInSearch,
  type Target,
} from '../../pipeline/index.ts';
import { causeText, withoutAppendix } from '../../report/index.ts';
import { mayViolate } from '../../evidence/index.ts';
import { withoutSecrets } from '../../load/registry/index.ts';
import { perSubject, type Subject } from '../../load/run/index.ts';
import type { Failure, Job, JobResult, BatchResult, Shrunk } from './records.ts';
import { sampled } from './state-sample.ts';

/** A campaign shrinks many failures, so each gets less work than that of a search. */
export const SHRINK_WORK = 3_600_000;
/** A warning proves no bug, so its shrink takes less from the search. */
const WARNING_WORK = SHRINK_WORK / 10;

/** `onRun` is called after each run, and before each shrink attempt. */
export async function perform(job: Job, written: Subject, onRun: () => void): Promise<JobResult> {
  const isOutOfTime = () => {
    onRun();
    return Date.now() >= (job.until ?? Infinity);
  };
  const subject = withSettings(written, job.settings ?? {}, job.seed);
  const target = { subject, seed: job.seed, strategy: job.arm };
  if (job.warning !== undefined) {
    // Unlike a shrink it has no result so far, so it uses the campaign's overtime.
    const failure = await warningInSearch(target, job.warning.id, job.warning.run, () => {
      onRun();
      return false;
    });
    if (failure === null)
      return { type: 'lost', why: 'the run of a warning was not repeated', isOurs: false };
    const shortest = await shrinkWarning(failure, { budget: WARNING_WORK, isOutOfTime });
    return shrunkRecord(shortest, failure.subject);
  }
  if (job.shrink === undefined) return confirmedBatch(job, target, written, onRun);
  const { run } = job.shrink;
  const { shortest } = await find(target, {
    from: run,
    runs: run + 1,
    followsThrough: true,
    isWanted: onlyRun(run, onRun),
    shrink: { budget: SHRINK_WORK, isOutOfTime },
  });
  if (shortest === null) {
    const why = 'the failure does not reproduce: the code under test is not deterministic';
    return { type: 'lost', why, isOurs: false };
  }
  return shrunkRecord(shortest, subject);
}

function onlyRun(wanted: number, onRun: () => void): (run: number) => boolean {
  return (run) => {
    onRun();
    return run === wanted;
  };
}

function identityOf(
  violation: Violation,
): Pick<Failure, 'kind' | 'key' | 'formerKey' | 'aliases' | 'lacksHandler' | 'legacyKind'> {
  return {
    kind: failureId(violation),
    // Reports show the key, and only compare the others.
    key: maskSecrets(failureKey(violation)),
    ...storedAliases(aliasKeysOf(violation).map((key) => maskSecrets(key))),
    ...(violation.lacksHandler && { lacksHandler: true }),
    legacyKind: legacyKindOf(violation),
  };
}

const OTHER_RUN =
  '  The saved files have a run of the same failure in which no event is delayed.\n';

export function shrunkRecord(shortest: ShrunkFailure, subject: Subject): Shrunk {
  const saved = describe(shortest, subject);
  const { firstWrongStep } = violatedIn(saved);
  const { violation, isExpected, shrunk, kept, storyData } = saved;
  return {
    type: 'shrunk',
    invariant: violation.invariant,
    // The process that shows these texts may not know the secrets.
    message: maskSecrets(violation.message),
    isExpected,
    ...identityOf(shortest.found?.violation ?? violation),
    ...(firstWrongStep && { firstWrongStep: maskedValue(firstWrongStep) }),
    shape: shapeOf(shrunk),
    before: shrunk?.before ?? shortest.failure.steps.length,
    events: lengthOf(shortest),
    isMinimal: shrunk?.isMinimal ?? false,
    needs: saved.rare,
    kept: kept && {
      text: withoutSecrets(kept.text),
      hasSchedule: kept.hasSchedule,
      trace: Buffer.from(traceWithoutSecrets(kept.bytes)).toString('base64'),
      story:
        maskSecrets(causeText({ ...saved, isExpected: false }, plainStyle())) +
        (saved.told ? OTHER_RUN : ''),
      writeUp: shrunkArtifacts(saved, { kept, storyData }).writeUp,
      ...(storyData && { tale: maskedValue(withoutAppendix(storyData)) }),
    },
  };
}

/** A worker confirms each kind of failure once for a scenario and its settings. */
const confirmations = perSubject(() => new Map<string, Confirmation>());

/** Repeats the batch with other settings if the simulator has caused one of its failures. */
function confirmedBatch(
  job: Job,
  target: Target,
  written: Subject,
  onRun: () => void,
): Promise<BatchResult> {
  const neverStops = (): boolean => {
    onRun();
    return false;
  };
  return retesting(target, onRun, async (subject, added) => {
    const known = confirmations(written);
    const limits = { isOutOfTime: neverStops };
    const confirmation = known.get(subject.text) ?? new Confirmation(subject, limits);
    known.set(subject.text, confirmation);
    const played = await runBatch(job, { ...target, subject }, confirmation, onRun);
    if (subject === target.subject) return played;
    return { ...played, settings: { ...job.settings, ...added } };
  });
}

async function runBatch(
  job: Job,
  target: Target,
  confirmation: Confirmation,
  onRun: () => void,
): Promise<BatchResult> {
  const { subject } = target;
  const since = process.cpuUsage();
  const { expectation } = subject.prepare(job.seed);
  const failures = new Map<string, Failure>();
  const violations = new Map<Failure, Violation>();
  const totals = await search(target, {
    runs: job.runs,
    returnsAtLimit: true,
    isWanted(run, violation) {
      onRun();
      if (violation === null) return false;
      const { invariant, message } = violation;
      const identity = identityOf(violation);
      const { kind } = identity;
      const isExpected = mayViolate(expectation, invariant);
      const failure = failures.get(kind) ?? {
        invariant,
        message: maskSecrets(message),
        isExpected,
        ...identity,
        run,
        count: 0,
      };
      if (failure.count++ === 0) violations.set(failure, violation);
      failures.set(kind, failure);
      return false;
    },
  });
  const { events, states, probes, tally, warnedIn, limited, runs } = totals;
  const limit = failures.size === 0 ? firstLimit(limited, runs) : null;
  if (limit !== null) throw limit.error;
  for (const [{ run, isExpected: isAccepted }, violation] of violations) {
    if (confirmation.isNeededFor(violation)) {
      const { found } = await search(target, {
        from: run,
        runs: run + 1,
        isWanted: onlyRun(run, onRun),
      });
      const failed = found && failedRunOf(failureOf(subject, found));
      if (failed !== null) await confirmation.confirm({ ...failed, isAccepted });
    }
    const doubt = confirmation.doubtAbout(violation);
    if (doubt !== undefined) addFact(tally, runFact('unconfirmed', maskSecrets(doubt)));
  }
  const { user, system } = process.cpuUsage(since);
  return {
    type: 'played',
    events,
    strategies: Object.fromEntries([...totals.strategies].map(([name, { runs }]) => [name, runs])),
    states: nodeKindOf(subject).showsRoles ? sampled(states, job.level) : [],
    probes: Object.fromEntries([...probes].filter(([, runs]) => runs > 0)),
    tally,
    failures: [...failures.values()],
    ...(warnedIn.size > 0 && { warnings: [...warnedIn].map(([id, run]) => ({ id, run })) }),
    cpuMs: Math.round((user + system) / 1000),
  };
}

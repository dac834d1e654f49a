/** `campaign start --regressions`. Only the coordinator reads and writes the folder. */
import { join } from 'node:path';
import { failureId } from '../../engine/index.ts';
import type { Subject } from '../../load/run/index.ts';
import type { Reason } from '../../reasons/index.ts';
import { Confirmation, failedRunOf, Regressions } from '../../pipeline/index.ts';
import { regressionsFirst, retesting, SearchTotals } from '../../pipeline/index.ts';
import type { Failure } from '../../play/index.ts';
import { readTrace } from '../../trace/index.ts';
import { traceOf } from './finding-trace.ts';
import type { Finding } from './findings.ts';
import { SHRINK_WORK, shrunkRecord } from './perform.ts';
import type { Entry, Manifest } from './records.ts';
import type { Summary } from './summary.ts';

/** The strategy that a job names if its failure comes from a regression file. */
export const KEPT = 'regressions';

/** The files come before the search, so their share is that of a short campaign. */
const SEARCH_OF_SCENARIO = { runs: 200, work: 1_000_000 };

export interface RegressionHost {
  readonly open: (file: string) => Promise<Subject>;
  /** Gets a line for each regression file. */
  readonly tell: (line: string) => void;
}

/** Each scenario has a subfolder, the same as in the GitHub action. */
export function regressionFolder({ regressions }: Manifest, file: string): string | undefined {
  return regressions && join(regressions, file.replace(/\.ya?ml$/i, '').replaceAll('..', '_'));
}

/** Tries all files. Returns the first entries of the journal, so that a resume has the answers. */
export async function tryRegressions(manifest: Manifest, host: RegressionHost): Promise<Entry[]> {
  const { seed, targets } = manifest;
  const entries: Entry[] = [];
  for (const { file } of targets) {
    const folder = regressionFolder(manifest, file);
    if (folder === undefined) continue;
    const subject = await host.open(file);
    const { totals, failures } = await retesting({ subject, seed }, host.tell, (tested) =>
      askFiles(folder, tested, seed, host),
    );
    for (const [run, failure] of failures.entries()) {
      const outcome = shrunkRecord(failure, subject);
      const shrink = { run, kind: failureId(failure.failure.violation) };
      const job = { file, arm: KEPT, seed, runs: 0, level: 0, shrink };
      entries.push({ type: 'result', atMs: 0, job, outcome });
    }
    const reasons: Reason[] = [...totals.undecided];
    const warnings: Reason[] = [...totals.warnings];
    const failing = failures.map(({ failure }) => failureId(failure.violation));
    entries.push({ type: 'regressions', atMs: 0, file, failing, reasons, warnings });
  }
  return entries;
}

function askFiles(
  folder: string,
  subject: Subject,
  seed: string,
  { tell }: RegressionHost,
): ReturnType<typeof regressionsFirst> {
  const confirmation = new Confirmation(subject, { tell });
  const confirm = (failure: Failure) => confirmation.confirm(failedRunOf(failure));
  return regressionsFirst(
    { subject, seed },
    {
      runs: 0,
      regressions: { folder, tell, confirm, laterSearch: SEARCH_OF_SCENARIO },
      shrink: { budget: SHRINK_WORK },
    },
    // The workers do the search.
    () => Promise.resolve({ totals: new SearchTotals(), failures: [] }),
  );
}

/** Adds a file for each finding, unless a file already leads to that failure. */
export async function keepRegressions(summary: Summary, host: RegressionHost): Promise<void> {
  for (const [file, { target, regressions: tried }] of summary.scenarios) {
    const folder = regressionFolder(summary.manifest, file);
    // Journals up to version 0.5.0 list invariants.
    const isNew = ({ job, invariant, kind }: Finding): boolean =>
      job.file === file &&
      !tried.some(({ failing }) => failing.includes(kind) || failing.includes(invariant));
    const findings = summary.findings.all.filter(isNew);
    if (folder === undefined || target.expectsViolation || findings.length === 0) continue;
    const subject = await host.open(file);
    const regressions = new Regressions(folder, subject, host.tell);
    for (const finding of findings) {
      const { shrunk } = finding;
      const trace = shrunk?.kept && readTrace(traceOf(finding, shrunk.kept.trace, summary)).trace;
      if (trace) regressions.keep(trace, subject);
      else if (shrunk !== null) regressions.warnOfUnkept();
    }
  }
}

/** Groups failing runs into findings, and compares them with earlier campaigns. */
import { failureId, isFormerKey, type Alias } from '../../engine/index.ts';
import { printable } from '../../report/index.ts';
import {
  digest,
  idOf,
  shrinkJob,
  type Failure,
  type Job,
  type Kept,
  type Shrunk,
} from './records.ts';

/** Failing runs with the same scenario, the same violation, and the same shape after shrinking. */
export interface Finding {
  /** Stable across campaigns. */
  readonly id: string;
  /** Shared by findings that differ only in their shape. */
  readonly violation: string;
  /** The `violation` of each early warning that has led to this one. */
  readonly warnings: readonly string[];
  readonly invariant: string;
  /** See `Failure`. */
  readonly kind: string;
  /** The kind as reports show it, with secrets masked. */
  readonly title: string;
  /** Undefined in a journal up to version 0.5.0. */
  readonly key: string | undefined;
  /** How such a journal names `violation` and `warnings`. */
  readonly legacy: Names;
  /** Its key in a journal of version 0.6.0, if that was another. */
  readonly formerKey?: string | undefined;
  /** All its keys in earlier journals, if there are several. */
  readonly aliases?: readonly Alias[] | undefined;
  /** See `Violation`. */
  readonly lacksHandler?: true;
  readonly isExpected: boolean;
  readonly message: string;
  /** The number of runs with this violation or its warnings, in any shape: few are shrunk. */
  readonly failures: number;
  /** The job that shrinks the example run. */
  readonly job: Job;
  /** The shortest shrunk run, or null if there is none yet. */
  readonly shrunk: Shrunk | null;
  /** All recorded runs of this shape. The files on disk may still be those of a longer one. */
  readonly runs: readonly Kept[];
}

type Names = Pick<Finding, 'violation' | 'warnings'>;

/** `variant`: a known violation with a new shape. */
export type Novelty = 'new' | 'variant' | 'known';

type Example = Omit<Finding, 'failures' | 'warnings' | 'legacy' | 'runs'>;

/** The result does not depend on the order in which runs are added. */
export class Findings {
  private readonly counts = new Map<string, number>();
  private readonly examples = new Map<string, Example>();
  /** For each violation, the early warnings that have led to it. */
  private readonly warnings = new Map<string, Set<string>>();
  private readonly runs = new Map<string, Kept[]>();
  private readonly legacyNames = new Map<string, string>();

  /** Unexpected findings come first. */
  get all(): Finding[] {
    const examples = [...this.examples.values()];
    const shaped = new Set(examples.flatMap(({ shrunk, violation }) => (shrunk ? violation : [])));
    const rank = ({ isExpected, job, invariant, id }: Example) =>
      [Number(isExpected), job.file, invariant, id].join(' ');
    const followed = new Set([...this.warnings.values()].flatMap((some) => [...some]));
    return examples
      .filter(({ violation }) => !followed.has(violation))
      .filter(({ shrunk, violation }) => shrunk !== null || !shaped.has(violation))
      .toSorted((a, b) => (rank(a) < rank(b) ? -1 : 1))
      .map((example) => this.counted(example));
  }

  takeFailure(batch: Job, failure: Failure): void {
    const violation = this.offer(shrinkJob(batch, failure), failure, null);
    this.counts.set(violation, (this.counts.get(violation) ?? 0) + failure.count);
  }

  takeShrunk(job: Job, shrunk: Shrunk): void {
    this.offer(job, shrunk, shrunk);
  }

  private counted(example: Example): Finding {
    const warnings = [...(this.warnings.get(example.violation) ?? [])].toSorted();
    const counts = [example.violation, ...warnings].map((one) => this.counts.get(one) ?? 0);
    const failures = counts.reduce((sum, count) => sum + count, 0);
    const legacyOf = (name: string): string => this.legacyNames.get(name) ?? name;
    const legacy = { violation: legacyOf(example.violation), warnings: warnings.map(legacyOf) };
    const runs = this.runs.get(example.id) ?? [];
    return { ...example, runs, warnings, legacy, failures: Math.max(1, failures) };
  }

  private offer(job: Job, run: Failure | Shrunk, shrunk: Shrunk | null): string {
    const { invariant, isExpected, key, formerKey, aliases, lacksHandler, legacyKind } = run;
    const message = printable(run.message);
    const first = job.shrink?.kind ?? invariant;
    const kind = shrunk?.kind ?? first;
    const violation = `${job.file}\n${kind}`;
    if (legacyKind !== undefined) this.legacyNames.set(violation, `${job.file}\n${legacyKind}`);
    if (kind !== first) {
      const warnings = this.warnings.get(violation) ?? new Set();
      this.warnings.set(violation, warnings.add(`${job.file}\n${first}`));
    }
    const id = digest(`${violation}\n${shrunk?.shape}`).slice(0, 8);
    const title = key === undefined ? kind : printable(failureId({ invariant, key, message }));
    const example = {
      id,
      violation,
      invariant,
      kind,
      title,
      key,
      formerKey,
      aliases,
      ...(lacksHandler && { lacksHandler }),
      isExpected,
      message,
      job,
      shrunk,
    };
    if (shrunk?.kept) this.runs.set(id, [...(this.runs.get(id) ?? []), shrunk.kept]);
    const best = this.examples.get(id);
    if (best === undefined || isBetter(example, best)) this.examples.set(id, example);
    return violation;
  }
}

/** Prefers a run that has a trace, then the shorter run. */
function isBetter(one: Example, other: Example): boolean {
  const length = ({ shrunk }: Example) => (shrunk?.kept ? shrunk.events : Infinity);
  if (length(one) !== length(other)) return length(one) < length(other);
  return idOf(one.job) < idOf(other.job);
}

/** The names under which two findings can be compared. */
function namesOf(one: Finding, other: Finding): readonly [Names, Names] {
  const haveKeys = one.key !== undefined && other.key !== undefined;
  const isRenamed = one.key !== other.key && (isFormerKey(one, other) || isFormerKey(other, one));
  return haveKeys && !isRenamed ? [one, other] : [one.legacy, other.legacy];
}

function sharesName(one: Names, other: Names): boolean {
  return isSameViolation(one, other) || one.warnings.some((name) => other.warnings.includes(name));
}

/** One campaign may find only the warning of the harm that another finds. */
function isSameViolation(one: Names, other: Names): boolean {
  return (
    one.violation === other.violation ||
    one.warnings.includes(other.violation) ||
    other.warnings.includes(one.violation)
  );
}

export function noveltyOf(finding: Finding, before: readonly Finding[]): Novelty {
  const alike = before.filter((other) => isSameViolation(...namesOf(finding, other)));
  if (alike.length === 0) return 'new';
  const isKnown = alike.some((other) => {
    if (other.shrunk === null) return true;
    const [now, earlier] = namesOf(finding, other);
    return now.violation === earlier.violation && other.shrunk.shape === finding.shrunk?.shape;
  });
  return isKnown || finding.shrunk === null ? 'known' : 'variant';
}

/**
 * Returns earlier findings whose scenario was searched but whose violation did not recur. A missing
 * shape does not count, because only some runs are shrunk.
 */
export function goneFindings(
  now: readonly Finding[],
  before: readonly Finding[],
  isSearched: (file: string) => boolean,
): Finding[] {
  const hasRecurred = (earlier: Finding): boolean =>
    now.some((one) => sharesName(...namesOf(one, earlier)));
  const gone = before.filter((one) => !hasRecurred(one) && isSearched(one.job.file));
  return [...new Map(gone.map((finding) => [finding.id, finding])).values()];
}

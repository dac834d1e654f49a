/** From failing runs to findings, and which of those are new. */
import { digest, idOf, shrinkJob, type Failure, type Job, type Shrunk } from './records.ts';

/** Failures of one scenario that violate the same, and shrink to the same shape. */
export interface Finding {
  /** The same in every campaign that finds it. */
  readonly id: string;
  /** Shared by findings that differ in their shape only. */
  readonly violation: string;
  readonly invariant: string;
  /** See `Failure`. */
  readonly kind: string;
  readonly isExpected: boolean;
  readonly message: string;
  /** Runs with this violation, in any shape: most of them are never shrunk. */
  readonly failures: number;
  /** What shrinks its run. */
  readonly job: Job;
  /** The shortest run; null while none is shrunk. */
  readonly shrunk: Shrunk | null;
}

/** `variant`: the violation was known, its shape was not. */
export type Novelty = 'new' | 'variant' | 'known';

type Example = Omit<Finding, 'failures'>;

/** Gives the same findings in whatever order it is told of runs. */
export class Findings {
  private readonly counts = new Map<string, number>();
  private readonly examples = new Map<string, Example>();

  /** Unexpected ones first. */
  get all(): Finding[] {
    const examples = [...this.examples.values()];
    const shaped = new Set(examples.flatMap(({ shrunk, violation }) => (shrunk ? violation : [])));
    const rank = ({ isExpected, job, invariant, id }: Example) =>
      [Number(isExpected), job.file, invariant, id].join(' ');
    return examples
      .filter(({ shrunk, violation }) => shrunk !== null || !shaped.has(violation))
      .toSorted((a, b) => (rank(a) < rank(b) ? -1 : 1))
      .map((example) => ({ ...example, failures: this.counts.get(example.violation) ?? 1 }));
  }

  takeFailure(batch: Job, failure: Failure): void {
    const violation = this.offer(shrinkJob(batch, failure), failure, null);
    this.counts.set(violation, (this.counts.get(violation) ?? 0) + failure.count);
  }

  takeShrunk(job: Job, shrunk: Shrunk): void {
    this.offer(job, shrunk, shrunk);
  }

  private offer(job: Job, said: Failure | Shrunk, shrunk: Shrunk | null): string {
    const { invariant, isExpected, message } = said;
    const kind = job.shrink?.kind ?? invariant;
    const violation = `${job.file}\n${kind}`;
    const id = digest(`${violation}\n${shrunk?.shape}`).slice(0, 8);
    const example = { id, violation, invariant, kind, isExpected, message, job, shrunk };
    const best = this.examples.get(id);
    if (best === undefined || isBetter(example, best)) this.examples.set(id, example);
    return violation;
  }
}

/** A run with a trace before one without, then the shorter. */
function isBetter(one: Example, other: Example): boolean {
  const length = ({ shrunk }: Example) => (shrunk?.kept ? shrunk.events : Infinity);
  if (length(one) !== length(other)) return length(one) < length(other);
  return idOf(one.job) < idOf(other.job);
}

export function noveltyOf(finding: Finding, before: readonly Finding[]): Novelty {
  const alike = before.filter(({ violation }) => violation === finding.violation);
  if (alike.length === 0) return 'new';
  const isKnown = alike.some(({ id, shrunk }) => id === finding.id || shrunk === null);
  return isKnown || finding.shrunk === null ? 'known' : 'variant';
}

/**
 * Earlier findings whose violation no run has shown, though their scenario was searched. That a
 * shape did not come again says nothing, for only some runs are shrunk.
 */
export function goneOf(
  now: readonly Finding[],
  before: readonly Finding[],
  isSearched: (file: string) => boolean,
): Finding[] {
  const seen = new Set(now.map(({ violation }) => violation));
  const gone = before.filter(({ violation, job }) => !seen.has(violation) && isSearched(job.file));
  return [...new Map(gone.map((finding) => [finding.id, finding])).values()];
}

/** What the runs of a property have tested. No generated value depends on its content. */
import { warningIdsIn, workOf, type Violation, type World } from '../../engine/index.ts';
import { addTally, tallyRun, type Tally } from '../../evidence/index.ts';
import { perSubject, type Subject } from '../../load/run/index.ts';
import { messagesOf, type Reason } from '../../reasons/index.ts';
import { joinedVerdict, withOptions } from '../../pipeline/index.ts';
import type { Recording } from '../../play/index.ts';
import type { Verdict } from '../../pipeline/index.ts';
import type { Search } from '../../search/index.ts';
import { maskSecrets } from '../../support/io/index.ts';

export interface Run {
  readonly subject: Subject;
  readonly violation: Violation | null;
  readonly world: World;
  keep(): Recording | null;
}

/** The settings of one arbitrary. */
export interface Source {
  readonly subject: Subject;
  readonly requireAllRuns: boolean;
  /** How to make extra runs, if the values leave something untested. */
  readonly extra?: () => { readonly search: Search; readonly isWithoutFaults: boolean };
}

/** What a predicate has done with one value. */
export interface Use {
  /** The values of a property have consecutive numbers. */
  readonly number: number;
  /** The invariant that the value is known to violate. */
  violated?: string | undefined;
  /** The value itself, if it has a violation that a report may need. */
  value?: Run | undefined;
  /** The invariant for which `holds` was false. */
  refuted?: string | undefined;
  /** The invariant that the value violates, until the predicate looks at its run. */
  unread?: string | undefined;
  /** The invariant whose violation has ended the run, if the predicate has read its history. */
  cutBy?: string | undefined;
  /** The predicate has read `violation`, so it judges violations itself. */
  hasReadViolation?: boolean;
}

/** The invariant whose violation the predicate has not judged, if it has let this value pass. */
export function droppedBy({ hasReadViolation, refuted, unread, cutBy }: Use): string | undefined {
  return hasReadViolation === true ? undefined : (refuted ?? unread ?? cutBy);
}

interface RepeatableRun {
  readonly subject: Subject;
  readonly seed: string;
  /** Records the same run of a changed subject. */
  record(changed: Subject): Recording | null;
}

/** All that evidence takes from the world of a run. */
export interface Counts {
  readonly tally: Tally;
  /** The ids of its warnings. */
  readonly warnings: readonly string[];
  readonly work: number;
}

const strictVariant = perSubject((subject: Subject) => withOptions(subject, { strict: true }));

/** The evidence of consecutive values of one arbitrary. */
export class Evidence {
  readonly source: Source;
  readonly tally: Tally = {};
  /** The ids that `holds` was called with. */
  readonly asked = new Set<string>();
  /** `holds` was called without an id. */
  asksForAll = false;
  /** One for each value. */
  readonly uses: Use[] = [];
  /** The number of the value that is being generated. */
  latestValue = 0;
  /** The gaps that the tally does not show, by message. */
  readonly gaps = new Map<string, Reason>();
  /** By the id of a warning, the first run that had it. */
  readonly warnedIn = new Map<string, RepeatableRun>();
  /** Called with the work of each run that is added. */
  onRun: ((work: number) => void) | undefined;
  /** The plugin makes the test strict, whatever the arbitrary's options are. */
  readonly strict: boolean;
  /** The uses that may still hold their value. */
  private holding: Use[] = [];

  constructor(source: Source, strict = false) {
    this.source = source;
    this.strict = strict;
  }

  /** A strict scenario has more gaps, such as the liveness of a built-in protocol. */
  asJudged(subject: Subject): Subject {
    return this.strict ? strictVariant(subject) : subject;
  }

  /** It keeps the first value whose violation was dropped, and the two that may be cut off. */
  addUse(): Use {
    const use = { number: this.latestValue };
    const earlier = this.holding.filter(({ number }) => number < use.number - 1);
    const kept = earlier.find((one) => droppedBy(one) !== undefined);
    const released = earlier.filter((one) => one !== kept);
    for (const one of released) one.value = undefined;
    this.holding = [...this.holding.filter((one) => !released.includes(one)), use];
    this.uses.push(use);
    return use;
  }

  addRun(run: RepeatableRun, world: World): void {
    this.addCounts(run, this.countsOf(run.subject, world));
  }

  countsOf(subject: Subject, world: World): Counts {
    const tally = tallyRun(this.asJudged(subject), world);
    return { tally, warnings: warningIdsIn(world), work: workOf(world) };
  }

  addCounts(run: RepeatableRun, { tally, warnings, work }: Counts): void {
    this.onRun?.(work);
    addTally(this.tally, tally);
    for (const id of warnings) if (!this.warnedIn.has(id)) this.warnedIn.set(id, run);
  }

  /** It warns at once, because no verdict follows a counterexample or `fc.check`. */
  addGap(gap: Reason): void {
    this.gaps.set(gap.message, gap);
    warnOnce(this.source.subject, gap);
  }
}

/** Like the errors of `search()` and `simulate`, it has the verdict as a property. */
export class InconclusiveError extends Error {
  readonly verdict: Verdict;

  constructor(reasons: readonly Reason[]) {
    super(maskSecrets(`inconclusive: ${messagesOf(reasons).join('\n')}`));
    this.verdict = joinedVerdict([{ failures: [], reasons }]);
  }
}

export function warn(message: string): void {
  console.warn(maskSecrets(`warning: ${message}`));
}

const warnedOf = perSubject(() => new Set<string>());

export function warnOnce(subject: Subject, { message }: Reason): void {
  if (!warnedOf(subject).has(message)) warn(message);
  warnedOf(subject).add(message);
}

/**
 * fast-check passes this bias factor with the first nine values of a property, and larger ones
 * later. An arbitrary learns nothing else about its place in a property.
 */
export const FIRST_BIAS = 2;

/** The `numRuns` of fast-check. */
export const DEFAULT_RUNS = 100;

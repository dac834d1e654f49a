/** A test's folder of regression files. Files are only ever added to it. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { accepts, failureId, type Work } from '../../engine/index.ts';
import type { Tally } from '../../evidence/index.ts';
import {
  draftOf,
  readSubject,
  settlerOf,
  subjectOf,
  tryChanged,
  type Subject,
} from '../../load/run/index.ts';
import { described, type Reason } from '../../reasons/index.ts';
import { removing } from '../../scenario/index.ts';
import { drain } from '../../search/index.ts';
import {
  decodeText,
  drive,
  during,
  isFile,
  isFolder,
  maskSecrets,
  readBytes,
  UsageError,
  writeWhole,
} from '../../support/io/index.ts';
import { matchesHidden } from '../../support/values/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { newerRelease, printable } from '../../support/values/index.ts';
import type { Trace } from '../../trace/index.ts';
import { withUsualRun } from '../ending/usual-run.ts';
import type { Failure } from '../../play/index.ts';
import { withoutDrawnFaults } from '../find/fault-model.ts';
import { warningsIn } from '../find/early-warnings.ts';
import { violationOf } from '../from-trace.ts';
import { searchAnew, testedIn, type AnewOptions } from './anew.ts';
import { withLimitsOf, withNodes } from './changes.ts';
import { editsOf, parseRegression, regressionText } from './file.ts';
import { Inquiry, type Answer } from './inquiry.ts';
import { inherited, isSameFailure, knownIn, type Regression } from './known.ts';
import { originOf, type Origin, type TracedFailure } from './origin.ts';
import { afterSearch, needsSearch } from './recheck.ts';
import { Share, type Cost } from './share.ts';
import { droppedKind } from './stated.ts';
import { fileText, whyOpen } from './wording.ts';

/** Not `.yaml`, which commands and editors take for a scenario. */
const ENDING = '.regression';

const ACCEPTED = 'its failure is listed under `known`, so it does not fail the test';

const shown = (line: string): string => printable(maskSecrets(line));

interface Asked {
  readonly path: string;
  readonly inquiry: Inquiry;
}

/** The runs that the test itself has made. */
interface OwnRuns extends Cost {
  readonly tally: Readonly<Tally>;
}

/** A test calls `trySaved`, makes its own runs, and then calls `tryFurther` or `close`. */
export class Regressions {
  /** A reason for each file that was not tried, or gave no answer. The test must not pass then. */
  undecided: Reason[] = [];
  /** One for each file that needs a fault which the test has dropped. */
  warnings: Reason[] = [];
  private readonly folder: string;
  private readonly test: Subject;
  private readonly tell: (line: string) => void;
  /** The identities of the failures that a file already leads to. */
  private readonly failing = new Set<string>();
  /** The files whose runs have not failed so far. */
  private waiting: Asked[] = [];
  private readonly share = new Share();
  private readonly leadingTo = new WeakMap<Failure, Asked>();

  constructor(folder: string, test: Subject, tell: (line: string) => void) {
    if (folder === '' || (existsSync(folder) && !isFolder(folder)))
      throw new UsageError(`regressions: "${folder}" is not a folder; name one, or a new path`);
    this.folder = folder;
    this.test = withoutDrawnFaults(withoutDefaultClients(test));
    this.tell = (line) => tell(shown(line));
  }

  /** What the runs near the saved ones have cost. */
  get spent(): Cost {
    return this.share.spent;
  }

  /** Tries the saved run of every file, and returns their failures, with early warnings last. */
  async trySaved(isOver = (): boolean => false): Promise<Failure[]> {
    for (const [path, read] of this.read()) {
      const subject = await withNodes(read.subject, this.test);
      if (subject === null) {
        this.noteUnread(path, 'its nodes cannot be loaded');
        continue;
      }
      const inquiry = new Inquiry({ ...read, subject }, isOver);
      await this.perform(`trying ${shown(path)}`, inquiry.trySavedRun());
      this.waiting.push({ path, inquiry });
    }
    return this.takeFailures();
  }

  /** Spends the share of a test that costs this much on runs near the saved ones. */
  async tryNear(test: Cost, mustEnd?: () => boolean): Promise<Failure[]> {
    const work = this.share.spend(this.inquiries(), test, mustEnd);
    await this.perform('trying runs near the saved ones', work);
    return this.takeFailures();
  }

  /**
   * Answers the remaining files of a test whose own runs have passed. A file exceeds the share only
   * while no run has tested its invariant, because the test would otherwise be inconclusive.
   */
  async tryFurther(own: OwnRuns, options: AnewOptions = {}): Promise<Failure[]> {
    if (this.waiting.length === 0) return [];
    const near = await this.tryNear(own);
    if (near.length > 0) {
      this.close();
      return near;
    }

    const tested = testedIn(own.tally, this.test);
    const isTestedByTest = ({ known }: Inquiry) =>
      tested.includes(known.invariant) && !known.isLost;
    const others = this.inquiries().filter((one) => !isTestedByTest(one));
    await this.perform('trying runs near the saved ones', untilTested(others));
    const sought = others
      .filter((one) => isUntested(one) && needsSearch(one.known, one.answer()))
      .map(({ known }) => known);
    const searched = sought.length > 0 ? await searchAnew(this.test, sought, options) : null;
    const answerOf = (inquiry: Inquiry): Answer => {
      const answer = inquiry.answer();
      if (sought.includes(inquiry.known)) return afterSearch(inquiry.known, answer, searched);
      const isCovered = isUntested(inquiry) && isTestedByTest(inquiry);
      return isCovered ? { ...answer, outcome: 'not-found' } : answer;
    };
    const answers = this.waiting.splice(0).map((one) => this.take(one, answerOf(one.inquiry)));
    return this.failuresIn(answers);
  }

  /** Answers the remaining files of a failed test. Its own search may have `found` theirs. */
  close(found: readonly TracedFailure[] = []): void {
    for (const one of this.waiting.splice(0)) {
      const { inquiry } = one;
      const same = found.find(({ failure }) => isSameFailure(inquiry.known, failure.violation));
      const searched = same && originOf(same, this.test)?.runs;
      if (searched !== undefined) {
        const answer: Answer = { ...inquiry.answer(), outcome: 'still-fails', searched };
        this.tell(`${one.path}: ${fileText(inquiry.known, answer)}`);
      } else if (!isUntested(inquiry)) {
        // The test has ended before its runs could test the invariants of the others.
        this.take(one);
      }
    }
  }

  /** For a property, which is synchronous and has no end: it answers every file at once. */
  trySavedNow(): Failure[] {
    for (const [path, known] of this.read()) {
      const inquiry = new Inquiry(known, () => false);
      drain(inquiry.trySavedRun());
      this.waiting.push({ path, inquiry });
    }
    drain(untilTested(this.inquiries()));
    const failures = this.takeFailures();
    for (const one of this.waiting) this.take(one);
    return failures;
  }

  /** Like `tryNear`, with what a property has cost so far. */
  tryNearNow(property: Cost): Failure[] {
    drain(this.share.spend(this.inquiries(), property));
    return this.takeFailures();
  }

  /** The search that found the file which has led to this failure. */
  originOf(failure: Failure): Origin | null {
    const known = this.leadingTo.get(failure)?.inquiry.known;
    const search = known && inherited(known, failure.violation);
    return search === undefined ? null : { ...search, test: this.test };
  }

  /** The path of the file that has led to this failure. */
  fileOf(failure: Failure): string | undefined {
    const path = this.leadingTo.get(failure)?.path;
    if (path === undefined) return undefined;
    const fromHere = relative('.', path);
    return fromHere.startsWith('..') ? path : fromHere;
  }

  /** Adds the failure of a trace. `of` has the catalogue that its scenario needs. */
  keep(trace: Trace, of: Subject): void {
    const violation = violationOf(trace);
    if (violation === null || violation.isKnown || this.failing.has(failureId(violation))) return;
    const written = subjectOf(trace.header.scenario.text, of.file, of.catalogue);
    const known = knownIn(trace, written) as Regression;
    if (known.isLost) return this.warnOfUnkept();
    const text = regressionText(known, violation.message, this.test);
    // Processes that write one name at once write the same text.
    const hash = createHash('sha256').update(text).digest('hex').slice(0, 8);
    const name = violation.invariant.replaceAll(/\W+/g, '-').slice(0, 60);
    const path = join(this.folder, `${name}-${hash}${ENDING}`);
    if (existsSync(path)) return;
    try {
      writeWhole(path, 'new file', text);
      this.tell(`${path}: added; commit it, and later runs try this failure first`);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      if (!existsSync(path)) this.tell(`warning: ${error.message}`);
    }
  }

  /** Whether a file has this failure, and not merely leads to it. */
  has({ violation }: Failure): boolean {
    return this.failing.has(failureId(violation));
  }

  warnOfUnkept(): void {
    this.tell(`warning: no scenario repeats this failure, so it is not in ${this.folder}`);
  }

  private inquiries(): Inquiry[] {
    return this.waiting.map(({ inquiry }) => inquiry);
  }

  private perform(activity: string, work: Work<void>): Promise<void> {
    return during(activity, () => drive(work, settlerOf(this.test)));
  }

  /** Answers the files that fail the test. One whose failure is accepted may still show another. */
  private takeFailures(): Failure[] {
    const failing = this.waiting.filter(({ inquiry }) => inquiry.hasFailed);
    this.waiting = this.waiting.filter(({ inquiry }) => !inquiry.hasFailed);
    return this.failuresIn(failing.map((one) => this.take(one)));
  }

  /** Each failure once, with early warnings last. */
  private failuresIn(answers: readonly Answer[]): Failure[] {
    const warnings = warningsIn(this.test);
    const rank = ({ violation }: Failure): number => Number(warnings.includes(violation.invariant));
    const failures = new Set(answers.flatMap(({ failure }) => failure ?? []));
    return [...failures].toSorted((a, b) => rank(a) - rank(b));
  }

  private take({ path, inquiry }: Asked, answer = inquiry.answer()): Answer {
    const { known } = inquiry;
    const { outcome, failure } = answer;
    if (failure?.violation.isKnown === true) {
      this.tell(`${path}: ${ACCEPTED}`);
      return { ...answer, failure: null };
    }
    if (failure === null && outcome !== 'not-found') {
      const message = shown(`${path}: ${whyOpen(known, answer)}, or delete the file`);
      this.undecided.push(described('regression-undecided', message, { file: path, outcome }));
    } else this.tell(`${path}: ${fileText(known, answer)}`);
    if (failure === null) return answer;
    this.leadingTo.set(failure, { path, inquiry });
    // What only a new search finds is shrunk, and gets a file of its own.
    if (outcome === 'still-fails' && answer.searched === undefined)
      this.failing.add(failureId(failure.violation));
    return answer;
  }

  private *read(): Generator<readonly [path: string, known: Regression]> {
    this.undecided = [];
    this.warnings = [];
    this.waiting = [];
    for (const name of this.names().filter((one) => one.endsWith(ENDING))) {
      const path = join(this.folder, name);
      try {
        const regression = this.open(path);
        if (regression !== null) yield [path, regression];
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        this.noteUnread(path, error.message);
      }
    }
  }

  private names(): string[] {
    try {
      return existsSync(this.folder) ? readdirSync(this.folder).toSorted() : [];
    } catch {
      throw new UsageError(`regressions: cannot read ${this.folder}; check its permissions`);
    }
  }

  private noteUnread(path: string, why: string): void {
    this.tell(`${path} was not tried: ${why}`);
    const message = `${path} was not tried: ${why}; restore, correct or delete it`;
    this.undecided.push(described('regression-unread', shown(message), { file: path }));
  }

  /** Null if the test accepts or skips the failure, or no longer has the file's faults. */
  private open(path: string): Regression | null {
    const { test } = this;
    if (!isFile(path)) throw new UsageError('it is not a file');
    const bytes = readBytes(path, { readInput: () => new Uint8Array() }, ENDING);
    const file = parseRegression(decodeText(bytes));
    const finding = { key: file.key ?? '', message: file.message, facts: [] };
    if (test.scenario.known?.some((entry) => accepts(entry, file.invariant, finding))) {
      this.tell(`${path}: ${ACCEPTED}`);
      return null;
    }
    if (test.scenario.skip?.includes(file.invariant) === true) {
      this.tell(`${path} was not tried: \`skip\` names ${file.invariant}`);
      return null;
    }
    const read = readSubject(draftOf(test).with(editsOf(file, test)), test.file, test.catalogue);
    if (!read.ok) {
      const why = newerRelease(file.release, packageVersion()) ?? 'it does not fit this test';
      throw new UsageError(`${why}: ${read.problems[0]?.message}`);
    }
    const dropped = droppedKind(read.open, file.stated, test);
    if (dropped === undefined) {
      const subject = withUsualRun(withLimitsOf(test, read.open), test);
      return withRuleUnmasked({ ...file, subject });
    }
    const why = `its ${dropped} is no longer among the test's faults`;
    const message = `${path} was not tried: ${why}; allow that fault, or delete the file`;
    this.warnings.push(described('regression-unread', shown(message), { file: path }));
    return null;
  }
}

/** Only `run` adds them. A file holds them as a change, so that a search can try it too. */
function withoutDefaultClients(test: Subject): Subject {
  if (test.scenario.default_clients !== true) return test;
  return tryChanged(test, removing('workload', 'default_clients')) ?? test;
}

const isUntested = (inquiry: Inquiry): boolean => inquiry.answer().outcome === 'untested';

function* untilTested(inquiries: readonly Inquiry[]): Work<void> {
  for (const one of inquiries) while (one.isOpen && isUntested(one)) yield* one.tryNext();
}

/** A file of 0.5.0 may have a mask in the name of its rule. */
function withRuleUnmasked(known: Regression): Regression {
  const { invariants } = known.subject.prepare(known.seed).world;
  const [rule, ...others] = invariants.filter(({ id }) => matchesHidden(known.invariant, id));
  return rule === undefined || others.length > 0 ? known : { ...known, invariant: rule.id };
}

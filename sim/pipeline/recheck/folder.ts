/** A test's folder of regression files. Files are only ever added to it. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { accepts, failureId } from '../../engine/index.ts';
import { draftOf, readSubject, subjectOf, type Subject } from '../../load/run/index.ts';
import { described, type Reason } from '../../reasons/index.ts';
import { decodeText, isFile, isFolder, maskSecrets, readBytes } from '../../support/io/index.ts';
import { matchesHidden, UsageError, writeWhole } from '../../support/io/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { newerRelease, printable } from '../../support/values/index.ts';
import type { Trace } from '../../trace/index.ts';
import type { Failure } from '../failure.ts';
import { withoutDrawnFaults } from '../find/fault-model.ts';
import { warningsIn } from '../find/follow-through.ts';
import { violationOf } from '../shrink/from-trace.ts';
import { runsFor, searchAnew, type AnewOptions } from './anew.ts';
import { withNodes } from './changes.ts';
import { withTimingOf } from '../earlier-machine.ts';
import { editsOf, parseRegression, regressionText } from './file.ts';
import { knownIn, type Regression } from './known.ts';
import type { Origin } from './origin.ts';
import {
  afterSearch,
  answerText,
  needsSearch,
  recheckNear,
  recheckNow,
  telling,
  whyOpen,
  type Answer,
} from './recheck.ts';
import { droppedKind } from './stated.ts';

/** Not `.yaml`, which commands and editors take for a scenario. */
const ENDING = '.regression';

const ACCEPTED = 'its failure is listed under `known`, so it does not fail the test';

const shown = (line: string): string => printable(maskSecrets(line));

interface Asked {
  readonly path: string;
  readonly known: Regression;
  readonly answer: Answer;
}

export class Regressions {
  /** A reason for each file that was not tried, or gave no answer. The test must not pass then. */
  undecided: Reason[] = [];
  /** One for each file that needs a fault which the test has dropped, or whose search was cut. */
  warnings: Reason[] = [];
  private readonly folder: string;
  private readonly test: Subject;
  private readonly tell: (line: string) => void;
  /** The identities of the failures that a file already leads to. */
  private readonly failing = new Set<string>();
  /** The files that wait for a new search. */
  private waiting: Asked[] = [];
  private readonly leadingTo = new WeakMap<Failure, Asked>();

  constructor(folder: string, test: Subject, tell: (line: string) => void) {
    if (folder === '' || (existsSync(folder) && !isFolder(folder)))
      throw new UsageError(`regressions: "${folder}" is not a folder; name one, or a new path`);
    this.folder = folder;
    this.test = withoutDrawnFaults(test);
    this.tell = (line) => tell(shown(line));
  }

  /** Asks every file, and returns the failures that they lead to, with early warnings last. */
  async ask(isOver?: () => boolean): Promise<Failure[]> {
    return this.failuresIn(await this.answers(isOver));
  }

  async answers(isOver?: () => boolean): Promise<Answer[]> {
    const near = await this.nearAnswers(isOver);
    const hasFailed = near.some(({ failure }) => failure !== null);
    return [...near, ...(hasFailed ? this.skipSearch() : await this.search({ isOver }))];
  }

  /** The first half of `answers`. Call `search` or `skipSearch` for the remaining files. */
  async nearAnswers(isOver?: () => boolean): Promise<Answer[]> {
    const answers: Answer[] = [];
    for (const [path, read] of this.read()) {
      const subject = await withNodes(read.subject, this.test);
      if (subject === null) {
        this.noteUnread(path, 'its nodes cannot be loaded');
        continue;
      }
      const known = { ...read, subject };
      const answer = await recheckNear(
        known,
        isOver,
        telling((line) => this.tell(`${path}: ${line}`)),
      );
      if (needsSearch(known, answer)) this.waiting.push({ path, known, answer });
      else answers.push(this.take(path, known, answer));
    }
    return answers;
  }

  /** One search answers all the files whose nearby runs have passed. */
  async search(options: AnewOptions): Promise<Answer[]> {
    const waiting = this.waiting.splice(0);
    if (waiting.length === 0) return [];
    const sought = waiting.map(({ known }) => known);
    // Only runs that the new search makes itself can show that they test an invariant.
    const isUntested = waiting.some(({ answer }) => answer.outcome === 'untested');
    const runsDone = isUntested ? 0 : (options.runsDone ?? 0);
    const searched = await searchAnew(this.test, sought, { ...options, runsDone });
    return waiting.map(({ path, known, answer }) => {
      if (searched?.failure === null && searched.runs < runsFor(known)) {
        const { runs } = searched;
        const made = `${runs} of ${runsFor(known)} runs`;
        const message = `${path}: the new search stopped after ${made}; allow more time`;
        this.warnings.push(described('search-cut', shown(message), { runs }));
      }
      return this.take(path, known, afterSearch(known, answer, searched));
    });
  }

  skipSearch(): Answer[] {
    return this.waiting.splice(0).map(({ path, known, answer }) => this.take(path, known, answer));
  }

  /** The search that found the file which has led to this failure. */
  originOf(failure: Failure): Origin | null {
    const search = this.leadingTo.get(failure)?.known.search;
    return search === undefined ? null : { ...search, test: this.test };
  }

  /** The path of the file that has led to this failure. */
  fileOf(failure: Failure): string | undefined {
    const path = this.leadingTo.get(failure)?.path;
    if (path === undefined) return undefined;
    const fromHere = relative('.', path);
    return fromHere.startsWith('..') ? path : fromHere;
  }

  askNow(): Failure[] {
    const answers = [...this.read()].map(([path, known]) =>
      this.take(path, known, recheckNow(known)),
    );
    return this.failuresIn(answers);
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
      writeWhole(path, text);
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

  /** Each failure once, with early warnings last. */
  failuresIn(answers: readonly Answer[]): Failure[] {
    const warnings = warningsIn(this.test);
    const rank = ({ violation }: Failure): number => Number(warnings.includes(violation.invariant));
    const failures = new Set(answers.flatMap(({ failure }) => failure ?? []));
    return [...failures].toSorted((a, b) => rank(a) - rank(b));
  }

  private take(path: string, known: Regression, answer: Answer): Answer {
    const { outcome, failure } = answer;
    if (failure?.violation.isKnown === true) {
      this.tell(`${path}: ${ACCEPTED}`);
      return { ...answer, failure: null };
    }
    if (failure === null && outcome !== 'not-found') {
      const message = shown(`${path}: ${whyOpen(known, answer)}, or delete the file`);
      this.undecided.push(described('regression-undecided', message, { file: path, outcome }));
    } else this.tell(`${path}: ${answerText(known, answer)}`);
    if (failure === null) return answer;
    this.leadingTo.set(failure, { path, known, answer });
    // What only a new search finds is shrunk, and gets a file of its own.
    if (outcome === 'still-fails' && answer.searched === undefined)
      this.failing.add(failureId(failure.violation));
    return answer;
  }

  private *read(): Generator<readonly [path: string, known: Regression]> {
    this.undecided = [];
    this.warnings = [];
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
      const subject = withTimingOf(file, read.open, file.seed);
      return withRuleUnmasked({ ...file, subject });
    }
    const why = `its ${dropped} is no longer among the test's faults`;
    const message = `${path} was not tried: ${why}; allow that fault, or delete the file`;
    this.warnings.push(described('regression-outdated', shown(message), { file: path }));
    return null;
  }
}

/** A file of 0.5.0 may have a mask in the name of its rule. */
function withRuleUnmasked(known: Regression): Regression {
  const { invariants } = known.subject.prepare(known.seed).world;
  const [rule, ...others] = invariants.filter(({ id }) => matchesHidden(known.invariant, id));
  return rule === undefined || others.length > 0 ? known : { ...known, invariant: rule.id };
}

/** A test's folder of regression files. Files are only ever added to it. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { catalogue } from '../../load/registry/index.ts';
import {
  described,
  draftOf,
  openAsWritten,
  readSubject,
  subjectOf,
  type Reason,
  type Subject,
} from '../../load/run/index.ts';
import { decodeText, isFile, isFolder, maskSecrets, readBytes } from '../../support/io/index.ts';
import { UsageError, writeWhole } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import type { Trace } from '../../trace/index.ts';
import type { Failure } from '../failure.ts';
import { withoutDrawnFaults } from '../fault-model.ts';
import { warningsIn } from '../follow-through.ts';
import { violationOf } from '../from-trace.ts';
import { kindOf } from '../grouping.ts';
import { editsOf, parseRegression, regressionText } from './file.ts';
import { knownIn, type Regression } from './known.ts';
import { answerText, recheck, recheckNow, whyOpen, type Answer } from './recheck.ts';
import { droppedKind } from './stated.ts';

/** Not `.yaml`, which commands and editors take for a scenario. */
const ENDING = '.regression';

const shown = (line: string): string => printable(maskSecrets(line));

export class Regressions {
  /** A reason for each file that was not tried, or gave no answer. The test must not pass then. */
  undecided: Reason[] = [];
  /** One for each file that needs a fault which the test has dropped. */
  warnings: Reason[] = [];
  private readonly folder: string;
  private readonly test: Subject;
  private readonly tell: (line: string) => void;
  /** The kinds of violations that a file already leads to. */
  private readonly failing = new Set<string>();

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
    const answers: Answer[] = [];
    for (const [path, read] of this.read()) {
      const subject = await this.withNodes(read.subject);
      const known = subject && { ...read, subject };
      if (known === null) this.noteUnread(path, 'its nodes cannot be loaded');
      else answers.push(this.take(path, known, await recheck(known, isOver)));
    }
    return answers;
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
    if (violation === null || this.failing.has(kindOf(violation))) return;
    const written = subjectOf(trace.header.scenario.text, of.file, of.catalogue);
    const known = knownIn(trace, written) as Regression;
    if (known.isLost) return this.warnOfUnkept();
    const text = regressionText(known, violation.message, this.test);
    // Processes that write one name at once write the same text.
    const hash = createHash('sha256').update(text).digest('hex').slice(0, 8);
    const name = maskSecrets(violation.invariant).replaceAll(/\W+/g, '-').slice(0, 60);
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
    return this.failing.has(kindOf(violation));
  }

  warnOfUnkept(): void {
    this.tell(`warning: no scenario repeats this failure, so it is not in ${this.folder}`);
  }

  private failuresIn(answers: readonly Answer[]): Failure[] {
    const warnings = warningsIn(this.test);
    const rank = ({ violation }: Failure): number => Number(warnings.includes(violation.invariant));
    return answers.flatMap(({ failure }) => failure ?? []).toSorted((a, b) => rank(a) - rank(b));
  }

  private take(path: string, known: Regression, answer: Answer): Answer {
    const { outcome, failure } = answer;
    if (failure === null && outcome !== 'not-found') {
      const message = shown(`${path}: ${whyOpen(known, answer)}, or delete the file`);
      this.undecided.push(described('regression-undecided', message, { file: path, outcome }));
    } else this.tell(`${path}: ${answerText(known, answer)}`);
    if (failure && outcome === 'still-fails') this.failing.add(kindOf(failure.violation));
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

  /** Null if the test no longer asks the code to survive the file's faults. */
  private open(path: string): Regression | null {
    const { test } = this;
    if (!isFile(path)) throw new UsageError('it is not a file');
    const bytes = readBytes(path, { readInput: () => new Uint8Array() }, ENDING);
    const file = parseRegression(decodeText(bytes));
    const read = readSubject(draftOf(test).with(editsOf(file, test)), test.file, test.catalogue);
    if (!read.ok) throw new UsageError(`it does not fit this test: ${read.problems[0]?.message}`);
    const dropped = droppedKind(read.open, file.stated, test);
    if (dropped === undefined) return { ...file, subject: read.open };
    const why = `its ${dropped} is no longer among the test's faults`;
    const message = `${path} was not tried: ${why}; allow that fault, or delete the file`;
    this.warnings.push(described('regression-outdated', shown(message), { file: path }));
    return null;
  }

  /** The nodes of a Maelstrom test are loaded for one size of the cluster. */
  private async withNodes(subject: Subject): Promise<Subject | null> {
    const [before, now] = [this.test, subject].map((one) => one.scenario.maelstrom?.node_count);
    if (before === now) return subject;
    const opened = await openAsWritten(subject.text, subject.file, catalogue);
    return opened.ok ? opened.open : null;
  }
}

/** The report of a test's failures, which every entry point prints. */
import { list, rowOf } from '../../faults/index.ts';
import {
  acceptText,
  causeText,
  filesText,
  printable,
  recheckText,
  shrinkText,
} from '../../report/index.ts';
import { noteText, table, widthOf, wrapped, type Style } from '../../support/io/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import { needsOf, shapeOf } from '../find/grouping.ts';
import type { SavedFailure } from '../save/save.ts';
import { lengthOf, type ShrunkFailure } from '../shrink/minimize.ts';

const LOADS = {
  bursts: 'The clients call in bursts',
  'one-key': 'The clients call together, with mostly the same picks',
  sparse: null,
};

/** What an entry point adds. */
interface Additions {
  /** Lines after the one that says how the failure was found. */
  readonly remarks?: string;
  /** Rows above the files, such as how to repeat the test. */
  readonly rows?: readonly (readonly [string, string])[];
  /** Why files could not be written. */
  readonly notes?: readonly string[];
  /** With it, each further failure has the seed that repeats its run. */
  readonly firstSeed?: number;
}

/** The first failure whole, and a line for each of the others. Empty without a failure. */
export function failuresText(
  all: readonly SavedFailure[],
  style: Style,
  { remarks = '', rows = [], notes = [], firstSeed }: Additions = {},
): string {
  const [first] = all;
  if (first === undefined) return '';
  return [
    causeText(first, style),
    first.found || first.shrunk ? shrinkText(first, style) : '',
    conditionsText(first, style),
    remarks,
    acceptAllText(all, style),
    table(rows),
    first.paths === null ? notes.join('') : filesText(first.paths, style),
    distinctText(all, style, firstSeed),
    first.paths === null ? '' : recheckText(first.paths, style),
  ].join('');
}

function conditionsText({ outage, failure }: SavedFailure, style: Style): string {
  const { load } = failure.subject.scenario;
  const time = (us: number) => formatDuration(100_000 * Math.ceil(us / 100_000));
  const lines = [
    outage &&
      (outage.passesUs === 0
        ? `Needs an outage of at most ${time(outage.failsUs)}`
        : `Needs an outage of ${time(outage.failsUs)}; with ${time(outage.passesUs)} it passes`),
    load && LOADS[load] && `${LOADS[load]} (load: ${load})`,
  ];
  return lines.map((line) => (line ? noteText(line, style) : '')).join('');
}

/** Shapes count a pause as a delay and a kill as a crash, but a reader looks for their names. */
function needsText({ shrunk, failure: { timeline } }: ShrunkFailure): string {
  const kinds = [...new Set(timeline?.faults.map(({ fault }) => fault.kind))];
  if (shrunk === null || kinds.length === 0) return shapeOf(shrunk);
  const named = new Set<string | undefined>(kinds.map((kind) => rowOf(kind)?.need));
  const others = needsOf(shrunk.steps).filter((need) => !named.has(need));
  return `${shrunk.isMinimal ? 'needs' : 'has'} ${list([...kinds, ...others])}`;
}

function distinctText(all: readonly SavedFailure[], style: Style, firstSeed?: number): string {
  if (all.length < 2) return '';
  const lines = all.map((saved, i) => {
    const { violation, found, shrunk, paths } = saved;
    const { invariant } = violation;
    const message = printable(violation.message);
    const run = found?.run ?? 0;
    const details = [
      `found in run ${found?.runsMade ?? run + 1}`,
      `${lengthOf(saved)} events`,
      shrunk?.isMinimal === false && 'partly shrunk',
      needsText(saved),
      firstSeed !== undefined && `seed ${firstSeed + run}`,
      paths?.page ?? paths?.trace,
    ];
    const sentence = i === 0 ? 'see above' : message.split('\n', 1).join('');
    const text = `${invariant}: ${sentence}\n${details.filter(Boolean).join('; ')}`;
    return wrapped(`  ${i + 1}  `, text, widthOf(style));
  });
  return `\n${all.length} distinct failures\n${lines.join('')}`;
}

/** The entries of `known` for these failures. An early warning on the way needs one too. */
function acceptAllText(all: readonly SavedFailure[], style: Style): string {
  const violations = all
    .filter(({ isExpected }) => !isExpected)
    .flatMap(({ violation, firstWrongStep }) => [
      violation,
      ...(firstWrongStep ? [firstWrongStep] : []),
    ]);
  return acceptText(violations, style);
}

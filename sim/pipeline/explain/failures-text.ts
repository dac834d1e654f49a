/** The report of a test's failures, which every entry point prints. */
import { list, rowOf } from '../../faults/index.ts';
import { foundAgainText, layOutFailure, printable, shrinkText } from '../../report/index.ts';
import type { FailureParts } from '../../report/index.ts';
import { noteText, widthOf, wrapped, type Style } from '../../support/io/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import { needsOf, shapeOf } from '../find/grouping.ts';
import type { SavedFailure } from '../save/save.ts';
import { lengthOf, type ShrunkFailure } from '../../shrink/index.ts';
import { verdictText } from '../verdict/verdict-text.ts';
import type { Verdict } from '../verdict/verdict.ts';

const LOADS = {
  bursts: 'The clients call in bursts',
  'one-key': 'The clients call together, with mostly the same picks',
  sparse: null,
};

/** What an entry point adds. */
interface Additions extends Pick<FailureParts, 'rows' | 'notes' | 'property'> {
  /** Lines after the one that says how the failure was found. */
  readonly remarks?: string;
  /** Its warnings are shown, and its outcome unless that is `failed`. */
  readonly verdict?: Verdict;
  /** With it, each further failure has the seed that repeats its run. */
  readonly firstSeed?: number;
}

/** The first failure whole, and a line for each of the others. Empty without a failure. */
export function failuresText(
  all: readonly SavedFailure[],
  style: Style,
  { remarks = '', verdict, firstSeed, ...given }: Additions = {},
): string {
  const [first, ...others] = all;
  if (first === undefined) return '';
  const origin =
    first.found || first.shrunk ? shrinkText(first, style) : foundAgainText(first.regressionFile);
  const parts: FailureParts = {
    ...given,
    failures: [first, ...others],
    found: origin + conditionsText(first, style) + remarks,
    besides: distinctText(all, style, firstSeed),
    paths: first.paths,
  };
  if (verdict === undefined || verdict.outcome === 'failed')
    return layOutFailure({ ...parts, warnings: verdict?.warnings }, style);
  const outcome = wrapped('', verdictText(verdict, '', style), widthOf(style));
  return `${layOutFailure(parts, style)}\n${outcome}`;
}

function conditionsText({ outage, failure }: SavedFailure, style: Style): string {
  const { load } = failure.subject.scenario;
  const time = (us: number) => formatDuration(100_000 * Math.ceil(us / 100_000));
  const lines = [
    outage &&
      (outage.passesUs === 0
        ? `An outage of ${time(outage.failsUs)} is enough`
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
    const { violation, found, shrunk, paths, regressionFile } = saved;
    const { invariant } = violation;
    const message = printable(violation.message);
    const run = found?.run ?? 0;
    const details = [
      regressionFile
        ? `found again by ${printable(regressionFile)}`
        : `found in run ${found?.runsMade ?? run + 1}`,
      `${lengthOf(saved)} events`,
      shrunk?.isMinimal === false && 'partly shrunk',
      needsText(saved),
      firstSeed !== undefined && !regressionFile && `seed ${firstSeed + run}`,
      paths?.page ?? paths?.trace,
    ];
    const sentence = i === 0 ? 'see above' : message.split('\n', 1).join('');
    const text = `${invariant}: ${sentence}\n${details.filter(Boolean).join('; ')}`;
    return wrapped(`  ${i + 1}  `, text, widthOf(style));
  });
  return `\n${all.length} distinct failures\n${lines.join('')}\n`;
}

/** The lines of a report about a failure's outage and load, and about further failures. */
import { list } from '../faults/index.ts';
import { printable, acceptText } from '../report/index.ts';
import { formatDuration } from '../support/values/index.ts';
import { needsOf, shapeOf } from './grouping.ts';
import type { SavedFailure } from './save.ts';
import { lengthOf, type ShrunkFailure } from './shrink/minimize.ts';

const LOADS = {
  bursts: 'The clients call in bursts',
  'one-key': 'The clients call together, with mostly the same picks',
  sparse: null,
};

export function conditionsText(shortest: ShrunkFailure | undefined): string {
  const [outage, load] = [shortest?.outage, shortest?.failure.subject.scenario.load];
  const time = (us: number) => formatDuration(100_000 * Math.ceil(us / 100_000));
  const lines = [
    outage &&
      (outage.passesUs === 0
        ? `Needs an outage of at most ${time(outage.failsUs)}`
        : `Needs an outage of ${time(outage.failsUs)}; with ${time(outage.passesUs)} it passes`),
    load && LOADS[load] && `${LOADS[load]} (load: ${load})`,
  ];
  return lines.map((line) => (line ? `  ${line}\n` : '')).join('');
}

/** Pauses and partitions are in one group with delays, but a reader looks for their own names. */
function needsText({ shrunk, failure: { timeline } }: ShrunkFailure): string {
  const kinds = [...new Set(timeline?.faults.map(({ fault }) => fault.kind))];
  const isVague = shrunk !== null && needsOf(shrunk.steps).length === 0 && kinds.length > 0;
  return isVague ? `needs ${list(kinds)}` : shapeOf(shrunk);
}

/** Empty for a single failure. With `firstSeed`, each line has the seed that repeats its run. */
export function distinctText(all: readonly SavedFailure[], firstSeed?: number): string {
  if (all.length < 2) return '';
  const lines = all.flatMap((saved, i) => {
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
    return [
      `  ${i + 1}  ${invariant}: ${i === 0 ? 'see above' : message.split('\n', 1).join('')}`,
      `     ${details.filter(Boolean).join('; ')}`,
    ];
  });
  return `\n${all.length} distinct failures\n${lines.join('\n')}\n`;
}

/** The entries of `known` for these failures. An early warning on the way needs one too. */
export function acceptAllText(all: readonly SavedFailure[]): string {
  const violations = all
    .filter(({ isExpected }) => !isExpected)
    .flatMap(({ violation, firstWrongStep }) => [
      violation,
      ...(firstWrongStep ? [firstWrongStep] : []),
    ]);
  return violations.length === 0 ? '' : `\n${acceptText(violations)}`;
}

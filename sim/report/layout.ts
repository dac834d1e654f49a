/** The order of a failure's report, which is the same at every entry point. */
import { noteText, table, type Style } from '../support/io/index.ts';
import { causeText, type Cause } from './failure.ts';
import { isOutsideFaultModel } from './fault-model.ts';
import { continueText, keptText, type ArtifactPaths } from './found.ts';
import { acceptText } from './known-entry.ts';
import { printable } from './story-text.ts';

const COPY_ENTRY = 'To let the test pass until a fix, copy the entry for `known` from';

export interface FailureParts {
  /** The first is told. Each unexpected one gets its entry for `known`. */
  readonly failures: readonly [Cause, ...Cause[]];
  /** Lines that say how the failure was found and shrunk. */
  readonly found?: string;
  /** How to find it again. These rows are there to be copied, so they are never folded. */
  readonly rows?: readonly (readonly [string, string])[];
  /** Lines about what else the same search has found. */
  readonly besides?: string;
  readonly warnings?: readonly { readonly message: string }[] | undefined;
  readonly paths: ArtifactPaths | null;
  /** Last lines if there are no files, such as why they could not be written. */
  readonly notes?: readonly string[];
  /**
   * For a property: what it has in place of a scenario. A test runner prints the end of a report
   * last, so the entry for `known` is left to the saved report.
   */
  readonly property?: 'subject' | 'base';
}

/** The headline, the story, how it was found, the report, the next step, the entry for `known`. */
export function layOutFailure(parts: FailureParts, style: Style): string {
  const { failures, found = '', rows = [], besides = '', warnings = [], paths, notes = [] } = parts;
  // Nothing has run, so there is no run to show and no bug to fix.
  if (failures[0].violation.isImpossibleStart) return causeText(failures[0], style);
  const { property } = parts;
  const accepting = acceptTextOf(failures, style);
  const savedIn = property === undefined || accepting === '' ? undefined : paths?.markdown;
  return [
    causeText(failures[0], style, property && `the \`${property}\``),
    found,
    savedIn === undefined ? '' : `  ${COPY_ENTRY} ${printable(savedIn)}\n`,
    table(rows),
    paths === null ? '' : continueText(paths, style),
    ...warnings.map(({ message }) => noteText(`warning: ${message}`, style)),
    besides,
    paths === null ? notes.join('') : keptText(paths, style, hasFix(failures[0])),
    savedIn === undefined ? accepting : '',
  ].join('');
}

/** The entries for `known`. An early warning on the way to a failure needs one too. */
export function acceptTextOf(failures: readonly Omit<Cause, 'storyData'>[], style: Style): string {
  const unexpected = failures
    .filter((failure) => !failure.isExpected && hasFix(failure))
    .flatMap(({ violation, firstWrongStep: step }) => (step ? [violation, step] : [violation]));
  return acceptText(unexpected, style);
}

const hasFix = ({ kept }: Pick<Cause, 'kept'>): boolean =>
  kept === null || !isOutsideFaultModel(kept.trace);

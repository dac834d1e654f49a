/** The order of a failure's report, which is the same at every entry point. */
import { noteText, table, type Style } from '../support/io/index.ts';
import { causeText, type Cause } from './failure.ts';
import { isOutsideFaultModel } from './fault-model.ts';
import { continueText, keptText, type ArtifactPaths } from './found.ts';
import { acceptText } from './known-entry.ts';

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
}

/** The headline, the story, how it was found, the report, the next step, the entry for `known`. */
export function layOutFailure(parts: FailureParts, style: Style): string {
  const { failures, found = '', rows = [], besides = '', warnings = [], paths, notes = [] } = parts;
  // Nothing has run, so there is no run to show and no bug to fix.
  if (failures[0].violation.isImpossibleStart) return causeText(failures[0], style);
  // An early warning on the way to a failure needs an entry too.
  const unexpected = failures
    .filter((failure) => !failure.isExpected && hasFix(failure))
    .flatMap(({ violation, firstWrongStep: step }) => (step ? [violation, step] : [violation]));
  return [
    causeText(failures[0], style),
    found,
    table(rows),
    paths === null ? '' : continueText(paths, style),
    ...warnings.map(({ message }) => noteText(`warning: ${message}`, style)),
    besides,
    paths === null ? notes.join('') : keptText(paths, style, hasFix(failures[0])),
    acceptText(unexpected, style),
  ].join('');
}

const hasFix = ({ kept }: Cause): boolean => kept === null || !isOutsideFaultModel(kept.trace);

/** Programs use parts of the host's Node, so another build may be why a replay diverges. */
import { PROGRAMS } from '../../scenario/index.ts';
import { NODE_BUILD } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import type { Trace } from '../../trace/index.ts';

interface NodeBuilds {
  /** Null in a trace of Schism 0.5.0 or earlier. */
  readonly recorded: string | null;
  readonly actual: string;
}

/** Undefined if the builds are the same, or do not matter. */
export function otherNodeBuild({ header, footer }: Trace): NodeBuilds | undefined {
  if (header.protocol !== PROGRAMS || footer === null) return undefined;
  const recorded = footer.nodeBuild ?? null;
  return recorded === NODE_BUILD ? undefined : { recorded, actual: NODE_BUILD };
}

export function nodeBuildsText({ recorded, actual }: NodeBuilds): string {
  if (recorded !== null) {
    return `The trace was recorded with Node ${printable(recorded)}, and this is Node ${actual}.\n`;
  }
  return (
    `The trace does not name its build of Node, and this is Node ${actual}.\n` +
    "Schism 0.5.0 and earlier gave programs the host's Math and **, whose last digit may differ.\n"
  );
}

/** Programs use parts of the host's Node, so another build may be why a replay diverges. */
import { NODE_BUILD } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import type { Trace } from '../../trace/index.ts';

interface NodeBuilds {
  readonly recorded: string;
  readonly actual: string;
}

/** Undefined if the builds are the same, or the trace names none. */
export function otherNodeBuild({ footer }: Trace): NodeBuilds | undefined {
  const recorded = footer?.nodeBuild ?? NODE_BUILD;
  return recorded === NODE_BUILD ? undefined : { recorded, actual: NODE_BUILD };
}

export function nodeBuildsText({ recorded, actual }: NodeBuilds): string {
  return `The trace was recorded with Node ${printable(recorded)}, and this is Node ${actual}.\n`;
}

/** `schism replay --inspect`: waits for a debugger, and pauses at the chosen event. */
import type { Observer } from '../../engine/index.ts';
import { isClassFile } from '../../load/registry/index.ts';
import { PROGRAMS } from '../../scenario/index.ts';
import { explain, labelOf, stateAt, type Trace } from '../../trace/index.ts';
import { UsageError, type Session } from '../terminal/index.ts';
import { wholeNumber } from '../input/index.ts';
import type { ReplayFlags } from './flags.ts';

export interface Inspected {
  readonly observers: readonly Observer[];
  end(): void;
}

/** Opens the inspector before the programs are compiled, so that they include source maps. */
export async function inspect(
  trace: Trace,
  flags: ReplayFlags,
  { io }: Session,
): Promise<Inspected> {
  const { at, node, label } = placeIn(trace, flags);
  const { inspectPrograms } = await import('../../programs/cluster/index.ts');
  io.note(`${node} will pause in its own code at event ${at}: ${label}\n`);
  io.note('waiting for a debugger: open chrome://inspect in Chrome, or attach your editor\n');
  const inspection = inspectPrograms();
  let next = 0;
  const observer: Observer = {
    beforeEvent() {
      if (next++ === at) inspection.stop(node);
    },
    afterEvent() {},
  };
  return { observers: [observer], end: () => inspection.end() };
}

/** The event at which to pause, and the node that handles it. */
function placeIn(trace: Trace, { at: asked, lenient }: ReplayFlags) {
  const { header, events } = trace;
  if (header.protocol !== PROGRAMS && !isClassFile(header.protocol)) {
    throw new UsageError(
      '--inspect: works only with programs and classes; ' +
        `this trace is of the protocol ${header.protocol}`,
    );
  }
  if (lenient === true) {
    throw new UsageError(
      '--inspect: needs an exact replay; run --lenient alone, and inspect the trace that it saves',
    );
  }
  if (events.length === 0) {
    const remedy = trace.footer?.host === undefined ? '' : '; use --core for a Linux node';
    throw new UsageError(`--inspect: this trace has no events${remedy}`);
  }
  const last = events.length - 1;
  const at = asked === undefined ? usualEvent(trace) : wholeNumber('--at', asked, last, 0);
  const event = events[at];
  const node = header.nodes[event?.actor ?? -1];
  if (event === undefined || node === undefined) {
    const what = event === undefined ? 'missing' : labelOf(event);
    throw new UsageError(`--at ${at}: no program handles this event ("${what}"); choose another`);
  }
  // Only the state of a Linux node has a hash of system calls.
  const isLinux = [trace.snapshots[0]?.nodes, stateAt(trace, at)].some((nodes) => {
    const state = nodes?.[event.actor ?? -1]?.state as { life?: { calls?: string } } | undefined;
    return state?.life?.calls !== undefined;
  });
  if (isLinux) {
    throw new UsageError(
      `--inspect: ${node} runs on Linux, where no JavaScript debugger can pause it; ` +
        `use --core ${node} for gdb or Delve, --stacks or --prints`,
    );
  }
  return { at, node, label: labelOf(event) };
}

/**
 * The violation's event if a node handles it. For an answer that a client gets, the event that has
 * sent it. Otherwise the last event of a node before it.
 */
export function usualEvent(trace: Trace): number {
  const { header, events } = trace;
  const last = events.length - 1;
  const at = Math.min(Math.max(explain(trace)?.violation.event ?? last, 0), last);
  const isAtNode = (index: number): boolean => (events[index]?.actor ?? -1) in header.nodes;
  const { kind, cause = -1 } = events[at] ?? {};
  if (kind === 'response' && isAtNode(cause)) return cause;
  return events.findLast(({ index }) => index <= at && isAtNode(index))?.index ?? at;
}

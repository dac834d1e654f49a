/** `schism replay --inspect`: where to stop, and for whom to wait. */
import type { Observer } from '../../engine/index.ts';
import { PROGRAMS } from '../../scenario/index.ts';
import { explain, labelOf, type Trace } from '../../trace/index.ts';
import { UsageError, type Session } from '../terminal/index.ts';
import { wholeNumber } from '../input/index.ts';
import type { ReplayFlags } from './flags.ts';

export interface Inspected {
  readonly observers: readonly Observer[];
  end(): void;
}

/** Opens the inspector before the programs are compiled, so that they bring their source maps. */
export async function inspect(
  trace: Trace,
  flags: ReplayFlags,
  { io }: Session,
): Promise<Inspected> {
  const { at, node, label } = placeIn(trace, flags);
  const { inspectPrograms } = await import('../../programs/index.ts');
  io.note(`${node} will stop in its own file at event ${at}: ${label}\n`);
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

/** The event at which to stop, and the node to which it happens. */
function placeIn(trace: Trace, { at: asked, lenient }: ReplayFlags) {
  const { header, events } = trace;
  if (header.protocol !== PROGRAMS) {
    throw new UsageError(
      `--inspect: is for scenarios with programs; this trace is of ${header.protocol}`,
    );
  }
  if (lenient === true) {
    throw new UsageError('--inspect: needs the same run event by event; leave --lenient out');
  }
  if (events.length === 0) throw new UsageError('--inspect: nothing happens in this trace');
  const last = events.length - 1;
  const at =
    asked === undefined
      ? Math.min(Math.max(explain(trace)?.violation.event ?? last, 0), last)
      : wholeNumber('--at', asked, last, 0);
  const event = events[at];
  const node = header.nodes[event?.actor ?? -1];
  if (event === undefined || node === undefined) {
    const what = event === undefined ? 'missing' : labelOf(event);
    throw new UsageError(`--at ${at}: is "${what}", which is given to no program; name another`);
  }
  return { at, node, label: labelOf(event) };
}

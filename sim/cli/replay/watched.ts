/** An exact replay, with what the flags ask to see of its programs. */
import type { Observer } from '../../engine/index.ts';
import { PROGRAMS, type Prepared } from '../../scenario/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { replayPrepared, type ReplayReport, type Trace } from '../../trace/index.ts';
import { UsageError, type Session } from '../terminal/index.ts';
import type { ReplayFlags } from './flags.ts';
import type { Seen } from './inside.ts';
import { Prints } from './prints.ts';

export interface Watched {
  readonly report: ReplayReport;
  readonly seen: Seen | null;
}

const looksInside = ({ core, stacks }: ReplayFlags) => core !== undefined || stacks === true;

export const asksToWatch = (flags: ReplayFlags): boolean =>
  flags.prints === true || looksInside(flags);

export function checkFlags({ header, footer }: Trace, flags: ReplayFlags): void {
  const given = (['core', 'stacks'] as const).find((name) => flags[name] !== undefined);
  if (flags.prints === true && flags.json === true)
    throw new UsageError('--prints: --json prints only the result; remove one of them');
  if (looksInside(flags) && footer?.host === undefined && header.protocol !== PROGRAMS)
    throw new UsageError(`--${given}: works only with Linux nodes, and this trace has none`);
  if (flags.at !== undefined && flags.inspect !== true && !looksInside(flags)) {
    throw new UsageError(
      '--at: sets the event at which the debugger stops; add --inspect, --core or --stacks',
    );
  }
}

export async function watched(
  path: string,
  trace: Trace,
  prepared: Prepared,
  flags: ReplayFlags,
  { io }: Session,
  observers: readonly Observer[] = [],
): Promise<Watched> {
  const hasLinux = trace.footer?.host !== undefined || looksInside(flags);
  const inside = hasLinux ? new (await import('./inside.ts')).Inside(trace, flags) : null;
  const write = flags.prints === true ? (text: string) => io.print(text) : null;
  const isBrief = hasLinux && flags.json !== true && !looksInside(flags);
  const prints = write !== null || isBrief ? new Prints(trace, write) : null;
  const all = [...observers, inside, prints].filter((one) => one !== null);
  let report: ReplayReport;
  try {
    report = replayPrepared(trace, prepared, all, packageVersion());
  } finally {
    if (prints !== null) io.print(prints.ending());
  }
  return { report, seen: inside?.look(path, report.events) ?? null };
}

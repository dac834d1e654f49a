/** A real server prints much. Traces and stories have only what its `logLine` picks. */
import type { LogEvent } from '../engine/index.ts';

/** The event as a trace stores it, or null if it is left out. */
export function briefLog(log: LogEvent): LogEvent | null {
  const brief = log.event === 'printed' ? log.context?.['brief'] : undefined;
  if (brief === undefined) return log;
  return brief === null ? null : { event: 'printed', context: { text: brief } };
}

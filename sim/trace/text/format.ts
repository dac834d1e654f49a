/** Formats times, sends, values and paths for the texts about traces. */
import { withBallots } from '../../support/values/index.ts';
import { exactText, hex32 } from '../../engine/index.ts';
import { nameOf, type TracedSend, type TraceHeader } from '../format.ts';

/** Microseconds as `104.250ms`. */
export function milliseconds(us: number): string {
  return `${Math.floor(us / 1000)}.${String(us % 1000).padStart(3, '0')}ms`;
}

/** The display name of the rule that dropped a message. Traces keep the stored name. */
export function dropReasonText(dropped: string): string {
  return dropped.replace(/^weather: /, 'link fault: ').replace(/^cut: /, 'partition: ');
}

/** `n2->n1 Vote#1a2b3c4d (dropped by partition)` */
export function sendText(header: TraceHeader, send: TracedSend): string {
  const { from, to, type, content, dropped } = send;
  const link = `${nameOf(header, from)}->${nameOf(header, to)}`;
  const end = dropped === undefined ? '' : ` (dropped by ${dropReasonText(dropped)})`;
  return `${link} ${type}#${hex32(content)}${end}`;
}

/** A value on one line, at most `limit` characters; `absent` when there is none. */
export function valueText(value: unknown, limit = 60): string {
  if (value === undefined) return 'absent';
  return cut(exactText(value), limit);
}

/** Like `valueText`, for the value at `path` in the state of a node. */
export function fieldText(
  protocol: string,
  path: readonly (string | number)[],
  value: unknown,
  limit = 60,
): string {
  return cut(withBallots(protocol, path, valueText(value, Infinity)), limit);
}

function cut(text: string, limit: number): string {
  return text.length <= limit ? text : `${text.slice(0, limit - 1)}…`;
}

/** `log[3].term`; the empty path is the whole. */
export function pathText(path: readonly (string | number)[]): string {
  let text = '';
  for (const step of path) {
    if (typeof step === 'number') text += `[${step}]`;
    else if (!/^[\w-]+$/.test(step)) text += `[${JSON.stringify(step)}]`;
    else text += text === '' ? step : `.${step}`;
  }
  return text;
}

/** Pairs the events of a Jepsen-like log into operations. */
import type { Operation, Value } from '../index.ts';
import { type Problem, isFull } from './problem.ts';

/** One line of a log: a process invokes an operation, or learns how it ended. */
export interface LogEvent {
  readonly line: number;
  /** Counts the events of the file from 0, also those of the nemesis, as Jepsen's `:index` does. */
  readonly position: number;
  /** Null where the log names none. */
  readonly process: string | null;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: string;
  /** Undefined when the log leaves it out. */
  readonly value: Value | undefined;
  readonly key: string | undefined;
  readonly error?: string;
  /** Maelstrom marks the final reads, which follow a quiet period. */
  readonly isFinal?: boolean;
}

/** An operation and its result, or null if it carries no information and is dropped. */
type Interpreted = Pick<Operation, 'input' | 'outcome' | 'output'> | null;

/**
 * How a format reads an operation. `completed` is null if it never ended. Problems are reported
 * through `expect`, with the event that they concern.
 */
export type Interpret = (
  invoked: LogEvent,
  completed: LogEvent | null,
  expect: (event: LogEvent, expected: string) => void,
) => Interpreted;

/**
 * Pairs invocations with completions by process. Line order serves as time. A log with only
 * completions has no real-time order, so all its operations overlap.
 */
export function pair(
  events: readonly LogEvent[],
  interpret: Interpret,
  problems: Problem[],
): Operation[] {
  const expect = ({ line, f }: LogEvent, expected: string): void => {
    problems.push({ line, message: `${f}: expected ${expected}` });
  };
  const operations: { readonly invokedAt: number; readonly operation: Operation }[] = [];
  const add = (invoked: LogEvent, from: number, completed: LogEvent | null, to: number): void => {
    const reported = interpret(invoked, completed, expect);
    if (reported === null) return;
    const { output, ...rest } = reported;
    const operation: Operation = {
      client: invoked.process ?? 'nil',
      ...rest,
      invokedAt: from,
      ...(reported.outcome === 'ok' ? { output } : {}),
      completedAt: reported.outcome === 'info' ? null : to,
      ...(completed?.error === undefined ? {} : { error: completed.error }),
    };
    operations.push({ invokedAt: from, operation });
  };
  if (events.every(({ type }) => type !== 'invoke')) {
    for (const [index, event] of events.entries()) {
      const alone = { ...event, process: event.process ?? `line ${event.line}` };
      if (!isFull(problems)) add(alone, index, event, events.length + index);
    }
    return operations.map(({ operation }) => operation);
  }
  const open = new Map<string | null, { readonly event: LogEvent; readonly at: number }>();
  for (const [time, event] of events.entries()) {
    if (isFull(problems)) break;
    const started = open.get(event.process);
    const wrong = whatIsOpen(event, started?.event);
    if (wrong !== null) problems.push({ line: event.line, message: wrong });
    else if (event.type === 'invoke') open.set(event.process, { event, at: time });
    else if (started !== undefined) {
      open.delete(event.process);
      // The key may also be reported only on completion.
      add({ ...started.event, key: started.event.key ?? event.key }, started.at, event, time);
    }
  }
  for (const { event, at } of open.values()) add(event, at, null, at);
  return operations.sort((a, b) => a.invokedAt - b.invokedAt).map(({ operation }) => operation);
}

/** Checks that a process has at most one open operation. Returns the problem, or null. */
function whatIsOpen(
  { process, type, f, key }: LogEvent,
  open: LogEvent | undefined,
): string | null {
  const who = process === null ? 'an operation without :process' : `process ${process}`;
  if (type === 'invoke') {
    if (open === undefined) return null;
    const meanwhile = `while the ${open.f} of line ${open.line} is open`;
    return process === null
      ? `${f} has no :process and begins ${meanwhile}: expected a :process, to tell them apart`
      : `${who} invokes ${f} ${meanwhile}: expected :ok, :fail or :info first`;
  }
  if (open?.f === f) {
    if (type !== 'ok' || key === undefined || key === (open.key ?? key)) return null;
    return `${f} completes with the key ${key}: expected ${open.key}, as in line ${open.line}`;
  }
  const has = open === undefined ? 'nothing' : `a ${open.f}`;
  return `${who} completes ${f} but has ${has} open: expected its :invoke first`;
}

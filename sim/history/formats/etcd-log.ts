/** Reads a Jepsen log of etcd as Porcupine does: `INFO  jepsen.util - 4\t:invoke\t:write\t1`. */
import { exactNumber } from './numbers.ts';
import { objectInterpreter } from './objects.ts';
import { type LogEvent, type Interpret, pair } from './pairing.ts';
import { type Problem, type ReadHistory, isFull, unusable } from './problem.ts';
import type { Value } from '../index.ts';
import { objectOperations } from './object-operations.ts';

const linePattern = /jepsen\.util - (\S+)\s+:(invoke|ok|fail|info)\s+:([\w-]+)\s+(.*?)\s*$/;
const argument = /^(?:nil|-?\d+|\[\s*(?:nil|-?\d+)\s+(?:nil|-?\d+)\s*\])$/;
const model = 'cas-register';

/**
 * In this format a failed `:cas` is a definite result: the register held another value. A failed or
 * timed-out `:read` carries no information. Any other timed-out operation may have happened.
 */
const reading = (interpret: Interpret): Interpret => {
  return (invoked, completed, expect) => {
    if (invoked.f === 'read' && completed !== null && completed.type !== 'ok') return null;
    const reported = interpret(invoked, completed, expect);
    const isAnswer = completed?.type === 'fail' && completed.value !== undefined;
    if (invoked.f !== 'cas' || reported === null || !isAnswer) return reported;
    return { ...reported, outcome: 'ok', output: { swapped: false } };
  };
};

/** One compare-and-swap register; lines of the nemesis and of other loggers are skipped. */
export function readEtcdLog(text: string): ReadHistory {
  const problems: Problem[] = [];
  const events: LogEvent[] = [];
  let position = -1;
  for (const [index, line] of text.split('\n').entries()) {
    if (isFull(problems)) break;
    if (!line.includes('jepsen.util -')) continue;
    position++;
    if (/jepsen\.util - :nemesis/.test(line)) continue;
    const found = linePattern.exec(line);
    const event = found === null ? null : toEvent(index + 1, position, found);
    if (typeof event === 'object' && event !== null) events.push(event);
    else problems.push({ line: index + 1, message: event ?? unreadable });
  }
  if (events.length === 0 && problems.length === 0) {
    problems.push({ line: 1, message: `no operation found: ${unreadable}` });
  }
  // With lines missing, pairing errors would only be noise.
  if (problems.length > 0) return unusable('etcd-log', problems);
  const { interpret } = objectInterpreter(model, objectOperations[model] ?? {});
  const history = pair(events, reading(interpret), problems);
  const known = { model, object: model, isKeyed: false, isNullUnknown: false, quiescentAt: null };
  const eventPositions = events.map((event) => event.position);
  return { ...known, format: 'etcd-log', history, eventPositions, problems };
}
const unreadable =
  'expected "jepsen.util - PROCESS :invoke|:ok|:fail|:info :read|:write|:cas ARGUMENT"';

function toEvent(line: number, position: number, found: RegExpExecArray): LogEvent | string {
  const [, process = '', type = '', f = '', text = ''] = found;
  if (f !== 'read' && f !== 'write' && f !== 'cas') return `:${f}: expected :read, :write or :cas`;
  const isTimeout = text.startsWith(':');
  if (!isTimeout && !argument.test(text)) {
    return `${text}: expected nil, a number, [expected new] or :timed-out`;
  }
  if (isTimeout && (type === 'invoke' || type === 'ok')) {
    return `${text}: expected the argument of :${type}, not an error`;
  }
  const shape = { read: /^(nil|-?\d+)$/, write: /^(nil|-?\d+)$/, cas: /^\[/ }[f];
  if (!isTimeout && !shape.test(text)) {
    return `:${f} ${text}: expected ${f === 'cas' ? '[expected new]' : 'nil or a number'}`;
  }
  return {
    line,
    position,
    process,
    type: type as LogEvent['type'],
    f,
    value: isTimeout ? undefined : valueOf(text),
    key: undefined,
    ...(isTimeout ? { error: text.slice(1) } : {}),
  };
}

function valueOf(text: string): Value {
  if (text.startsWith('[')) return text.slice(1, -1).trim().split(/\s+/).map(valueOf);
  return text === 'nil' ? null : exactNumber(text);
}

/** Writes histories as other tools do, sharing no code with the readers. */
import type { History, Operation } from '../../sim/history/operation.ts';

interface Event {
  readonly process: number | string | undefined;
  readonly type: string;
  readonly f: string;
  readonly value: unknown;
}

type Fields = Record<string, unknown> & { readonly type: string };

/** What an operation is invoked with. Keywords are strings with a colon. */
function given({ type, value, from, to, amount, by, ops }: Fields): unknown {
  if (type === 'cas') return [from, to];
  if (type === 'transfer') return { ':from': from, ':to': to, ':amount': amount };
  if (type === 'txn') return (ops as string[][]).map(([f, ...rest]) => [`:${f}`, ...rest]);
  return type === 'get' ? null : (by ?? value ?? null);
}

function answered({ input, output }: Operation): unknown {
  const fields = input as Fields;
  if (fields.type === 'txn') return given({ type: 'txn', ops: output });
  return fields.type === 'cas' ? given(fields) : (output ?? given(fields));
}

/** Each operation has a process of its own. At one moment invocations come first: they overlap. */
function eventsOf(history: History): Event[] {
  const timed = history.flatMap((operation, process) => {
    const { outcome, invokedAt, completedAt } = operation;
    const input = operation.input as Fields;
    const call = { process, type: ':invoke', f: `:${input.type}`, value: given(input) };
    const value = outcome === 'ok' ? answered(operation) : call.value;
    return [
      { at: invokedAt, event: call },
      { at: (completedAt ?? invokedAt) + 0.5, event: { ...call, type: `:${outcome}`, value } },
    ];
  });
  return timed.sort((a, b) => a.at - b.at).map(({ event }) => event);
}

function edn(value: unknown): string {
  if (value === null) return 'nil';
  if (Array.isArray(value)) return `[${value.map(edn).join(' ')}]`;
  if (typeof value === 'object') return `{${Object.entries(value).flat().map(edn).join(' ')}}`;
  return typeof value === 'string' && value.startsWith(':') ? value : JSON.stringify(value);
}

const nemesis: Event = { process: ':nemesis', type: ':info', f: ':start', value: [':isolated'] };
const map = ({ process, type, f, value }: Event): string =>
  `{:type ${type}, :f ${f}, :value ${edn(value)}` +
  (process === undefined ? '}' : `, :process ${process}}`);
const json = (event: Event): string => JSON.stringify(event).replaceAll(/":(?=[a-z]+")/g, '"');
const row = ({ process, type, f, value }: Event): string =>
  [process, type, f, edn(value)].join('\t');
const lines = (history: History, write: (event: Event) => string, between = '\n'): string =>
  eventsOf(history).toSpliced(1, 0, nemesis).map(write).join(between);

export interface Form {
  readonly write: (history: History) => string | Uint8Array;
  /** Adapts a history to what the format can express. */
  readonly fit?: (history: History) => History;
  /** The models that it can express. Default: all. */
  readonly only?: RegExp;
}

export const forms: Readonly<Record<string, Form>> = {
  'EDN in a vector': { write: (history) => `[${lines(history, map)}]` },
  'EDN records in a list': {
    write: (history) => `(${lines(history, (event) => `#jepsen.history.Op${map(event)}`, ' ')})`,
  },
  'EDN in UTF-16': {
    write: (history) => Buffer.from(`\uFEFF${lines(history, map, '\r\n')}`, 'utf16le'),
  },
  'EDN with keys': {
    // Repeats the history under a second key. As one object, the two copies would conflict.
    write: (history) =>
      [7, 8]
        .map((key) => lines(history, (event) => map({ ...event, value: [key, event.value] })))
        .join('\n'),
    only: /register|queue|bank|mutex|lock|append|ids/,
  },
  'EDN without processes': {
    fit: (history) =>
      history.map((operation, at) => ({
        ...operation,
        client: 'nil',
        invokedAt: at,
        completedAt: operation.completedAt === null ? null : at,
      })),
    write: (history) => lines(history, (event) => map({ ...event, process: undefined })),
  },
  'EDN with 64-bit integers': {
    write: (history) => lines(history, map).replaceAll(/\d+/g, (n) => `${2n ** 62n + BigInt(n)}`),
    only: /register|queue|set|append|ids/,
  },
  'JSON in an array': { write: (history) => `\uFEFF[${lines(history, json, ',\n')}]` },
  'history.txt': { write: (history) => lines(history, row) },
  'jepsen.log': {
    write: (history) =>
      lines(history, (event) => `12:00\tINFO\t[worker] jepsen.print: ${row(event)}`),
  },
  'the log of etcd': {
    // In this format a failed swap has seen another value.
    fit: (history) =>
      history.map((operation) =>
        operation.outcome === 'fail' && (operation.input as Fields).type === 'cas'
          ? { ...operation, outcome: 'ok', output: { swapped: false } }
          : operation,
      ),
    write: (history) =>
      lines(history.map(asLogged), (event) => `INFO  jepsen.util - ${row(event)}`),
    only: /cas-register/,
  },
  'JSON lines in any order': {
    write: (history) =>
      history
        .map((operation) => JSON.stringify(operation))
        .toReversed()
        .join('\n'),
  },
};

/** Drops what logs do not record: owners, the sum after an add, what a failed swap saw. */
export function asLogged(operation: Operation, process: number): Operation {
  const { owner: _owner, ...input } = operation.input as Fields;
  const { output, ...rest } = { ...operation, client: `${process}`, input };
  if (operation.outcome !== 'ok') return rest;
  const hasFailed = input.type === 'cas' && !(output as { swapped: boolean }).swapped;
  return hasFailed
    ? { ...rest, outcome: 'fail' }
    : { ...rest, output: 'by' in input ? null : output };
}

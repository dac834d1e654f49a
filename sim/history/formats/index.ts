/** The history formats: detects the format of a text and reads it. */
import { withMeanings } from '../index.ts';
import { readEtcdLog } from './etcd-log.ts';
import { readEdn, readJepsenJson } from './jepsen.ts';
import { operationStart, readJepsenLog } from './jepsen-log.ts';
import { readJsonLines } from './json-lines.ts';
import { OWN_MODEL } from './models.ts';
import { type FormatName, type ReadHistory, unusable } from './problem.ts';
import { formatHint } from './format-hints.ts';

export { EdnError, firstEdn } from './edn.ts';
export { readJsonLines, writeJsonLines } from './json-lines.ts';
export { parseExactly } from './json.ts';
export { otherNames, OWN_MODEL, promises } from './models.ts';
export { mostProblems, type FormatName, type ReadHistory } from './problem.ts';
export { elementsOf } from './values.ts';

type Reader = (text: string, model?: string) => ReadHistory;

export const formats: Readonly<Record<FormatName, Reader>> = {
  'etcd-log': readEtcdLog,
  'jepsen-log': readJepsenLog,
  edn: readEdn,
  'jepsen-json': readJepsenJson,
  'json-lines'(text, model) {
    const read = readJsonLines(text, model);
    if (model === OWN_MODEL) return read;
    return { ...read, history: withMeanings(read.history, read.object) };
  },
};

const event = String.raw`\S+\s+:(?:invoke|ok|fail|info)\s+`;
const ofEtcd: readonly string[] = ['cas-register', 'lin-kv', 'map'];
const oldLog = /jepsen\.util - /;
/** Matches what etcd logs never have: other functions, keys, strings, an error after the value. */
const notOfEtcd = new RegExp(
  String.raw`jepsen\.util - (?!:nemesis)${event}:(?:(?:txn|add|remove|contains|enqueue|dequeue` +
    String.raw`|drain|acquire|release|transfer|get|put|append|generate|broadcast)\b` +
    String.raw`|(?:read|write)\s+[[{#"]|\w+\s+(?:nil|-?\d+|\[[^\]\n]*\])[ \t]+\S)`,
);

/** Detects the format from the start of a text. Null if none matches. */
function guessFormat(text: string): FormatName | null {
  const start = text.slice(0, 4000).trimStart();
  if (/^(\[\s*)?\{\s*"/.test(start)) {
    return /"invokedAt"\s*:/.test(start) ? 'json-lines' : 'jepsen-json';
  }
  // A line of a log may begin with a bracket, too.
  const isLog = /^\[[^{\n]*\]/.test(start) && operationStart.test(text);
  if (!isLog && /^(;|#\S|\[|\(|\{\s*[:}])/.test(start)) return 'edn';
  // Logs may begin with anything.
  if (oldLog.test(text) && !notOfEtcd.test(text)) return 'etcd-log';
  return operationStart.test(text) ? 'jepsen-log' : null;
}

/** Reads a history. `format` and `model` override detection. Never throws. */
export function readHistory(text: string, format?: FormatName, model?: string): ReadHistory {
  const guessed = format ?? guessFormat(text);
  // etcd logs have one model. With any other, they are read as ordinary Jepsen logs.
  const isOther = guessed === 'etcd-log' && model !== undefined && !ofEtcd.includes(model);
  const found = isOther ? 'jepsen-log' : guessed;
  if (found !== null) return formats[found](text, model);
  const known = Object.keys(formats).join(', ');
  const why = formatHint(text) || `: expected a history, or one of --format ${known}`;
  const message = `the format cannot be detected${why}`;
  return unusable('edn', [{ line: 1, message }]);
}

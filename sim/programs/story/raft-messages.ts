/** A message of a Raft server, without what the rest of its line says. The log file has all. */
import type { Line } from './timeline.ts';

const SENDER_FIELDS = ['from', 'src', 'sender', 'client', 'leaderId', 'candidateId'];
/** A string, a bracket, a space, or other text. */
const TOKEN = /"(?:[^"\\]|\\.)*"|[^"[\]{} ]+|./gs;
/** A list of objects follows its length. */
const ENTRY_COUNT = /^entries=\d+$/i;

/** Returns a line as it is shown. `shown`: the lines that get their own words. */
export function raftAbridger(shown: readonly Line[]): (line: Line) => Line {
  const steps = shown.filter(({ syncs }) => syncs !== undefined);
  const servers = new Set(steps.flatMap(({ nodes }) => nodes));
  const appends = steps.filter(({ tag }) => tag?.split(',').includes('appends'));
  return (line) => {
    const { sender, nodes, quotes, arrived } = line;
    const [said, ...replies] = quotes;
    if (sender === undefined || said === undefined) return line;
    if (!nodes.some((node) => servers.has(node))) return line;
    const isAppended = appends.some(({ event }) => event === arrived?.event);
    const brief = abridged(said, sender, isAppended);
    return { ...line, text: line.text.replace(said, () => brief), quotes: [brief, ...replies] };
  };
}

/** The arrow names the sender, and the receiver's step names the entries that it appends. */
export function abridged(message: string, sender: string, isAppended: boolean): string {
  const parts = partsOf(message);
  const isSender = (part: string): boolean =>
    SENDER_FIELDS.some((field) => part === `${field}=${sender}`);
  const isEntries = (part: string, i: number): boolean =>
    isAppended && /^\[.*\]$/.test(part) && ENTRY_COUNT.test(parts[i - 1] ?? '');
  return parts.filter((part, i) => !isSender(part) && !isEntries(part, i)).join(' ') || message;
}

/** Splits at the spaces outside of strings and brackets. */
function partsOf(message: string): string[] {
  const parts = [''];
  let depth = 0;
  for (const token of message.match(TOKEN) ?? []) {
    if (token === '[' || token === '{') depth++;
    if (token === ']' || token === '}') depth--;
    if (token === ' ' && depth === 0) parts.push('');
    else parts[parts.length - 1] += token;
  }
  return parts;
}

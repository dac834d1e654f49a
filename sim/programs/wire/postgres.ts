/** Decodes version 3 of the Postgres protocol: the text of queries and the results of replies. */
import { sqlAccess } from './access.ts';
import { bytesText, cut, joined, numberAt, shortText, textOf } from './message.ts';
import type { Reader, DecodedMessage } from './message.ts';

const LONGEST_QUERY = 120;
const STARTUP = 196_608;
const TLS = 80_877_103;
const CANCEL = 80_877_102;

const fromClients = 'QPBDESXCHFpdcf';
const fromServers = 'RSKZ123TDCENntIAGHWsVv';

interface Message {
  readonly tag: string;
  readonly body: string;
}

export const readPostgres: Reader = (data, up) => {
  if (up) return greeting(data) ?? request(messages(data, fromClients));
  return answer(messages(data, fromServers));
};

/** Splits the data into messages. Returns null unless it consists of whole, valid messages. */
function messages(data: string, tags: string): Message[] | null {
  const all: Message[] = [];
  let place = 0;
  while (place + 5 <= data.length) {
    const tag = data[place] as string;
    const next = place + 1 + numberAt(data, place + 1, 4);
    if (!tags.includes(tag) || next < place + 5 || next > data.length) return null;
    all.push({ tag, body: data.slice(place + 5, next) });
    place = next;
  }
  return place === data.length && all.length > 0 ? all : null;
}

function greeting(data: string): DecodedMessage[] | null {
  if (data.length < 8 || numberAt(data, 0, 4) !== data.length) return null;
  const code = numberAt(data, 4, 4);
  const name = { [STARTUP]: 'Startup', [TLS]: 'SSLRequest', [CANCEL]: 'Cancel' }[code];
  if (name === undefined) return null;
  return [{ name, words: '', text: () => name, part: 'ask', isRoutine: code !== CANCEL }];
}

function request(all: readonly Message[] | null): DecodedMessage[] | null {
  if (all === null) return null;
  const queries = all.flatMap(({ tag, body }) =>
    tag === 'Q' ? body : tag === 'P' ? body.slice(body.indexOf('\0') + 1) : [],
  );
  const values = all.flatMap(({ tag, body }) => (tag === 'B' ? [boundValues(body)] : []));
  const hasWork = queries.length > 0 || values.length > 0;
  if (!hasWork) {
    const isPassword = all.some(({ tag }) => tag === 'p');
    const name = isPassword
      ? 'Password'
      : all.some(({ tag }) => tag === 'X')
        ? 'Terminate'
        : 'Sync';
    const part = isPassword ? 'ask' : 'notice';
    return [{ name, words: '', text: () => name, part, isRoutine: true }];
  }
  const words = joined(queries.map(queryText).join('; ') || 'the same query', ...values);
  const access = () => sqlAccess(queries.join('\n'));
  return [{ name: 'Query', words, text: () => words, part: 'ask', access }];
}

function queryText(body: string): string {
  const text = textOf(body.slice(0, Math.max(body.indexOf('\0'), 0)));
  return text === null ? bytesText(body.length) : cut(text, LONGEST_QUERY);
}

/** The values of the parameters $1, $2, …, as in `[7, Ada]`. */
function boundValues(body: string): string {
  const portal = body.indexOf('\0');
  let place = body.indexOf('\0', portal + 1) + 1;
  place += 2 + 2 * numberAt(body, place, 2);
  const count = numberAt(body, place, 2);
  place += 2;
  const values: string[] = [];
  for (let i = 0; i < count && place + 4 <= body.length; i++) {
    const length = numberAt(body, place, 4);
    const isNull = length === 0xff_ff_ff_ff;
    values.push(isNull ? 'null' : shortText(body.slice(place + 4, place + 4 + length), 24));
    place += 4 + (isNull ? 0 : length);
  }
  return values.length === 0 ? '' : `[${values.join(', ')}]`;
}

function answer(all: readonly Message[] | null): DecodedMessage[] | null {
  if (all === null) return null;
  const results: string[] = [];
  let isError = false;
  for (const { tag, body } of all) {
    if (tag === 'C') results.push(resultText(body));
    if (tag !== 'E') continue;
    isError = true;
    results.push(`ERROR ${fieldOf(body, 'M')}`);
  }
  const [notified] = all.filter(({ tag }) => tag === 'A');
  if (notified !== undefined && results.length === 0) {
    const words = shortText(notified.body.slice(4).split('\0', 1)[0] ?? '', 40);
    return [{ name: 'Notification', words, text: () => words, part: 'notice' }];
  }
  const words = results.join(', ');
  const text = () => words;
  if (words !== '') return [{ name: 'Result', words, text, part: 'answer', isError }];
  const isReady = all.some(({ tag }) => 'ZR'.includes(tag));
  const part = isReady ? 'answer' : 'notice';
  return [{ name: 'Ready', words: '', text: () => 'ready', part, isRoutine: true }];
}

/** Shows the command tag `SELECT 3` as `3 rows`, and other tags unchanged. */
function resultText(body: string): string {
  const text = shortText(body.replace(/\0$/, ''), 40);
  const rows = /^SELECT (\d+)$/.exec(text)?.[1];
  if (rows === undefined) return text;
  return rows === '1' ? '1 row' : `${rows} rows`;
}

function fieldOf(body: string, name: string): string {
  const field = body.split('\0').find((one) => one.startsWith(name));
  return shortText(field?.slice(1) ?? '', 80);
}

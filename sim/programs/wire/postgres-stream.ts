/** A whole Postgres connection for a story: one request and one reply for each statement. */
import {
  Statements,
  type Statement,
  type StatementResult,
} from '../stand-ins/postgres/server/statements.ts';
import { errorField, MessageReader, textAt } from '../stand-ins/postgres/messages.ts';
import { IN_STORY, resultText } from '../stand-ins/postgres/server/texts.ts';
import { sqlAccess } from './access.ts';
import { readPostgres } from './postgres.ts';
import { cut, joined, LONGEST_BODY, type DecodedMessage } from './message.ts';

export const opensPostgres = (data: string): boolean =>
  ['Startup', 'SSLRequest'].includes(readPostgres(data, true, 1)?.[0]?.name ?? '');

export class PostgresStream {
  private phase: 'greeting' | 'login' | 'ready' | 'replicating' = 'greeting';
  private readonly reader = new MessageReader();
  private readonly statements = new Statements(
    0,
    '',
    (event, context) => {
      if (event === 'sql') this.begun.push(context);
      else this.results.get(context.statement)?.push(context as StatementResult);
    },
    IN_STORY,
  );
  private readonly begun: Statement[] = [];
  /** The results so far of each statement that has no reply yet, by its number. */
  private readonly results = new Map<number, StatementResult[]>();

  /** `up`: the client sent it. */
  read(data: string, up: boolean): readonly DecodedMessage[] {
    const bytes = Buffer.from(data, 'latin1');
    if (this.phase !== 'greeting') return up ? this.requests(bytes) : this.replies(bytes);
    // The server declines encryption with one letter.
    if (!up) return [routine('Ready', 'no TLS', 'answer')];
    const decoded = readPostgres(data, up, 1) ?? [];
    if (decoded[0]?.name === 'Startup') this.phase = 'login';
    return decoded;
  }

  private requests(bytes: Buffer): DecodedMessage[] {
    this.statements.fromClient(bytes);
    return this.begun.splice(0).map((one) => {
      this.results.set(one.statement, []);
      const [text, access] = [() => one.summary, () => sqlAccess(one.text, one.parameters)];
      return { name: 'Query', words: '', text, part: 'ask', statement: one, access };
    });
  }

  private replies(bytes: Buffer): DecodedMessage[] {
    this.statements.fromServer(bytes);
    const decoded: DecodedMessage[] = [];
    const reported = new Set<string>();
    for (const [number, results] of this.results) {
      if (this.statements.isOpen(number)) break;
      this.results.delete(number);
      const error = results.at(-1)?.error;
      if (error !== undefined) reported.add(error.code);
      const text = () =>
        shortened(results.map(({ outcome }) => outcome)).join(', ') || 'skipped after an error';
      decoded.push({ name: 'Result', words: '', text, part: 'answer', isError: !!error });
    }
    for (const { type, body } of this.reader.read(bytes)) {
      const isLogin = this.phase === 'login';
      // A primary answers its replica's greeting with data.
      if (isLogin && (type === 'Z' || type === 'd')) {
        this.phase = type === 'Z' ? 'ready' : 'replicating';
        decoded.unshift(routine('Ready', 'ready', 'answer'));
      }
      if (type === 'd' && this.phase === 'replicating' && body.length > 0) {
        decoded.push({ name: 'WAL', words: '', text: () => 'WAL records', part: 'notice' });
      } else if (type === 'A') {
        const channel = textAt(body, 4);
        const payload = cut(textAt(body, channel.end).text, LONGEST_BODY);
        const text = () => joined('notification', channel.text, payload).replaceAll(/\p{C}/gu, ' ');
        decoded.push({ name: 'Notification', words: '', text, part: 'notice' });
      } else if (type === 'E' && !reported.has(errorField(body, 'C'))) {
        // An error outside any statement: a refused login, a timeout, a failure to prepare.
        const error = { code: errorField(body, 'C'), message: errorField(body, 'M') };
        const text = () => resultText({ error, rows: [] });
        const part = isLogin ? 'answer' : 'notice';
        decoded.push({ name: 'Error', words: '', text, part, isError: true });
      }
    }
    return decoded;
  }
}

/** A script has a result for each of its commands. */
const shortened = (all: readonly string[]) =>
  all.length <= 4 ? all : [all[0], '…', ...all.slice(-2)];

function routine(name: string, text: string, part: DecodedMessage['part']): DecodedMessage {
  return { name, words: '', text: () => text, part, isRoutine: true };
}

/** Which tables a service writes: from the log of Postgres, and from the traffic of the others. */
import type { Process } from '../../programs/cluster/index.ts';
import { StreamDecoder, type DecodedMessage } from '../../programs/wire/index.ts';

export interface Write {
  readonly table: string;
  /** The database confirms it only when it is on disk. */
  readonly isDurable: boolean;
}

const VERB = /\b(?:insert|replace)\s+(?:\w+\s+){0,2}?into|(?<!\b(?:for|do|key)\s+)\bupdate/;
const WRITES = new RegExp(
  `(?:${VERB.source}|\\bdelete\\s+from)\\s+(?:(?:only|ignore|or \\w+)\\s+)?([\\w."\`]+)`,
  'i',
);

/** `sql`: a statement that has changed rows. */
export function sqlWrites(sql: string): Write[] {
  const table = WRITES.exec(sql)?.[1]
    ?.replaceAll(/["`]/g, '')
    .replace(/^public\./, '');
  return table === undefined ? [] : [{ table, isDurable: true }];
}

/** `tag`: as Postgres reports it, `UPDATE 2`. */
export const postgresWrites = (sql: string, tag: string): Write[] =>
  /^(?:INSERT \d+|UPDATE|DELETE) [1-9]/.test(tag) ? sqlWrites(sql) : [];

function wireWrites(ask: DecodedMessage, reply: DecodedMessage): Write[] {
  if (reply.name !== 'Reply' || reply.isError === true || ask.statement !== undefined) return [];
  const [text, result] = [ask.text(), reply.text()];
  if (ask.name === 'Query') {
    const hasChanged =
      /^(?:insert|replace|update|delete)/i.test(text) && !/^(?:OK|no rows)$/.test(result);
    return hasChanged ? sqlWrites(text) : [];
  }
  const [, table] = /^(?:insert|update|delete|findAndModify) (\S+)/.exec(text) ?? [];
  if (ask.name !== 'Command' || table === undefined || /^(?:null|\{"n":0)/.test(result)) return [];
  // By default, a single MongoDB confirms a write up to 100 ms before it syncs its journal.
  return [
    {
      table,
      isDurable: /"writeConcern":\{(?![^}]*"j":false)[^}]*(?:"majority"|"j":true)/.test(text),
    },
  ];
}

type Chunk = Extract<Process['lastTick']['acts'][number], { kind: 'part' }>['message'];

/** Follows the connections to databases. */
export class Traffic {
  readonly chunks: Chunk[] = [];
  /** How many requests have asked for a table or an index. */
  definitions = 0;
  private readonly connections = new Map<string, [StreamDecoder, asks: DecodedMessage[]]>();

  /** A decoder cannot go back, so a probe that does begins again with the earlier chunks. */
  constructor(chunks: readonly Chunk[] = []) {
    for (const chunk of chunks) this.read(chunk);
  }

  /** The writes that this chunk confirms. */
  read(chunk: Chunk): Write[] {
    const { key, up } = chunk.stream;
    this.chunks.push(chunk);
    const [decoder, asks] = this.connections.get(key) ?? [new StreamDecoder(), []];
    this.connections.set(key, [decoder, asks]);
    return chunk.items
      .flatMap((item) =>
        typeof item === 'string' && !decoder.isHttp ? decoder.read(item, up) : [],
      )
      .flatMap((message) => {
        if (message.part === 'ask') asks.push(message);
        if (message.part === 'ask' && /^(?:create|alter)/i.test(message.text())) this.definitions++;
        const ask = message.part === 'answer' ? asks.shift() : undefined;
        return ask === undefined ? [] : wireWrites(ask, message);
      });
  }
}

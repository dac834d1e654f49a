/** Runs a script as psql does: statement by statement, with variables and `\connect`. */
import type { InitScript } from '../options.ts';
import { ServerError } from './cache.ts';

/** The last result of a query. */
export interface Table {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly (string | null)[])[];
}

export interface Session {
  /** Throws an `SqlError`. `copied` is the input of a `COPY FROM STDIN`. */
  query(sql: string, copied?: string): Table;
  close(): void;
}

export class SqlError extends ServerError {}

type Connect = (user: string, database: string) => Session;

export const quotedName = (name: string): string => `"${name.replaceAll('"', '""')}"`;
export const quotedText = (text: string): string =>
  `${text.includes('\\') ? ' E' : ''}'${text.replaceAll(/['\\]/g, '$&$&')}'`;

/** They only change what psql prints. */
const COSMETIC = /^(?:q?echo|warn|(?:un)?restrict|timing|pset|conninfo|[atx]|(?:d\w*|l|list)\+?)$/;
/** Quoted text and casts, which psql leaves alone, or a variable. */
const VARIABLE =
  /\be'(?:[^'\\]|\\[^])*'|'[^']*'|"[^"]*"|(\$(?:[a-z_]\w*)?\$)[^]*?\1|::+|:(['"]?)(\w+)\2/gi;
const ARGUMENT = /(?:'(?:[^']|'')*'|"[^"]*"|[^\s'"])+/g;

const isTrue = (word = '') => /^(?:on|1|t(?:rue)?|y(?:es)?)$/i.test(word);

export function runScript(script: InitScript, user: string, database: string, connect: Connect) {
  const psql = new Psql(script, script.user ?? user, script.database ?? database, connect);
  for (const statement of script.statements) {
    try {
      if (!psql.run(statement)) break;
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      throw new ServerError(`${statement.place}: ${error.message}`);
    }
  }
  psql.session.close();
}

class Psql {
  session: Session;
  private readonly variables: Map<string, string>;
  private readonly connect: Connect;
  private user: string;
  private database: string;
  /** For each open `\if`: whether its present branch runs, has yet to come, or is over. */
  private readonly branches: ('runs' | 'waits' | 'over')[] = [];

  constructor({ variables }: InitScript, user: string, database: string, connect: Connect) {
    this.variables = new Map(Object.entries({ USER: user, DBNAME: database, ...variables }));
    [this.user, this.database, this.connect] = [user, database, connect];
    this.session = connect(user, database);
  }

  /** Returns false at `\quit`. */
  run({ sql, command = '', copied }: InitScript['statements'][number]): boolean {
    const [, name = '', rest = ''] = /^\\(\S*)(.*)/.exec(command) ?? [];
    const words = (this.filled(rest).match(ARGUMENT) ?? []).map((word) =>
      word.replaceAll(/'((?:[^']|'')*)'/g, (_, text: string) => text.replaceAll("''", "'")),
    );
    if (this.branch(name, isTrue(words[0])) || this.branches.some((one) => one !== 'runs')) {
      return true;
    }
    const [first = '', ...others] = words;
    if (name === '' || name === 'g') this.query(this.filled(sql), copied);
    else if (name === 'gexec') {
      for (const one of this.query(this.filled(sql)).rows.flat()) if (one) this.query(one);
    } else if (name === 'gset') this.store(this.query(this.filled(sql)), first);
    else if (name === 'c' || name === 'connect') this.reconnect(words);
    else if (name === 'unset') this.variables.delete(first);
    else if (name === 'set' && !rest.includes('`')) this.variables.set(first, others.join(''));
    else if (name === 'encoding') this.query(`SET client_encoding = ${quotedText(first)}`);
    else if (name === 'q' || name === 'quit') return false;
    else if (!COSMETIC.test(name)) {
      throw new SqlError(`the psql command ${command.trim()} is not supported: write SQL`);
    }
    return true;
  }

  private query(sql: string, copied?: string): Table {
    try {
      return this.session.query(sql, copied);
    } catch (error) {
      const stops = isTrue(this.variables.get('ON_ERROR_STOP'));
      if (stops || !(error instanceof SqlError)) throw error;
      return { columns: [], rows: [] };
    }
  }

  private filled(text: string): string {
    return text.replaceAll(VARIABLE, (all, _tag, quote?: string, name?: string) => {
      const value = this.variables.get(name ?? '');
      if (value === undefined) return all;
      return quote === "'" ? quotedText(value) : quote === '"' ? quotedName(value) : value;
    });
  }

  private store({ columns, rows: [row = []] }: Table, prefix: string): void {
    for (const [i, column] of columns.entries()) {
      const value = row[i];
      if (typeof value === 'string') this.variables.set(prefix + column, value);
      else this.variables.delete(prefix + column);
    }
  }

  /** Whether the command is part of an `\if`. */
  private branch(name: string, holds: boolean): boolean {
    if (!['if', 'elif', 'else', 'endif'].includes(name)) return false;
    const before = name === 'if' ? 'waits' : this.branches.pop();
    if (before === undefined) throw new SqlError(`\\${name} has no \\if`);
    const now = before !== 'waits' ? 'over' : holds || name === 'else' ? 'runs' : 'waits';
    if (name !== 'endif') this.branches.push(now);
    return true;
  }

  private reconnect(words: readonly string[]): void {
    const [database, user] = words
      .filter((word) => !word.startsWith('-reuse-previous'))
      .map((word) => word.replace(/;+$/, '').replace(/^"(.*)"$/, '$1'))
      // pg_dump writes an unusual name as a connection string.
      .map((word) => (word === '-' ? '' : word.replace(/^dbname='?(.*?)'?$/, '$1')));
    this.session.close();
    [this.user, this.database] = [user || this.user, database || this.database];
    this.variables.set('USER', this.user).set('DBNAME', this.database);
    this.session = this.connect(this.user, this.database);
  }
}

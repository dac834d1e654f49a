/** Tells the simulator how Postgres has answered each statement. */
import { bridge, type Answer, type Bridge, type Refusal } from '../../node/bridge.ts';

interface SqlError {
  /** Its SQLSTATE. */
  readonly code: string;
  readonly message: string;
}

const BY_DESIGN: ReadonlySet<string> = new Set(
  Object.values({
    rowExists: ['23505', '23P01'],
    objectExists: ['42701', '42710', '42723', '42P04', '42P06', '42P07'],
    conflictOrTimeout: ['40001', '40P01', '55P03', '57014'],
    afterEarlierError: ['25P02'],
    raisedByOwnFunction: ['P0001'],
  }).flat(),
);
/** A test may be there to show that a RESTRICT, a CHECK or a privilege holds. */
const OF_CONDITION = new Set(['23001', '23514', '42501', '44000']);
const FOREIGN_KEY = '23503';
const SYNTAX_ERROR = '42601';
/** Connections, resources, shutdowns, I/O, and a standby that only reads. */
const OF_SERVER = /^(?:08|53|57|58|25006)/;
/** The database, schema, column, object, function or table does not exist. */
const MISSING = new Set(['3D000', '3F000', '42703', '42704', '42883', '42P01']);

/** A migration may have made such a change already. */
const REMOVES = /^(?:drop |alter .* (?:drop|rename) )/i;
/** Drivers ask what the server has. */
const PROBES_SERVER =
  /^(?:show|set|create extension) |^select .*(?:from (?:pg_|information_schema)|version\(\))/i;
/** Programs ask whether a table or a column exists. */
const PROBES_SCHEMA = /^\s*select\b[^]*(?:from \S+ limit [01]|where (?:false|1 ?= ?0))[\s;]*$/i;

const LONGEST_SQL = 1000;
const COMMENT_OR_VALUE = /(--.*|\/\*[^]*?\*\/)|(?:'[^']*(?:'|$))+|\$?\b\d+\b/g;
const CHANGES_SCHEMA = /^(?:create|alter) table (?:if (?:not )?exists )?([\w.]+)/;
const CHANGES_ROWS = /(?:^|[;()] ?)(insert|update|delete|merge) (?:into |from )?([\w.]+)/;
const READS_ROWS = /\b(select) .*?\bfrom ([\w.]+)/;

/** Does nothing on real Node. */
export function noteSql(client: string, sql: string, error?: SqlError): void {
  const answer = answerTo(client, sql, error);
  if (answer.statement !== '') (bridge() as Bridge | undefined)?.noteAnswer(answer);
}

export function answerTo(client: string, whole: string, error?: SqlError): Answer {
  const sql = whole.slice(0, LONGEST_SQL);
  const statement = withoutValues(sql);
  const refusal = error && {
    error: error.message,
    cause: causeOf(sql, statement, error.code),
    isProbe: isProbe(statement, error.code),
  };
  return { client, statement, ...purposeOf(statement), refusal: refusal ?? null };
}

/** The same text for all uses of a statement, also with lists of other lengths. */
function withoutValues(sql: string): string {
  return sql
    .replaceAll(COMMENT_OR_VALUE, (_, comment?: string) => (comment === undefined ? '?' : ' '))
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/\?(?:, ?\?)+/g, '?')
    .replaceAll(/\(\?\)(?:, ?\(\?\))+/g, '(?)')
    .trim();
}

function purposeOf(statement: string): Pick<Answer, 'target' | 'action'> {
  const text = statement.toLowerCase().replaceAll(/"|\bpublic"?\./g, '');
  const [, table] = CHANGES_SCHEMA.exec(text) ?? [];
  if (table !== undefined) return { target: table, action: null };
  const [, action = null, target = ''] = CHANGES_ROWS.exec(text) ?? READS_ROWS.exec(text) ?? [];
  return { target, action };
}

function isProbe(statement: string, code: string): boolean {
  const changesRows = CHANGES_ROWS.test(statement.toLowerCase().replaceAll('"', ''));
  return PROBES_SERVER.test(statement) && code !== SYNTAX_ERROR && !changesRows;
}

function causeOf(sql: string, statement: string, code: string): Refusal['cause'] {
  const [, change] = CHANGES_ROWS.exec(statement.toLowerCase().replaceAll('"', '')) ?? [];
  if (BY_DESIGN.has(code) || isProbe(statement, code)) return 'design';
  if (OF_CONDITION.has(code) || (code === FOREIGN_KEY && change === 'delete')) return 'condition';
  if (MISSING.has(code) && (REMOVES.test(statement) || PROBES_SCHEMA.test(sql))) return 'design';
  return OF_SERVER.test(code) ? 'server' : 'statement';
}

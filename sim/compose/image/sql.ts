/**
 * Turns scripts for psql into the `schema` of the Postgres stand-in, which is sent as one query
 * and has the role and the database `postgres` in place of those that the container names.
 */
import { lineAt, shown, type Findings } from '../findings.ts';

export interface Script {
  readonly file: string;
  readonly text: string;
}

interface Names {
  readonly user: string;
  readonly database: string;
}

/** The owner of a database may create these itself. */
const TRUSTED = `btree_gin btree_gist citext cube dict_int fuzzystrmatch hstore intarray isn lo
  ltree pg_trgm pgcrypto plpgsql seg tablefunc tcn unaccent uuid-ossp`.split(/\s+/);

const NAME = String.raw`("[^"]+"|[\w$]+)`;
const pattern = (source: string) => new RegExp(source.replaceAll(' ', String.raw`\s+`), 'i');
const CREATES = pattern(`^(?:SELECT ')?CREATE DATABASE ${NAME}(?:[^]*OWNER[\\s=]+${NAME})?`);
const GRANTS = pattern(`^GRANT (ALL)?[^]*ON DATABASE ${NAME} TO ${NAME}`);
const EXTENSION = pattern(`^CREATE EXTENSION (?:IF NOT EXISTS )?${NAME}`);
const ABOUT_SERVER = pattern('^(?:(?:ALTER|DROP|COMMENT ON) DATABASE|ALTER SYSTEM|VACUUM)\\b');
const unquoted = (name = '') => (name.startsWith('"') ? name.slice(1, -1) : name.toLowerCase());

export function schemaOf(scripts: readonly Script[], names: Names, found: Findings) {
  const [databases, extensions] = [new Set<string>(), new Set<string>()];
  const asOwner = (sql: string) =>
    sql.replaceAll(
      new RegExp(String.raw`\b(TO|ROLE|USER|AUTHORIZATION)(\s+)${NAME}`, 'gi'),
      (all, word: string, space: string, name: string) =>
        unquoted(name) === names.user ? `${word}${space}postgres` : all,
    );
  const adapt = (sql: string, place: string): string[] => {
    const [created, granted, extension] = [CREATES, GRANTS, EXTENSION].map((one) => one.exec(sql));
    if (created && unquoted(created[1]) !== names.database) databases.add(unquoted(created[1]));
    const owner = created?.[2] ?? (granted?.[1] && granted[3]);
    if (owner) return [asOwner(`GRANT ALL ON SCHEMA public TO ${owner}`)];
    if (created || granted || /^\\(?:c|connect|(?:un)?restrict|echo|set)\b/.test(sql)) return [];
    if (extension && !TRUSTED.includes(unquoted(extension[1]))) {
      extensions.add(unquoted(extension[1]));
    } else if (ABOUT_SERVER.test(sql)) {
      found.notes.add(`${place}: ${sql.split(/\s+/, 2).join(' ')} is not run`);
    } else if (sql.startsWith('\\')) {
      found.problem(place, `the psql command ${sql.split(/\s/)[0]} is not supported: write SQL`);
    } else if (/^(?:GRANT|ALTER|CREATE\s+SCHEMA)\b/i.test(sql)) return [asOwner(sql)];
    // No other session exists yet, and a transaction cannot build an index concurrently.
    else return [sql.replace(/^(CREATE\s+(?:UNIQUE\s+)?INDEX)\s+CONCURRENTLY/i, '$1')];
    return [];
  };
  const schema = scripts
    .map(({ file, text }) =>
      statementsIn(text).flatMap(({ sql, line }) => adapt(sql, `${shown(file)}:${line}`)),
    )
    .filter((all) => all.length > 0)
    // Each script has a session of its own.
    .map((all) => `${all.join(';\n')};\nRESET ALL;\nCOMMIT;\n`)
    .join('');
  return {
    ...(schema !== '' && { schema }),
    ...(databases.size > 0 && { databases: [...databases] }),
    ...(extensions.size > 0 && { extensions: [...extensions] }),
  };
}

/** Comments, quoted texts, psql commands, words, and any other character. */
const TOKEN = new RegExp(
  [
    /--.*|\/\*[^]*?(?:\*\/|$)/,
    /e'(?:[^'\\]|\\[^])*'?|'[^']*'?|"[^"]*"?|(\$(?:[a-z_]\w*)?\$)[^]*?(?:\1|$)/,
    /\\.*|\w[\w$]*|[^]/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'iy',
);

/** Splits a script as psql does. A `COPY ... FROM stdin` with its rows becomes an INSERT. */
export function statementsIn(text: string): { sql: string; line: number }[] {
  const statements: { sql: string; line: number }[] = [];
  let [sql, start, line, counted, depth] = ['', 0, 1, 0, 0];
  const add = (statement: string) => {
    line += lineAt(text.slice(counted, start), start) - 1;
    counted = start;
    if (statement.trim() !== '') statements.push({ sql: statement.trim(), line });
    [sql, depth] = ['', 0];
  };
  for (let at = 0; at < text.length;) {
    TOKEN.lastIndex = at;
    const [token] = TOKEN.exec(text) as RegExpExecArray;
    if (sql === '') start = at;
    at += token.length;
    if (token === '(' || token === ')') depth += token === '(' ? 1 : -1;
    if (token.startsWith('\\')) {
      const isCreation = token.startsWith('\\gexec') && CREATES.test(sql);
      add(isCreation ? sql : token);
    } else if (token === ';' && depth <= 0) {
      const table = /^COPY\s+([^]+?)\s+FROM\s+stdin\s*$/i.exec(sql)?.[1];
      const end = table === undefined ? -1 : text.indexOf('\n\\.', at);
      add(end < 0 ? sql : insertOf(table ?? '', text.slice(at, end).split('\n').slice(1)));
      if (end >= 0) at = end + 3;
    } else if (/^(?:--|\/\*)/.test(token)) sql &&= `${sql} `;
    else if (sql !== '' || token.trim() !== '') sql += token;
  }
  add(sql);
  return statements;
}

function insertOf(table: string, rows: readonly string[]): string {
  // COPY and E'' strings have the same backslash escapes.
  const value = (field: string) => (field === '\\N' ? 'NULL' : `E'${field.replaceAll("'", "''")}'`);
  const values = rows.map((row) => `(${row.split('\t').map(value).join(', ')})`).join(',\n');
  return values && `INSERT INTO ${table} OVERRIDING SYSTEM VALUE VALUES ${values}`;
}

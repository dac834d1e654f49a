/**
 * Turns scripts for psql into one query, for the option `schema` and for PGlite. It has the role
 * and the database `postgres` in place of those that the container names.
 */
import { shown, type Findings } from '../findings.ts';
import { statementsIn, type Statement } from './statements.ts';

export interface Script {
  readonly file: string;
  readonly text: string;
  /** The arguments of psql. Without `variables`, the first error ends the script. */
  readonly user?: string | undefined;
  readonly database?: string | undefined;
  readonly variables?: Readonly<Record<string, string>>;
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
      statementsIn(text).flatMap((one) => adapt(plainSql(one), `${shown(file)}:${one.line}`)),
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

function plainSql({ sql, command, copied }: Statement): string {
  if (command !== undefined)
    return command.startsWith('\\gexec') && CREATES.test(sql) ? sql : command;
  const table = /^COPY\s+([^]+?)\s+FROM\s+stdin$/i.exec(sql)?.[1];
  if (table === undefined || copied === undefined) return sql;
  return insertOf(table, copied.split('\n').slice(0, -1));
}

function insertOf(table: string, rows: readonly string[]): string {
  // COPY and E'' strings have the same backslash escapes.
  const value = (field: string) => (field === '\\N' ? 'NULL' : `E'${field.replaceAll("'", "''")}'`);
  const values = rows.map((row) => `(${row.split('\t').map(value).join(', ')})`).join(',\n');
  return values && `INSERT INTO ${table} OVERRIDING SYSTEM VALUE VALUES ${values}`;
}

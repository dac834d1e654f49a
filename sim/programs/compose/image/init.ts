/** Prepares a script for the option `init` of the Postgres stand-in, which runs it as psql does. */
import { dirname, resolve } from 'node:path';
import { Findings, own, readText, shown, type Env } from '../findings.ts';
import { schemaOf, type Script } from './sql.ts';
import { statementsIn } from './statements.ts';

const INCLUDE =
  /^\\(?:i|ir|include|include_relative)\s+'?(?:\/docker-entrypoint-initdb\.d\/)?([^'\s]+)/;
/** The two ways to read the environment: `\getenv a A`, and `\set` with a call of `echo`. */
const FROM_ENV = /^\\(?:getenv\s+(\w+)\s+(\w+)|set\s+(\w+)\s+`echo "?\$\{?(\w+)\}?"?`)\s*$/;
const MOST_INCLUDES = 1000;

/** `env` is that of the server's container. */
export function initScriptOf(script: Script, env: Env, found: Findings): object {
  const { file, user, database, variables = { ON_ERROR_STOP: 'on' } } = script;
  let includes = 0;
  const read = (one: Script): object[] =>
    statementsIn(one.text).flatMap(({ line, ...statement }) => {
      const place = `${shown(one.file)}:${line}`;
      const [, name, variable = ''] = FROM_ENV.exec(statement.command ?? '')?.filter(Boolean) ?? [];
      if (name !== undefined) {
        const value = (own(env, variable) ?? '').replaceAll("'", "''");
        return [{ place, sql: '', command: `\\set ${name} '${value}'` }];
      }
      const included = INCLUDE.exec(statement.command ?? '')?.[1];
      if (included === undefined) return [{ place, ...statement }];
      const path = resolve(dirname(one.file), included);
      const text = included.startsWith('/') || ++includes > MOST_INCLUDES ? null : readText(path);
      if (text === null)
        found.problem(place, `${included} cannot be included: put it beside this script`);
      return text === null ? [] : read({ file: path, text });
    });
  const names = { user: env['POSTGRES_USER'] ?? '', database: env['POSTGRES_DB'] ?? '' };
  const refused = new Findings();
  const { schema = '', ...more } = schemaOf([script], names, refused);
  const isPlain = refused.problems.size + Object.keys(more).length === 0;
  return {
    file: shown(file),
    ...(user && { user }),
    ...(database && { database }),
    variables,
    statements: read(script),
    joined: isPlain ? schema : null,
  };
}

/** The user and the database of a connection URL. */
export function loginIn(url = ''): Pick<Script, 'user' | 'database'> {
  const [, user, database] = /^\w+:\/\/(?:([^:@/]*)[^/]*@)?[^/]*\/?([^?]*)/.exec(url) ?? [];
  return { user, database };
}

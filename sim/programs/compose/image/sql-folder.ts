/** Reads the `schema` of a Postgres stand-in that names a SQL file or a folder of migrations. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isFolder } from '../../../support/io/index.ts';
import { readText, shown, type Findings } from '../findings.ts';
import type { Script } from './sql.ts';

/** `1_users.down.sql`, Diesel's `down.sql`, Postgrator's `001.undo.sql` and Flyway's `U1__`. */
const UNDOES = /(?:^|[/\\._-])(?:down|undo|rollback)\.sql$|\.undo\.|(?:^|[/\\])U\d[\d._]*__/;
/** Where dbmate, goose, sql-migrate and node-pg-migrate begin the way back within a file. */
const DOWN = /^--\s*(?:migrate:down|\+(?:goose|migrate) down|down migration)\b[^]*/im;

const padded = (name: string) => name.replaceAll(/\d+/g, (digits) => digits.padStart(20, '0'));

/** In the order of their names, with numbers by value. `place` names the option in messages. */
export function scriptsAt(path: string, place: string, found: Findings): Script[] {
  const names = isFolder(path) ? readdirSync(path, { recursive: true, encoding: 'utf8' }) : null;
  const files = names
    ?.filter((name) => name.endsWith('.sql') && !UNDOES.test(name))
    .toSorted((a, b) => (padded(a) < padded(b) ? -1 : 1))
    .map((name) => join(path, name)) ?? [path];
  if (files.length === 0) found.problem(place, `there is no .sql file in ${shown(path)}`);
  return files.flatMap((file) => {
    const text = readText(file);
    if (text === null) found.problem(place, `there is no file or folder ${shown(file)}`);
    return text === null ? [] : [{ file, text: text.replace(DOWN, '') }];
  });
}

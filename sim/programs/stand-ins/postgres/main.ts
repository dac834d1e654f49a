/** A Postgres server as a program: its options are the first argument, as JSON. */
import type { PostgresSettings } from './options.ts';
import { start } from './start.ts';

const given = JSON.parse(process.argv[2] ?? '{}') as Partial<PostgresSettings>;
void start({ port: 5432, directory: 'data', schema: '', ...given });

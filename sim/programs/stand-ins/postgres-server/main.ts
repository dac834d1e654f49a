/** The real Postgres server as a program: its settings are the first argument, as JSON. */
import { start, type ServerSettings } from './start.ts';

start(JSON.parse(process.argv[2] ?? '{}') as ServerSettings);

/** Entry point for the real Postgres server. The first argument holds its settings, as JSON. */
import { start, type ServerSettings } from './start.ts';

start(JSON.parse(process.argv[2] ?? '{}') as ServerSettings);

/** Entry point of the Redis server. The first argument holds its options, as JSON. */
import type { Settings } from './settings.ts';
import { start } from './start.ts';

start(JSON.parse(process.argv[2] ?? '{}') as Partial<Settings>, process);

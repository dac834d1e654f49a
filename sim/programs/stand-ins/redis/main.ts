/** A Redis server as a program: its options are the first argument, as JSON. */
import type { Settings } from './settings.ts';
import { start } from './start.ts';

start(JSON.parse(process.argv[2] ?? '{}') as Partial<Settings>, process);

/** A Redis Sentinel as a program: its options are the first argument, as JSON. */
import type { SentinelSettings } from './options.ts';
import { start } from './start.ts';

void start(JSON.parse(process.argv[2] ?? '{}') as SentinelSettings);

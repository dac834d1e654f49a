/** Entry point of a Redis Sentinel. The first argument holds its options, as JSON. */
import type { SentinelSettings } from './options.ts';
import { start } from './start.ts';

void start(JSON.parse(process.argv[2] ?? '{}') as SentinelSettings);

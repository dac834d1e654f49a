/** An object store as a program: its complete options are the first argument, as JSON. */
import type { S3Settings } from './options.ts';
import { start } from './start.ts';

start(JSON.parse(process.argv[2] ?? '{}') as S3Settings);

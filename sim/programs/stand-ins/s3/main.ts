/** Entry point of the object store. The first argument holds its complete options, as JSON. */
import type { S3Settings } from './options.ts';
import { start } from './start.ts';

start(JSON.parse(process.argv[2] ?? '{}') as S3Settings);

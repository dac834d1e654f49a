/** Entry point of the PGlite server. The first argument holds its options, as JSON. */
import { start, type EmbeddedSettings } from './start.ts';

const given = JSON.parse(process.argv[2] ?? '{}') as Partial<EmbeddedSettings>;
void start({ port: 5432, directory: 'data', schema: '', ...given });

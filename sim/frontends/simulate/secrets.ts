/** In the `env` of a program, `${secret:NAME}` stands for a variable outside the test. */
import { join } from 'node:path';
import { z } from 'zod';
import { foldersOf } from '../../programs/cluster/index.ts';
import { maskedValue, partsOf, referencesIn, declareSecrets } from '../../support/io/index.ts';
import { resolveSecrets, type SecretSource } from '../../support/io/index.ts';
import { invalidOptionsError } from './read-options.ts';

const withEnv = z.looseObject({ env: z.record(z.string(), z.unknown()).optional() });
const withPrograms = z.looseObject({ programs: z.record(z.string(), withEnv) });

/**
 * Takes the values from the `.env` of the project in `folder`, or else from the environment.
 * Options of any other shape are returned unchanged, and `readOptions` validates them.
 */
export async function withSecretValues(options: unknown, folder: string): Promise<unknown> {
  const { data } = withPrograms.safeParse(options);
  const programs = Object.entries(data?.programs ?? {});
  const values = programs.flatMap(([, { env = {} }]) => Object.values(env));
  const sources = values.flatMap((one) => (typeof one === 'string' ? referencesIn(one) : []));
  if (sources.length === 0) return options;
  const { readDotenv } = await import('../../programs/compose/index.ts');
  const [root] = foldersOf(join(folder, 'test'));
  const ofFile = readDotenv(join(root, '.env'));
  const variableOf = (name: string): string => ofFile[name] || (process.env[name] ?? '');
  const valueOf = ({ name, part }: SecretSource): string | undefined =>
    partsOf(variableOf(name)).get(part) || undefined;
  const lacking = new Set(sources.filter((one) => !valueOf(one)).map(({ name }) => name));
  if (lacking.size > 0) {
    throw invalidOptionsError([`set ${[...lacking].join(', ')} in .env or in the environment`]);
  }
  declareSecrets(sources.map(({ name }) => [name, variableOf(name)]));
  const resolved = programs.map(([name, program]) => {
    const env = maskedValue(program.env, (text) => resolveSecrets(text, valueOf));
    return [name, env === undefined ? program : { ...program, env }];
  });
  return { ...data, programs: Object.fromEntries(resolved) as unknown };
}

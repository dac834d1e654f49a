/** Turns the phases of a test into keys of its scenario. */
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { clientFile } from '../programs/index.ts';
import { mistakes, type CheckedOptions } from './options.ts';

interface PhaseKeys {
  readonly client?: string;
  readonly clients?: number;
}

/** Files are named from `folder`. */
export async function phasesOf(options: CheckedOptions, folder: string): Promise<PhaseKeys> {
  const { client, clients } = options;
  return {
    ...(client !== undefined && { client: await clientPath(client, folder) }),
    ...(clients !== undefined && { clients }),
  };
}

async function clientPath(client: NonNullable<CheckedOptions['client']>, folder: string) {
  const file =
    typeof client === 'string' ? resolve(folder, client) : await clientFile(String(client), folder);
  if (typeof file !== 'string') throw mistakes(file.map((problem) => `client: ${problem}`));
  if (!existsSync(file)) throw mistakes([`client: there is no file ${relative('.', file)}`]);
  const path = relative(folder, file).replaceAll('\\', '/');
  return path.startsWith('../') ? path : `./${path}`;
}

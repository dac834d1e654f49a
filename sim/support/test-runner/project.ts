/** What a project declares and has installed. */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { decodeText } from '../io/index.ts';

export interface Manifest {
  readonly type?: string;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: object;
  readonly devDependencies?: object;
  readonly jest?: unknown;
}

/** Empty if the folder has no readable package.json. */
export function readManifest(folder: string): Manifest {
  try {
    const text = decodeText(readFileSync(join(folder, 'package.json')));
    return { ...(JSON.parse(text) as Manifest) };
  } catch {
    return {};
  }
}

export function declares({ dependencies, devDependencies }: Manifest, name: string): boolean {
  return Object.hasOwn({ ...dependencies, ...devDependencies }, name);
}

/** Whether modules in the folder can import a package. pnpm's NODE_PATH serves only `require`. */
export function isInstalled(folder: string, name: string): boolean {
  if (existsSync(join(folder, 'node_modules', name.replace(/(?!^)@.*/, '')))) return true;
  const above = resolve(folder, '..');
  return above !== resolve(folder) && isInstalled(above, name);
}

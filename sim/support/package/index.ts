/** The location and version of the Schism package. */
import { readFileSync } from 'node:fs';
import { packageRoot } from './root.ts';

export { framesIn, frameText, inSource, isInOurs, type Frame } from './frames.ts';
export { installOnDemand, pageOnDemand } from './on-demand.ts';
export { packageRoot };

export function packageVersion(): string {
  const text = readFileSync(new URL('package.json', packageRoot()), 'utf8');
  return (JSON.parse(text) as { version: string }).version;
}

export interface Bundle {
  /** The folder of the entry files. */
  readonly folder: URL;
  /** The exports of an entry, by its source path without the extension. */
  load(name: string): unknown;
}

/** A parameter of the bundle (load.ts). Separate modules do not have it. */
declare const schismBundle: Bundle | undefined;
const bundle = typeof schismBundle === 'undefined' ? null : schismBundle;

/**
 * The file that starts a module in a new thread or process. Null when running from the sources,
 * unless Schism's own tests name a bundle of those, from which a worker starts much faster.
 */
export function entryFile(source: string): URL | null {
  const entry = source.replace(/\.ts$/, '.js');
  if (bundle === null && import.meta.url.endsWith('.ts')) {
    const folder = process.env['SCHISM_TEST_BUNDLE'];
    return folder === undefined ? null : new URL(entry, folder);
  }
  return new URL(entry, bundle?.folder ?? new URL('dist/', packageRoot()));
}

/** Imports an entry of the bundle, such as a module that exports a `task`, by its source path. */
export async function importOwn(source: string): Promise<unknown> {
  if (bundle !== null) return bundle.load(source.replace(/\.ts$/, ''));
  return import(new URL(source, packageRoot()).href);
}

/** Installs the packages that slow tests need, and bundles the sources for their workers. */
import { pathToFileURL } from 'node:url';
import type { TestProject } from 'vitest/node';
import { currentBundle } from '../../scripts/bundle/current.mjs';
import { installExtras } from '../../scripts/extras.mjs';

export async function setup({ config }: TestProject): Promise<void> {
  installExtras();
  const folder = await currentBundle();
  if (folder === null) return;
  config.env = { ...config.env, SCHISM_TEST_BUNDLE: pathToFileURL(`${folder}/`).href };
}

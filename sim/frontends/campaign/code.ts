/** Code fingerprints. A seed reproduces a run only with the same code. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { extname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'esbuild';
import { codeNamedIn } from '../../load/registry/index.ts';
import { CampaignError, digest, type Manifest } from './records.ts';

let own: string | undefined;

/** Hashes Schism's files, because a checkout can change while its version number stays the same. */
export function engineCode(): string {
  const self = fileURLToPath(import.meta.url);
  const filesOf = (name: string) => {
    const folder = join(self, '../../../..', name);
    const all = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    return all.filter((file) => extname(file) === extname(self)).map((file) => join(folder, file));
  };
  return (own ??= fingerprint(['sim', 'protocols', 'invariants'].flatMap(filesOf)));
}

/**
 * Hashes a scenario, the files that it names, their imports, and the versions of imported packages.
 */
export async function scenarioCode(file: string): Promise<string> {
  const files = new Set([resolve(file)]);
  const entryPoints = await codeNamedIn(readFileSync(file, 'utf8'), file);
  if (entryPoints.length > 0) {
    const { build } = await import('esbuild');
    const output = { bundle: true, write: false, outdir: '.', entryNames: '[hash]' };
    const plugins = [recordFiles(files)];
    const how = { platform: 'node', format: 'esm', logLevel: 'silent' } as const;
    // Compile errors are reported when the scenario is opened. Its files are already recorded.
    await build({ ...output, ...how, entryPoints, plugins }).catch(() => {});
  }
  return fingerprint([...files]);
}

/** Throws if the code in this folder differs from the code that the campaign started with. */
export async function checkCode(manifest: Manifest, targets = manifest.targets): Promise<void> {
  const problems = engineCode() === manifest.engine ? [] : ['the version of Schism differs'];
  for (const { file, code } of targets) {
    if (!existsSync(file)) problems.push(`${file} does not exist, relative to this folder`);
    else if ((await scenarioCode(file)) !== code) {
      problems.push(`${file}, or code that it uses, has changed`);
    }
  }
  if (problems.length === 0) return;
  const { id, commit } = manifest;
  const which =
    commit?.isClean === true ? `commit ${commit.hash.slice(0, 10)}` : 'the original code';
  throw new CampaignError(
    `campaign ${id} was started with different code:\n  ${problems.join('\n  ')}\n` +
      `Check out ${which}, or start a new campaign.`,
  );
}

/** Records the loaded files. An installed package is represented by its package.json. */
function recordFiles(files: Set<string>): Plugin {
  return {
    name: 'recordFiles',
    setup(build) {
      build.onResolve({ filter: /^schism(\/|$)/ }, () => ({ external: true }));
      build.onLoad({ filter: /./, namespace: 'file' }, ({ path }) => {
        const [root] = /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(path) ?? [];
        const about = root === undefined ? '' : join(root, 'package.json');
        files.add(existsSync(about) ? about : path);
        return root === undefined ? undefined : { contents: '' };
      });
    },
  };
}

/** The fingerprint ignores file paths and line endings. */
function fingerprint(files: readonly string[]): string {
  // latin1 preserves every byte. A WebAssembly module is not valid UTF-8.
  const digests = files.map((file) =>
    digest(readFileSync(file, 'latin1').replaceAll('\r\n', '\n')),
  );
  return digest(digests.toSorted().join());
}

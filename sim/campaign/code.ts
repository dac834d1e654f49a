/** Fingerprints of code: a seed means the same run only where the code is the same. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { extname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'esbuild';
import { codeNamedIn } from '../registry/index.ts';
import { CampaignError, digest, type Manifest } from './records.ts';

let own: string | undefined;

/** Of Schism's files, not of its version number: a checkout changes and keeps its number. */
export function engineCode(): string {
  const self = fileURLToPath(import.meta.url);
  const filesOf = (name: string) => {
    const folder = join(self, '../../..', name);
    const all = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    return all.filter((file) => extname(file) === extname(self)).map((file) => join(folder, file));
  };
  return (own ??= fingerprint(['sim', 'protocols', 'invariants'].flatMap(filesOf)));
}

/** Of a scenario, the files that it names, all that those import, and their packages' versions. */
export async function scenarioCode(file: string): Promise<string> {
  const files = new Set([resolve(file)]);
  const entryPoints = await codeNamedIn(readFileSync(file, 'utf8'), file);
  if (entryPoints.length > 0) {
    const { build } = await import('esbuild');
    const output = { bundle: true, write: false, outdir: '.', entryNames: '[hash]' };
    const plugins = [noting(files)];
    const how = { platform: 'node', format: 'esm', logLevel: 'silent' } as const;
    // What does not compile is told when the scenario is opened; its files have been noted.
    await build({ ...output, ...how, entryPoints, plugins }).catch(() => {});
  }
  return fingerprint([...files]);
}

/** Throws unless the code in this folder is that with which the campaign began. */
export async function checkCode(manifest: Manifest, targets = manifest.targets): Promise<void> {
  const problems = engineCode() === manifest.engine ? [] : ['Schism itself is another version'];
  for (const { file, code } of targets) {
    if (!existsSync(file)) problems.push(`there is no ${file}, seen from this folder`);
    else if ((await scenarioCode(file)) !== code) {
      problems.push(`${file}, or code that it names, is another version`);
    }
  }
  if (problems.length === 0) return;
  const { id, commit } = manifest;
  const which = commit?.isClean === true ? `commit ${commit.hash.slice(0, 10)}` : 'that code';
  throw new CampaignError(
    `campaign ${id} began with other code:\n  ${problems.join('\n  ')}\n` +
      `Check out ${which}, or start a new campaign.`,
  );
}

/** Notes the files that are loaded. An installed package counts by its package.json alone. */
function noting(files: Set<string>): Plugin {
  return {
    name: 'noting',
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

/** Neither the place of a checkout counts, nor the line ends that it has given its files. */
function fingerprint(files: readonly string[]): string {
  // Byte by byte: a compiled core is no UTF-8.
  const digests = files.map((file) =>
    digest(readFileSync(file, 'latin1').replaceAll('\r\n', '\n')),
  );
  return digest(digests.toSorted().join());
}

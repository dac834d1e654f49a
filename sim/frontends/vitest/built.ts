/** Recognises the output of a compiler. Its sources are unknown, so any change may affect it. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { isFile, relativePath } from '../../support/io/index.ts';
import { isCode } from './imports.ts';

const BUILD_FOLDER = /(?:^|[\\/])(?:dist|build)[\\/]/;

export function hasBuiltCode(paths: Iterable<string>, cwd: string): boolean {
  const files = [...paths].filter((path) => isCode(path) && isFile(path));
  return (
    files.some((file) => BUILD_FOLDER.test(relativePath(cwd, file)) || hasSourceMap(file)) ||
    gitIgnoresAny(files, cwd)
  );
}

function hasSourceMap(file: string): boolean {
  return isFile(`${file}.map`) || /^\/\/# sourceMappingURL=/m.test(readFileSync(file, 'utf8'));
}

/** False without git, or outside a repository. */
function gitIgnoresAny(files: readonly string[], cwd: string): boolean {
  if (files.length === 0) return false;
  const options = { cwd, input: files.join('\0'), encoding: 'utf8' } as const;
  return Boolean(spawnSync('git', ['check-ignore', '--stdin', '-z'], options).stdout);
}

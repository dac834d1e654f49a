/** Fetches a build of a server into the user's cache. Nothing is installed on the system. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/** `file`: the executable within the package. */
export type Build = { readonly file: string } & (
  | { readonly conda: string }
  | { readonly debian: string; readonly package: string }
);

const KEYS = '/usr/share/keyrings/debian-archive-keyring.gpg';

function unpack(suite: string, name: string, cwd: string): void {
  mkdirSync(join(cwd, 'lists/partial'), { recursive: true });
  const apt = (...args: string[]) => execFileSync('apt-get', args, { cwd, encoding: 'utf8' });
  const [mirror] = apt('indextargets', '--format', '$(REPO_URI)', 'Label: Debian').split('\n');
  writeFileSync(join(cwd, 'sources.list'), `deb [signed-by=${KEYS}] ${mirror} ${suite} main\n`);
  const own = [
    'Etc::sourceparts=-',
    `Etc::sourcelist=${cwd}/sources.list`,
    `State::lists=${cwd}/lists`,
    `Cache=${cwd}`,
  ].flatMap((option) => ['-o', `Dir::${option}`]);
  apt(...own, 'update');
  apt(...own, 'download', `${name}/${suite}`);
  for (const file of readdirSync(cwd).filter((one) => one.endsWith('.deb')))
    execFileSync('dpkg', ['-x', file, '.'], { cwd });
}

export function executableOf(build: Build): string {
  const name =
    'conda' in build ? build.conda.replace('=', '-') : `${build.package}-${build.debian}`;
  const prefix = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), `schism-${name}`);
  const path = join(prefix, build.file);
  if (existsSync(path)) return path;
  if ('debian' in build) unpack(build.debian, build.package, prefix);
  else
    execFileSync('micromamba', ['create', '-qy', '-p', prefix, '-c', 'conda-forge', build.conda]);
  return path;
}

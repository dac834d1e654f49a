/** The empty cluster from which every server starts. */
import { spawnSync } from 'node:child_process';
import { cpSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { cachedPath, hash, ServerError } from './cache.ts';
import type { Installation } from './installation.ts';
import { serverUser } from './supervisor.ts';

/** The superuser and the database of a new cluster. */
export const DEFAULT_NAME = 'postgres';

const LOCALE = '-E UTF8 --locale=C --lc-ctype=C.UTF-8';
const INITDB = `-U ${DEFAULT_NAME} -A trust ${LOCALE} --no-sync --wal-segsize=1`.split(' ');

/** The cached cluster; it is built in `folder`, which the server's user owns, if there is none. */
export function clusterTemplate({ bin, version }: Installation, folder: string): string {
  const { size, mtimeMs } = statSync(join(bin, 'postgres'));
  const run = (program: string, args: readonly string[]) => {
    const how = { ...serverUser, cwd: folder, env: { TZ: 'UTC' } };
    const { status, stderr, error } = spawnSync(join(bin, program), args, how);
    const complaint = /(?:error|ERROR|FATAL): .*/.exec(String(stderr))?.[0] ?? error?.message;
    if (status === 0 && !String(stderr).includes('ERROR')) return;
    const remedy =
      serverUser === null
        ? 'reinstall Postgres'
        : `under root it runs as 'nobody', which needs access to ${bin} and ${dirname(folder)}`;
    throw new ServerError(`${join(bin, program)} failed: ${complaint}; ${remedy}`);
  };
  return cachedPath(`postgres-${version}-${hash([bin, size, mtimeMs, INITDB])}`, (path) => {
    run('initdb', ['-D', 'new', ...INITDB]);
    cpSync(join(folder, 'new'), path, { recursive: true });
  });
}

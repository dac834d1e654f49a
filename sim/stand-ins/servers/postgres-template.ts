/** The empty cluster from which every server starts, with its roles and permissions. */
import { spawnSync } from 'node:child_process';
import { cpSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { cachedPath, hash, ServerError } from './cache.ts';
import type { Installation } from './installation.ts';
import { serverUser } from './supervisor.ts';

/** The superuser. Only the setup connects as it. */
export const ADMIN = 'schism_admin';
/** The role of programs, and the database that it owns. */
export const OWNER = 'postgres';

const LOCALE = '-E UTF8 --locale=C --lc-ctype=C.UTF-8';
const INITDB = `-U ${ADMIN} -A trust ${LOCALE} --no-sync --wal-segsize=1`.split(' ');

const ROLES = [
  `CREATE ROLE ${OWNER} LOGIN CREATEDB CREATEROLE BYPASSRLS`,
  `ALTER DATABASE ${OWNER} OWNER TO ${OWNER}`,
  `GRANT pg_signal_backend, pg_checkpoint, pg_read_all_stats TO ${OWNER}`,
  `GRANT SET ON PARAMETER deadlock_timeout, session_replication_role TO ${OWNER}`,
  // In version 15, a role that creates roles could grant itself these.
  'DELETE FROM pg_authid WHERE rolname IN ' +
    "('pg_read_server_files', 'pg_write_server_files', 'pg_execute_server_program')",
];

/** The cached cluster; it is built in `folder`, which the server's user owns, if there is none. */
export function clusterTemplate({ bin, version }: Installation, folder: string): string {
  const { size, mtimeMs } = statSync(join(bin, 'postgres'));
  const run = (program: string, args: readonly string[], input = '') => {
    const how = { ...serverUser, cwd: folder, env: { TZ: 'UTC' }, input };
    const { status, stderr, error } = spawnSync(join(bin, program), args, how);
    const complaint = /(?:error|ERROR|FATAL): .*/.exec(String(stderr))?.[0] ?? error?.message;
    if (status === 0 && !String(stderr).includes('ERROR')) return;
    const remedy =
      serverUser === null
        ? 'reinstall Postgres'
        : `under root it runs as 'nobody', which needs access to ${bin} and ${dirname(folder)}`;
    throw new ServerError(`${join(bin, program)} failed: ${complaint}; ${remedy}`);
  };
  return cachedPath(`postgres-${version}-${hash([bin, size, mtimeMs, INITDB, ROLES])}`, (path) => {
    run('initdb', ['-D', 'new', ...INITDB]);
    run('postgres', ['--single', '-F', '-D', 'new', OWNER], `${ROLES.join('\n')}\n`);
    cpSync(join(folder, 'new'), path, { recursive: true });
  });
}

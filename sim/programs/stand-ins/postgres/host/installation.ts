/** Finds the Postgres server that is installed on this machine. */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import which from 'which';

export interface Installation {
  readonly bin: string;
  /** `15.18`. */
  readonly version: string;
  readonly major: number;
}

const [OLDEST, NEWEST] = [15, 18];
const DEBIAN = '/usr/lib/postgresql';

export const HOW_TO_INSTALL =
  `install Postgres ${OLDEST} to ${NEWEST} and a C compiler on Linux ` +
  '(apt-get install postgresql gcc libc6-dev), or set SCHISM_POSTGRES to its bin folder';

const found = new Map<string, Installation | string>();

/**
 * The server in `bin`, or else the first one on this machine. A string explains why there is none.
 */
export function findInstallation(bin?: string): Installation | string {
  const key = `${bin} ${process.env['PATH']}`;
  const known = found.get(key) ?? search(bin);
  found.set(key, known);
  return known;
}

export function isSupportedPlatform(): boolean {
  return process.platform === 'linux' && ['x64', 'arm64'].includes(process.arch);
}

function search(bin: string | undefined): Installation | string {
  if (!isSupportedPlatform()) {
    return `the real server cannot be simulated on ${process.platform} ${process.arch}`;
  }
  let problem = bin === undefined ? 'no Postgres server is installed' : `no server is in ${bin}`;
  for (const folder of bin === undefined ? usualFolders() : [resolve(bin)]) {
    if (!existsSync(join(folder, 'postgres'))) continue;
    const real = dirname(realpathSync(join(folder, 'postgres')));
    if (!existsSync(join(real, 'initdb'))) continue;
    const [, version = 'of an unknown version', major] =
      /\(PostgreSQL\) ((\d+)\S*)/.exec(output(join(real, 'postgres'), '--version')) ?? [];
    if (Number(major) >= OLDEST && Number(major) <= NEWEST) {
      return { bin: real, version, major: Number(major) };
    }
    problem = `Postgres ${version} in ${folder} is not supported`;
  }
  return problem;
}

function* usualFolders(): Generator<string> {
  const configured = output('pg_config', '--bindir');
  if (configured !== '') yield configured;
  yield* which.sync('postgres', { all: true, nothrow: true })?.map(dirname) ?? [];
  const versions = existsSync(DEBIAN) ? readdirSync(DEBIAN) : [];
  for (const version of versions.toSorted((a, b) => Number(b) - Number(a))) {
    yield join(DEBIAN, version, 'bin');
  }
}

function output(program: string, argument: string): string {
  try {
    return execFileSync(program, [argument], { encoding: 'utf8', stdio: 'pipe' }).trim();
  } catch {
    return '';
  }
}

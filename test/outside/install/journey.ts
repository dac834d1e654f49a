/**
 * A project in which a test follows a page. It copies the shared install, starts commands without
 * `npx`, and makes fewer runs. In the soak it does everything as printed.
 */
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { amount, isSoak } from '../../helpers/amount.ts';
import { copyInstalled } from './installed.ts';
import { checkout, Project, tarball, type Env } from './project.ts';

/** The checkout has these, and no simulated program imports them, so a link will do. */
const LINKED = ['vitest', '@types/node', '@electric-sql/pglite'];
const RUNS = /(?<=\b(?:runs|numRuns): |--runs )[\d_]+/g;

/** A search of Raft with far fewer runs is inconclusive, because none of them tests liveness. */
export const RAFT_RUNS = 100;

type Versions = Record<string, string>;
interface Manifest {
  readonly dependencies?: Versions;
  readonly devDependencies?: Versions;
}

/** A command or a file with at most this many runs in each search. */
export function shortened(text: string, runs: number): string {
  expect(text.match(RUNS), `no number of runs in: ${text}`).not.toBeNull();
  const fewer = (printed: string) => String(Math.min(runs, Number(printed.replaceAll('_', ''))));
  return amount(text.replaceAll(RUNS, fewer), text);
}

export class Journey extends Project {
  override async run(command: string, code = 0, env: Env = {}): Promise<string> {
    if (isSoak) return super.run(command.replace(/\/path\/to\/\S+\.tgz/, tarball), code, env);
    const [, specs] = /^npm install(?: --save-dev)? ([^#\n]+)(?:#.*)?\n?$/.exec(command) ?? [];
    if (specs !== undefined) return this.install(specs.trim().split(' '));
    const direct = command.replaceAll(/\bnpx --no (?:-- )?/g, 'node_modules/.bin/');
    return super.run(direct, code, env);
  }

  /** For a page that begins after the install. */
  async installSchism(): Promise<void> {
    await this.run('npm install --save-dev /path/to/schism.tgz');
  }

  shorten(file: string, runs: number): void {
    this.write(file, shortened(this.read(file), runs));
  }

  /** Like npm, provides only what the command or the manifest names. */
  private async install(specs: readonly string[]): Promise<string> {
    const manifest = JSON.parse(this.read('package.json')) as Manifest;
    const added = Object.fromEntries(specs.map(nameAndVersion));
    const devDependencies = { ...manifest.devDependencies, ...added };
    this.write('package.json', JSON.stringify({ ...manifest, devDependencies }));
    if ('schism' in added) copyInstalled(this.folder);

    const fetched: string[] = [];
    const wanted = { ...manifest.dependencies, ...devDependencies };
    for (const [name, version] of Object.entries(wanted)) {
      if (this.has(name, version)) continue;
      if (LINKED.includes(name) && checkout.has(name, version)) this.link(name);
      else fetched.push(`${name}@${version}`);
    }
    return fetched.length === 0 ? '' : this.fetch(fetched);
  }

  private link(name: string): void {
    for (const entry of [name, `.bin/${name}`]) {
      const target = join(checkout.folder, 'node_modules', entry);
      if (existsSync(target)) symlinkSync(target, this.vacate(entry));
    }
  }

  /** Runs npm in another folder, because here it would install Schism again. */
  private async fetch(specs: readonly string[]): Promise<string> {
    const other = new Project();
    const quoted = specs.map((spec) => `"${spec}"`).join(' ');
    const printed = await other.run(`npm install ${quoted}`, 0, this.env);
    const modules = join(other.folder, 'node_modules');
    for (const entry of entriesOf(modules)) renameSync(join(modules, entry), this.vacate(entry));
    return printed;
  }

  /** Makes room for an entry of `node_modules`, and returns its path. */
  private vacate(entry: string): string {
    const path = join(this.folder, 'node_modules', entry);
    rmSync(path, { recursive: true, force: true });
    mkdirSync(dirname(path), { recursive: true });
    return path;
  }
}

function nameAndVersion(spec: string): [string, string] {
  if (spec.endsWith('.tgz')) return ['schism', '*'];
  const [name = '', version = '*'] = spec.split(/(?!^)@/);
  return [name, version];
}

/** The packages and commands in a `node_modules`. */
function entriesOf(modules: string): string[] {
  return readdirSync(modules).flatMap((name) =>
    name === '.bin' || name.startsWith('@')
      ? readdirSync(join(modules, name)).map((inner) => `${name}/${inner}`)
      : [name],
  );
}

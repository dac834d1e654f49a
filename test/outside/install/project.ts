/** A user's project in an empty folder, and the package as a tarball or a git repository. */
import { exec } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, inject, vi } from 'vitest';
import { blocks as blocksIfAny } from '../../readme/blocks.ts';

const root = join(import.meta.dirname, '../../..');
const scratch = realpathSync(mkdtempSync(join(tmpdir(), 'schism-install-')));
vi.setConfig({ testTimeout: 900_000, hookTimeout: 900_000 });
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

export type Env = Record<string, string | undefined>;

/**
 * A user's shell: nothing of the npm script, the test runner or the CI job that started us. Only
 * `VITEST` stays, so that Schism starts no threads for cores that other tests use.
 */
const ours =
  /^(?:npm_(?:life|package|command|config_lo[cg])|VITEST_|GITHUB|NODE_(?:ENV|PATH)$|CI$)/;
const shell: Env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !ours.test(name))),
  PATH: process.env['PATH']
    ?.split(delimiter)
    .filter((path) => !path.endsWith('.bin'))
    .join(delimiter),
  NO_COLOR: '1',
  // Less garbage collection in tsc and esbuild.
  GOGC: '300',
  GOMEMLIMIT: '3GiB',
  npm_config_audit: 'false',
  npm_config_fund: 'false',
  npm_config_prefer_offline: 'true',
  npm_config_update_notifier: 'false',
};

export class Project {
  readonly folder: string;
  readonly env: Env = { ...shell };

  constructor(folder: string = mkdtempSync(join(scratch, 'my projéct '))) {
    this.folder = folder;
    if (folder !== root) this.write('package.json', '{ "name": "mine", "private": true }\n');
  }

  read(file: string): string {
    return readFileSync(join(this.folder, file), 'utf8');
  }

  write(file: string, text: string): void {
    mkdirSync(dirname(join(this.folder, file)), { recursive: true });
    writeFileSync(join(this.folder, file), text);
  }

  /** Replaces text that has to be in the file. */
  edit(file: string, before: string | RegExp, after: string): void {
    const text = this.read(file);
    expect(before).not.toBe('');
    expect(text, file).toMatch(before);
    this.write(
      file,
      text.replace(before, () => after),
    );
  }

  /** Whether a package is installed in this version; `*` stands for any. */
  has(name: string, version: string): boolean {
    const manifest = `node_modules/${name}/package.json`;
    if (!existsSync(join(this.folder, manifest))) return false;
    return version === '*' || version === JSON.parse(this.read(manifest)).version;
  }

  /** All that a command prints; it has to end with `code`. */
  async run(command: string, code = 0, env: Env = {}): Promise<string> {
    expect(command.trim(), 'the page or output has no such command').not.toBe('');
    const options = { cwd: this.folder, env: { ...this.env, ...env }, maxBuffer: Infinity };
    const [status, text] = await new Promise<[unknown, string]>((done) => {
      exec(command, options, (error, out, err) =>
        done([error === null ? 0 : error.code, out + err]),
      );
    });
    expect(status, `${command}\n${text}`).toBe(code);
    return text;
  }
}

export const checkout = new Project(root);

/** The command of a package in scripts/tools/. */
export const tool = (path: string) => `node "${join(root, 'scripts/tools/node_modules', path)}"`;

/** The code blocks of one language in a page, which has to have some. */
export function blocks(page: string, language: string): string[] {
  const found = blocksIfAny(page, language);
  if (found.length === 0) throw new Error(`${page} has no block of ${language}`);
  return found;
}

/** Packages at the versions with which this repository is tested. */
export function pinned(...names: string[]): string {
  const lock = JSON.parse(checkout.read('package-lock.json')) as { packages: Record<string, Env> };
  return names
    .map((name) => `${name}@${lock.packages[`node_modules/${name}`]?.['version']}`)
    .join(' ');
}

/** The packed package, from setup.ts. */
export const tarball = inject('tarball');

/** Copies the sources as they are now, committed or not, without anything that git ignores. */
export async function copySources(folder: string): Promise<void> {
  const listed = await checkout.run('git ls-files -z --cached --others --exclude-standard');
  for (const file of listed.split('\0')) {
    if (file !== '' && existsSync(join(root, file))) cpSync(join(root, file), join(folder, file));
  }
}

/** An empty repository that borrows the checkout's objects, so that adding files writes few. */
export async function initGit(project: Project): Promise<void> {
  await project.run('git init --quiet');
  const objects = await checkout.run('git rev-parse --path-format=absolute --git-path objects');
  project.write('.git/objects/info/alternates', objects);
}

/** URL and commit of a repository with a copy of the sources. */
export async function repository(): Promise<string> {
  const copy = new Project(join(scratch, 'schism.git'));
  await initGit(copy);
  const author = '-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false';
  await copy.run(`git add -A && git ${author} commit -qm sources`, 0, {
    GIT_DIR: join(copy.folder, '.git'),
    GIT_WORK_TREE: root,
  });
  const commit = await copy.run('git rev-parse HEAD');
  return `git+${pathToFileURL(copy.folder).href}#${commit.trim()}`;
}

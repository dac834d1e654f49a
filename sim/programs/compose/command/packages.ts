/** What npm, Yarn and pnpm would run: scripts of package.json, and programs of packages. */
import { realpathSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { isFile } from '../../../support/io/index.ts';
import { hint } from '../../../scenario/index.ts';
import { lineAt, own, readText, shown } from '../findings.ts';
import type { Call, Shell } from './state.ts';
import { takeFlags, valuesOf } from './flags.ts';
import { CommandError, joinWords } from './words.ts';
import { findWorkspace } from './workspaces.ts';

interface Manifest {
  readonly name?: unknown;
  readonly version?: unknown;
  readonly main?: unknown;
  readonly scripts?: Readonly<Record<string, unknown>>;
  readonly [key: string]: unknown;
}

/** The object in a JSON file; null if there is no file. */
export function manifestIn(file: string | undefined): Manifest | null {
  const text = file === undefined ? null : readText(file);
  if (file === undefined || text === null) return null;
  try {
    return { ...(JSON.parse(text) as object) };
  } catch (error) {
    const offset = Number(/position (\d+)/.exec((error as Error).message)?.[1] ?? 0);
    throw new CommandError(`${shown(file)}:${lineAt(text, offset)} is not valid JSON`);
  }
}

const upFrom = (folder: string): string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...upFrom(dirname(folder))];

/** The file behind `node_modules/.bin/name`. */
export function findBin(name: string, folders: readonly string[]): string | undefined {
  const link = folders
    .flatMap(upFrom)
    .map((folder) => join(folder, 'node_modules', '.bin', name))
    .find(isFile);
  if (link === undefined) return undefined;
  const file = realpathSync(link);
  // pnpm, and npm on Windows, write a shell script in place of a link.
  const target = /"\$basedir\/(\.\.\/[^"]+)"\s+"\$@"/.exec(readText(file) ?? '')?.[1];
  return target === undefined ? file : resolve(dirname(file), target);
}

const WITH_VALUE = /^(?:-[CwFp]|--(?:prefix|cwd|dir|workspace|filter|package|loglevel))$/;
const INSTALLS = /^(?:i|install|ci|add|rebuild|prune|cache|config|audit|)$/;

/** `manager` is npm, yarn or pnpm. */
export function runManager(manager: string, args: readonly string[], given: Call, shell: Shell) {
  let [flags, words] = takeFlags(args, WITH_VALUE);
  if (manager === 'yarn' && words[0] === 'workspace') {
    [flags, words] = [[['--workspace', words[1] ?? '']], words.slice(2)];
  }
  const [verb = ''] = words;
  if (INSTALLS.test(verb)) return void shell.skip(manager, [verb]);
  const isExec = /^(?:exec|x|dlx)$/.test(verb);
  const isRun = /^run(?:-script)?$/.test(verb);
  const [more, [name = '', ...after]] = takeFlags(words.slice(isExec || isRun ? 1 : 0), WITH_VALUE);
  flags = [...flags, ...more];
  let rest = after[0] === '--' ? after.slice(1) : after;
  if (manager === 'npm' && !isExec) {
    // npm takes the flags before `--` for itself.
    const end = after.includes('--') ? after.indexOf('--') : after.length;
    const [mine, others] = takeFlags(after.slice(0, end), WITH_VALUE);
    flags = [...flags, ...mine];
    rest = [...others.filter((word) => !word.startsWith('-')), ...after.slice(end + 1)];
  }
  const [folder = '.'] = valuesOf(flags, /^(?:-C|--(?:prefix|cwd|dir))$/);
  const [workspace] = valuesOf(flags, /^(?:-[wF]|--(?:workspace|filter))$/);
  let call = { ...given, cwd: resolve(given.cwd, folder) };
  if (workspace !== undefined) call = { ...call, cwd: workspaceIn(workspace, call, shell) };
  if (/^build(?::|$)/.test(name)) return void shell.skip(manager, ['build']);
  const has = own(packageOf(call, shell)?.manifest.scripts ?? {}, name) !== undefined;
  if (!has && flags.some(([flag]) => flag === '--if-present')) return undefined;
  const isBin =
    manager !== 'npm' &&
    !has &&
    (name === 'node' || findBin(name, shell.folders(call)) !== undefined);
  if (isExec || isBin) return void shell.run([name.replace(/(?<=.)@[^/]*$/, ''), ...rest], call);
  return runPackageScript(name, rest, call, shell, { hasHooks: true });
}

function workspaceIn(name: string, call: Call, shell: Shell): string {
  for (const root of shell.folders(call)) {
    const found = findWorkspace(name, root);
    if (found !== undefined) return resolve(call.cwd, relative(root, found));
  }
  throw new CommandError(`there is no workspace ${name}`);
}

function packageOf(call: Call, shell: Shell) {
  for (const cwd of upFrom(call.cwd)) {
    const file = shell.find('package.json', { cwd });
    if (file !== undefined) return { cwd, file, manifest: manifestIn(file) as Manifest };
  }
  return null;
}

/** `hasHooks`: the scripts `preNAME` and `postNAME` run too. */
export function runPackageScript(
  name: string,
  args: readonly string[],
  call: Call,
  shell: Shell,
  { hasHooks }: { readonly hasHooks: boolean },
): void {
  const found = packageOf(call, shell);
  if (found === null) throw new CommandError(`there is no package.json with a script "${name}"`);
  const { cwd, file, manifest } = found;
  const hasServer = shell.find('server.js', { cwd }) !== undefined;
  const scripts = { ...(hasServer && { start: 'node server.js' }), ...manifest.scripts };
  if (typeof own(scripts, name) !== 'string') {
    const near = hint(name, Object.keys(scripts), 'it has');
    throw new CommandError(`${shown(file)} has no script "${name}"${near}`);
  }
  const text = readText(file) ?? '';
  for (const event of hasHooks ? [`pre${name}`, name, `post${name}`] : [name]) {
    const script = own(scripts, event);
    if (typeof script !== 'string') continue;
    const offset = text.indexOf(JSON.stringify(event), text.indexOf('"scripts"'));
    const env = {
      ...call.env,
      npm_lifecycle_event: event,
      ...(typeof manifest.name === 'string' && { npm_package_name: manifest.name }),
      ...(typeof manifest.version === 'string' && { npm_package_version: manifest.version }),
    };
    const place = `${shown(file)}:${lineAt(text, Math.max(offset, 0))}`;
    shell.line(event === name ? `${script} ${joinWords(args)}` : script, { env, cwd, place });
  }
}

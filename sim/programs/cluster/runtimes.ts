/** Chooses what runs a user's program: the simulated Node.js, the real one, or only Linux. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import type { Step } from '../compose/index.ts';
import { derivedFiles, isForLinux, linuxExecutable, realCommand } from '../linux/index.ts';
import { isWithin, USUAL_PATH, withOwnCode, withoutProject, type Missing } from '../linux/index.ts';
import { BundleError, type End, type Executable, type Placed } from '../machine/index.ts';
import { compileCommand, compileProgram, EXIT, foldersOf, nodeOptionsFor } from '../node/index.ts';
import { derivationOf, derivedText, sourceOf, type Exit } from '../node/index.ts';
import { isFilePath, type ProgramConfig } from '../../scenario/index.ts';

type Mounts = readonly { readonly path: string; readonly source?: string | undefined }[];

interface Own {
  readonly program: string;
  readonly config: ProgramConfig;
  readonly file: string;
  /** The file as messages name it. */
  readonly name: string;
  /** Set for a command, and for a file with a `cwd` or a container. */
  readonly steps: readonly Step[] | undefined;
  readonly mounts: Mounts;
}

export async function ownExecutable(own: Own): Promise<Executable> {
  const { program, config, file, name, steps, mounts } = own;
  const { env, args, runtime } = config;
  if (isFilePath(config.run) && isForLinux(file)) {
    if (runtime !== undefined)
      throw new BundleError(`${program}: ${name} is not JavaScript, so it has no runtime`);
    const [step] = steps ?? [];
    if (step === undefined) return linuxExecutable(file, name, env);
    const cwd = realpathSync(step.cwd);
    const place = { cwd, layout: hostLayout(mounts, cwd, file) };
    return { ...(await linuxExecutable(file, name, env, place)), given: { env, args: step.args } };
  }
  // A command's processes share a disk, so all of them run on Linux if one has to.
  if (runtime === undefined && steps?.some(({ isInstalled }) => isInstalled) !== true)
    return steps === undefined ? compileProgram(file, { env, args }) : compileCommand(steps);
  const all = [];
  for (const step of steps ?? [{ file, args, env, preloads: [], cwd: foldersOf(file)[0] }]) {
    const start =
      'isInstalled' in step ? installed(step, mounts) : onRealNode(step, program, mounts);
    all.push({ ...(await start), onFailure: step.onFailure });
  }
  return { ...(all.pop() as Executable), before: all };
}

async function installed({ file, args, env, ...step }: Step, mounts: Mounts): Promise<Executable> {
  const cwd = realpathSync(step.cwd);
  const real = realCommand(file, cwd);
  const place = { cwd, layout: hostLayout(mounts, cwd, real) };
  return { ...(await linuxExecutable(real, basename(file), env, place)), given: { env, args } };
}

/** `/app` and the paths of its container link to the project. */
function hostLayout(mounts: Mounts, root: string, executable: string): Placed[] {
  const hides = (path: string) =>
    [root, executable].some((one) => `${one}/`.startsWith(`${path}/`));
  return [...mounts, { path: '/app', source: root }].flatMap(({ path, source }): Placed[] => {
    if (path.split('/').includes('node_modules') || hides(path)) return [];
    return [source !== undefined && existsSync(source) ? { path, target: source } : { path }];
  });
}

/** It is the `node` that runs Schism, for which the project's add-ons were installed. */
async function onRealNode(step: Step, program: string, mounts: Mounts): Promise<Executable> {
  if (!existsSync(step.file)) throw new BundleError(`Could not resolve "${step.file}"`);
  const cwd = realpathSync(step.cwd);
  const [root] = foldersOf(join(cwd, 'index.js'));
  Object.assign(derivedFiles, { sourceOf, textOf: derivedForNode });
  const given = nodeOptionsFor({ ...step, cwd });
  given.env.NODE_OPTIONS = withOwnCode(given.env.NODE_OPTIONS);
  const folders = [join(root, 'node_modules/.bin'), dirname(process.execPath), ...USUAL_PATH];
  const executable = await linuxExecutable(
    process.execPath,
    `${program}, with runtime: 'node',`,
    {},
    {
      cwd,
      env: { PATH: [...new Set(folders)].join(':') },
      layout: hostLayout(mounts, root, process.execPath),
      explainExit: (code, printed) => endOf(code, printed, root),
    },
  );
  return { ...executable, given };
}

/** A resolved import must not tell the node where the project or Schism lies. */
function derivedForNode(path: string): string | null {
  const [text, file] = [derivedText(path), sourceOf(path)];
  if (text === null || !derivationOf(path).startsWith('import=')) return text;
  if (sourceOf(text) !== text) return withOwnCode(text);
  const [root, ...above] = foldersOf(file);
  const near = [root, ...above.map((folder) => join(folder, 'node_modules'))];
  return near.some((folder) => isWithin(text, folder)) ? relative(dirname(file), text) : text;
}

const EXIT_REPORT = `schism: {"${EXIT}":`;
const NOT_INSTALLED = /^(?:(?:ERR_)?MODULE_NOT_FOUND|ERR_DLOPEN_FAILED)$/;
/** Packages that search for their add-on throw errors of their own. */
const NO_ADD_ON = /the bindings file|No native build|(?:find|load) native binding|"sharp" module/;

/** The same `End` as in the simulated Node.js; null if `node` has ended without a report. */
function endOf(code: number, printed: readonly string[], root: string): End | Missing | null {
  const line = printed.findLast((one) => one.includes(EXIT_REPORT));
  if (line === undefined) return null;
  const json = line.slice(line.indexOf(EXIT_REPORT) + EXIT_REPORT.length, -1);
  const { error, errorCode = '', isDone } = parsed(json);
  if (error === undefined) return { code, ...(isDone && { isDone }) };
  const lines = withoutProject(error)
    .replaceAll(/file:\/\/(?=\/)/g, '')
    .replaceAll(`${root}/`, '')
    .split('\n')
    .filter((one) => !/^ +at .*\bnode:/.test(one) && sourceOf(one) === one);
  if (!NOT_INSTALLED.test(errorCode) && !NO_ADD_ON.test(error))
    return { code, error: lines.join('\n') };
  const remedy = `Install the packages with Node.js ${process.version}, and run their scripts`;
  return { missing: `${lines[0]?.replace(/\.?(?: Tried:)?$/, '')}. ${remedy}` };
}

/** A program may print anything. */
function parsed(json: string): Exit {
  try {
    return Object(JSON.parse(json)) as Exit;
  } catch {
    return {};
  }
}

/** Resolves a command into the Node processes that it would start, one after the other. */
import { basename, isAbsolute, resolve } from 'node:path';
import which from 'which';
import { isFile, peek } from '../../../support/io/index.ts';
import { own, readText, shown, type Findings } from '../findings.ts';
import type { Written } from '../image/dockerfile.ts';
import type { Locate } from '../image/files.ts';
import { runNode } from './node.ts';
import { findBin } from './packages.ts';
import { runScript } from './shell.ts';
import { frameOf, type Call, type Frame, type Launch, type Shell, type Step } from './state.ts';
import { isSkipped, tools } from './tools.ts';
import { waitArguments, waitFile } from './waiting.ts';
import { CommandError, expectKnown } from './words.ts';

interface Start extends Pick<Call, 'env' | 'cwd'> {
  /** Left out, the command runs outside of a container. */
  readonly locate?: Locate | undefined;
  /** The user has written the command, so it may name what is installed on this machine. */
  readonly isOwn?: boolean;
}

/** Mistakes are added to `found`. */
export function readLaunch({ value, place }: Written, start: Start, found: Findings): Launch {
  const shell = new Reader(start, found);
  const call = { env: start.env, cwd: start.cwd, place };
  try {
    if (typeof value === 'string') shell.line(value, call);
    else shell.run(value, call);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    found.problem(place, error.message);
  }
  const { background, steps } = shell;
  if (background !== undefined && steps.length > background.steps) {
    found.problem(background.place, 'a program is one process: make what `&` starts a program too');
  }
  return shell;
}

const MAX_DEPTH = 40;
const MAX_CALLS = 2000;

class Reader implements Shell {
  readonly steps: Step[] = [];
  readonly sql: Launch['sql'] = [];
  frontEnd?: string;
  background?: NonNullable<Shell['background']>;
  readonly locate: Locate;
  readonly isContainer: boolean;
  readonly found: Findings;
  private readonly isOwn: boolean;
  private depth = 0;
  private calls = 0;

  constructor({ locate, isOwn = false }: Start, found: Findings) {
    this.isOwn = isOwn;
    this.locate = locate ?? ((path) => [path]);
    this.isContainer = locate !== undefined;
    this.found = found;
  }

  line(text: string, { env, cwd, place }: Call, params: readonly string[] = ['sh']): boolean {
    return runScript(text, () => place, frameOf(env, cwd, params), this);
  }

  script(file: string, frame: Frame): boolean {
    const text = readText(file) ?? '';
    frame.stopsOnError ||= /^#!.* -\w*e/.test(text);
    return runScript(text, (line) => `${shown(file)}:${line}`, frame, this);
  }

  run(words: readonly string[], call: Call): boolean {
    const [command, ...args] = words;
    if (command === undefined) return true;
    return this.nested(() => {
      expectKnown([command]);
      const name = basename(command).replace(/\.sh$/, '');
      const isOwn = /^(?!.*node_modules\/).*\//.test(command) && !name.startsWith('wait-');
      const file = this.find(command, call);
      const tool = isOwn && file !== undefined ? undefined : own(tools, name);
      if (tool !== undefined && tool(args, call, this) !== 'other') return true;
      if (isSkipped([name, ...args]) && !(isOwn && file !== undefined))
        return this.skip(name, args);
      return this.execute(command, args, call);
    });
  }

  execute(command: string, args: readonly string[], call: Call): boolean {
    const isPath = command.includes('/') && !command.includes('node_modules/.bin/');
    const onPath = ['/usr/local/bin', '/usr/bin', '.'].map((folder) => `${folder}/${command}`);
    const file = isPath
      ? this.find(command, call)
      : (findBin(basename(command), this.folders(call)) ??
        onPath.map((one) => this.find(one, call)).find((one) => one?.endsWith('.sh')));
    if (file === undefined) {
      if (this.isOwn && this.depth === 1 && !isPath && this.runInstalled(command, args, call))
        return true;
      throw new CommandError(
        isPath
          ? `there is no file ${command}`
          : `${command} is not a Node program of this project: install its package`,
      );
    }
    const head = /^#!.*/.exec(readText(file) ?? '')?.[0] ?? '';
    if (/\b(?:ba|da|a)?sh\b/.test(head) || file.endsWith('.sh')) {
      return this.script(file, frameOf(call.env, call.cwd, [command, ...args]));
    }
    if (!/\b(?:node|tsx)\b/.test(head) && !/\.[cm]?[jt]s$/.test(file)) {
      throw new CommandError(`${command} is neither a Node program nor a shell script`);
    }
    runNode(['--', file, ...args], call, this, file);
    return true;
  }

  /** False unless it is on `PATH`. A Node program has to be a package of the project. */
  private runInstalled(command: string, args: readonly string[], call: Call): boolean {
    const file = which
      .sync(command, { all: true, nothrow: true, pathExt: '.exe' })
      ?.find(isAbsolute);
    if (file === undefined) return false;
    if (/^#!.*\bnode\b/.test(Buffer.from(peek(file) ?? []).toString('latin1'))) return false;
    const [cwd = call.cwd] = this.folders(call);
    this.steps.push({ file, args, env: call.env, preloads: [], cwd, isInstalled: true });
    return true;
  }

  find(path: string, { cwd }: Pick<Call, 'cwd'>): string | undefined {
    return this.locate(resolve(cwd, path)).find(isFile);
  }

  folders({ cwd }: Pick<Call, 'cwd'>): string[] {
    return this.locate(cwd).filter((one) => !isFile(one));
  }

  skip(name: string, args: readonly string[]): true {
    const verb = /^[a-z]+$/.test(args[0] ?? '') && !/^r(?:m|imraf)$|^mkdir$/.test(name);
    this.found.notes.add(`\`${verb ? `${name} ${args[0]}` : name}\` is not run`);
    return true;
  }

  mayFail(from: number, next = this.steps.length): void {
    for (const step of this.steps.slice(from)) step.onFailure ??= next;
  }

  waitFor(probe: string, { env, cwd }: Pick<Call, 'env' | 'cwd'>): void {
    const args = waitArguments(probe, env);
    if (args.length > 0) this.steps.push({ file: waitFile, args, env: {}, preloads: [], cwd });
    else this.found.notes.add('a wait for a server is skipped, since it names no host');
  }

  sleep(seconds: number, { cwd }: Pick<Call, 'cwd'>): void {
    this.steps.push({ file: waitFile, args: [String(seconds)], env: {}, preloads: [], cwd });
  }

  nested(follow: () => boolean): boolean {
    if (this.depth >= MAX_DEPTH || ++this.calls > MAX_CALLS) {
      throw new CommandError('the command calls itself without end');
    }
    this.depth++;
    try {
      return follow();
    } finally {
      this.depth--;
    }
  }
}

/** What a Dockerfile says about the container that it builds. No instruction is executed. */
import { posix, resolve } from 'node:path';
import { DockerfileParser, Keyword } from 'dockerfile-ast';
import type { Copy, Env as EnvLine, Instruction } from 'dockerfile-ast';
import { findWorkspace } from '../command/workspaces.ts';
import { substitute } from '../file/substitute.ts';
import { own, type Env, type Findings } from '../findings.ts';

/** Words, or a line for `sh -c`, with the place where it is written. */
export interface Written {
  readonly value: string | readonly string[];
  readonly place: string;
}

/** One source of a COPY or ADD, or a bind mount. */
export interface Copied {
  /** On this machine, or in the stage `from`. */
  readonly source: string;
  readonly from?: Stage;
  readonly target: string;
}

export interface Stage {
  /** The image that its first FROM names. */
  base: string;
  workdir: string;
  env: Env;
  copies: readonly Copied[];
  /** The folders that VOLUME and `RUN mkdir` create. */
  folders: readonly string[];
  exposed: readonly number[];
  command?: Written | undefined;
  entrypoint?: Written | undefined;
  healthcheck?: Written | undefined;
  stopSignal?: string;
}

export const stageOf = (base: string): Stage => ({
  base,
  workdir: /distroless\/nodejs.*nonroot/.test(base) ? '/home/nonroot' : '/',
  env: {},
  copies: [],
  folders: [],
  exposed: [],
});

interface Build {
  /** The name of the Dockerfile in messages. */
  readonly file: string;
  readonly context: string;
  readonly target: string | undefined;
  readonly args: Env;
}

const KEYWORDS: readonly string[] = Object.values(Keyword);

/** The stage `target`, or the last one; a text says why there is none. */
export function readDockerfile(text: string, build: Build, found: Findings): Stage | string {
  const stages = new Map<string, Stage>();
  const globalArgs: Record<string, string> = {};
  let args = globalArgs;
  let stage: Stage | undefined;
  let count = 0;
  let hasOwnCommand = false;
  for (const instruction of DockerfileParser.parse(text).getInstructions()) {
    const place = `${build.file}:${instruction.getRange().start.line + 1}`;
    const keyword = instruction.getKeyword();
    const rest = instruction.getArgumentsContent()?.trim() ?? '';
    const variables = { ...(keyword === 'FROM' ? globalArgs : { ...args, ...stage?.env }) };
    const expand = (word: string) => expanded(word, variables);
    const words = () => (jsonIn(rest) ?? rest.split(/\s+/)).map(expand);
    if (!KEYWORDS.includes(keyword)) found.problem(place, `${keyword} is not an instruction`);
    else if (keyword === 'ARG') {
      for (const [name, value] of pairsIn(instruction, expand)) {
        const given = own(build.args, name) ?? value ?? own(globalArgs, name);
        if (given !== undefined) args[name] = given;
      }
    } else if (keyword === 'FROM') {
      const [image = '', , name] = words();
      stage = { ...(stages.get(image.toLowerCase()) ?? stageOf(image)) };
      stages.set(String(count++), stage);
      if (name !== undefined) stages.set(name.toLowerCase(), stage);
      [args, hasOwnCommand] = [stages.has(image.toLowerCase()) ? { ...args } : {}, false];
    } else if (stage === undefined) found.problem(place, `${keyword} stands before the first FROM`);
    else if (keyword === 'ENV') {
      const pairs = pairsIn(instruction, expand).map(([name, value = '']) => [name, value]);
      stage.env = { ...stage.env, ...(Object.fromEntries(pairs) as Env) };
    } else if (keyword === 'WORKDIR') stage.workdir = posix.resolve(stage.workdir, expand(rest));
    else if (keyword === 'VOLUME' || keyword === 'RUN') {
      const { workdir, folders } = stage;
      const paths = keyword === 'VOLUME' ? words() : foldersMadeBy(expand(rest));
      stage.folders = [...folders, ...paths.map((path) => posix.resolve(workdir, path))];
      stage.copies = [...stage.copies, ...prunedBy(expand(rest), stage, build.context)];
    } else if (keyword === 'EXPOSE') {
      stage.exposed = [...stage.exposed, ...words().map((one) => Number.parseInt(one))];
    } else if (keyword === 'CMD') {
      stage.command = { value: jsonIn(rest) ?? rest, place };
      hasOwnCommand = true;
    } else if (keyword === 'ENTRYPOINT') {
      stage.entrypoint = { value: jsonIn(rest) ?? rest, place };
      // ENTRYPOINT clears an inherited CMD.
      if (!hasOwnCommand) stage.command = undefined;
    } else if (keyword === 'HEALTHCHECK') stage.healthcheck = { value: rest, place };
    else if (keyword === 'STOPSIGNAL') stage.stopSignal = expand(rest);
    else if (keyword === 'COPY' || keyword === 'ADD') {
      const name = (instruction as Copy)
        .getFlags()
        .find((flag) => flag.getName() === 'from')
        ?.getValue();
      const from = name ? (stages.get(expand(name).toLowerCase()) ?? stageOf(name)) : undefined;
      stage.copies = [...stage.copies, ...copiesOf(words(), stage, from, build.context)];
    }
  }
  if (stage === undefined) return `${build.file} has no FROM`;
  if (!build.target) return stage;
  return stages.get(build.target.toLowerCase()) ?? `${build.file} has no stage "${build.target}"`;
}

/** The plain paths of each `mkdir` in a shell line, up to its first `cd`. */
function foldersMadeBy(line: string): string[] {
  const calls = line.replace(/\bcd\s.*/s, '').matchAll(/\bmkdir\s([^;&|<>\n]*)/g);
  const words = [...calls].flatMap(([, all = '']) => all.replace(/-\w*m\s+\S+/, '').split(/\s+/));
  return words.filter((word) => /^[\w./][\w./@-]*$/.test(word));
}

/** `turbo prune` and `pnpm deploy` copy workspaces into a folder that later stages copy from. */
function prunedBy(line: string, stage: Stage, context: string): Copied[] {
  const at = (path: string) => posix.resolve(stage.workdir, path);
  if (/\bturbo(?:@\S+)?\s+prune\b/.test(line)) {
    return [{ source: context, target: at(line.includes('--docker') ? 'out/full' : 'out') }];
  }
  const deploy = /\bpnpm\s[^;&|]*\bdeploy\b[^;&|]*/.exec(line)?.[0] ?? '';
  const [filter = '', name] = /(?:--filter|-F)[=\s]+(\S+)/.exec(deploy) ?? [];
  const target = deploy
    .replace(filter, '')
    .split(/\s+/)
    .findLast((word) => /^[^-\\]/.test(word));
  const source = name === undefined ? undefined : findWorkspace(name, context);
  return source === undefined || target === undefined ? [] : [{ source, target: at(target) }];
}

function copiesOf(words: string[], stage: Stage, from: Stage | undefined, context: string) {
  const target = posix.resolve(stage.workdir, words.at(-1) ?? '');
  return words
    .slice(0, -1)
    .map((source): Copied =>
      from === undefined
        ? { source: resolve(context, `./${source}`), target }
        : { source: posix.resolve('/', source), from: { ...from }, target },
    );
}

/** The exec form; null for anything else, which Docker takes as a shell line. */
function jsonIn(text: string): string[] | null {
  try {
    const value: unknown = JSON.parse(text);
    return Array.isArray(value) && value.every((one) => typeof one === 'string') ? value : null;
  } catch {
    return null;
  }
}

function pairsIn(instruction: Instruction, expand: (word: string) => string) {
  return (instruction as EnvLine).getProperties().map((one): [string, string | undefined] => {
    const value = one.getUnescapedValue();
    return [one.getName(), value === null ? undefined : expand(value)];
  });
}

/** Removes quotes and backslashes, and substitutes outside of single quotes. */
function expanded(word: string, variables: Env): string {
  const literal = (part: string) => part.replaceAll('$', '$$$$');
  const plain = word.replaceAll(
    /'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)/gs,
    (_all, single?: string, double?: string, escaped?: string) =>
      double?.replaceAll(/\\(["$\\])/g, (_pair, sign: string) => literal(sign)) ??
      literal(single ?? escaped ?? ''),
  );
  return substitute(plain, { lookUp: (name) => own(variables, name), problem() {} });
}

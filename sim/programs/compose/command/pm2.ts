/** The one process that PM2 would start, from its arguments or from its ecosystem file. */
import { resolve } from 'node:path';
import { parse } from 'yaml';
import { isMapping } from '../../../engine/index.ts';
import { own, readText } from '../findings.ts';
import { takeFlags, valuesOf } from './flags.ts';
import type { Tool } from './state.ts';
import { CommandError, splitWords } from './words.ts';

const WITH_VALUE = /^(?:-[in]|--(?:name|instances|env|only|node-args|max-memory-restart))$/;

export const pm2: Tool = (args, call, shell) => {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const words = args.slice(0, end).filter((word) => word !== 'start');
  const [before, [file = '', ...others]] = takeFlags(words, WITH_VALUE);
  const flags = [...before, ...takeFlags(others, WITH_VALUE)[0]];
  const [[only], [mode]] = [valuesOf(flags, /^--only$/), valuesOf(flags, /^--env$/)];
  const isEcosystem = /config\.c?js$|\.(?:json|ya?ml)$/.test(file);
  const apps = isEcosystem ? appsIn(file, shell.find(file, call)) : [{ script: file }];
  const [app, second] = apps.filter((one) => only === undefined || own(one, 'name') === only);
  const {
    script,
    cwd,
    env,
    [`env_${mode}`]: more,
    ...rest
  } = { ...app } as Record<string, unknown>;
  if (typeof script !== 'string' || second !== undefined) {
    throw new CommandError(`${file} does not name exactly one script: ${REMEDY}`);
  }
  const instances = valuesOf(flags, /^(?:-i|--instances)$/)[0] ?? rest['instances'] ?? 1;
  if (Number(instances) !== 1) shell.found.notes.add('only one instance of PM2 runs');
  shell.stopSignal = own(call.env, 'PM2_KILL_SIGNAL') ?? 'SIGINT';
  shell.restarts = rest['autorestart'] !== false && !words.includes('--no-autorestart');
  const variables = [env, more].filter(isMapping).flatMap((one) => Object.entries(one));
  const nodeArgs = wordsIn(valuesOf(flags, /^--node-args$/)[0] ?? rest['node_args']);
  const isCommand = /^(?:npm|yarn|pnpm)$| /.test(script);
  const start = isCommand ? wordsIn(script) : ['node', ...nodeArgs, script];
  return shell.run([...start, ...wordsIn(rest['args']), ...args.slice(end + 1)], {
    ...call,
    cwd: typeof cwd === 'string' ? resolve(call.cwd, cwd) : call.cwd,
    env: {
      ...call.env,
      ...Object.fromEntries(variables.map(([name, one]) => [name, String(one)])),
    },
  });
};

const REMEDY = "give the service's command as `run`";

const wordsIn = (value: unknown): string[] =>
  Array.isArray(value)
    ? value.map(String)
    : typeof value === 'string'
      ? (splitWords(value) ?? [])
      : [];

function appsIn(name: string, path: string | undefined): Record<string, unknown>[] {
  if (path === undefined) throw new CommandError(`there is no file ${name}`);
  const text = readText(path) ?? '';
  try {
    const data: unknown = name.endsWith('js')
      ? JSON.parse(jsonOf(text))
      : parse(text, { logLevel: 'error' });
    return [isMapping(data) ? (data['apps'] ?? data) : data].flat().filter(isMapping);
  } catch {
    throw new CommandError(`${name} is not plain data, and is not executed: ${REMEDY}`);
  }
}

/** Valid JSON only if the module exports a literal. */
const jsonOf = (code: string): string =>
  code
    .replaceAll(/("[^"\n]*"|'[^'\n]*')|\/\/.*|\/\*[^]*?\*\//g, '$1')
    .replace(/^\s*module\.exports\s*=/, '')
    .replaceAll(
      /("[^"\n]*")|'([^'\\\n]*)'|\b(\w+)(?=\s*:)|,(?=\s*[\]}])|;\s*$/g,
      (_, kept?: string, text?: string, key?: string) => kept ?? JSON.stringify(text ?? key) ?? '',
    );

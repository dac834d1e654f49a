/** What the usual tools of start scripts do, as far as it decides which Node process starts. */
import { substitute } from '../file/substitute.ts';
import { own, type Env } from '../findings.ts';
import { takeFlags, valuesOf } from './flags.ts';
import { frameOf, type Tool } from './state.ts';
import { envFileOf, findModule, runNode } from './node.ts';
import { manifestIn, runManager, runPackageScript } from './packages.ts';
import { pm2 } from './pm2.ts';
import { drizzleKit, prisma, psql } from './databases.ts';
import { CommandError, joinWords } from './words.ts';

const NONE = /^$/;

const node: Tool = (args, call, shell) => runNode(args, call, shell);

/** Runs the words after its flags, and after `skipped` more words. */
const wrapper =
  (withValue = NONE, skipped = 0): Tool =>
  (args, call, shell) =>
    shell.run(takeFlags(args, withValue)[1].slice(skipped), call);

const withVariables: Tool = (args, call, shell) => {
  const words = takeFlags(args, /^-u$/)[1];
  const count = words.findIndex((word) => !/^\w+=/.test(word));
  const pairs = words.slice(0, count).map((word) => word.split(/=(.*)/s, 2));
  return shell.run(words.slice(count), {
    ...call,
    env: { ...call.env, ...(Object.fromEntries(pairs) as Env) },
  });
};

const sh: Tool = (args, call, shell) => {
  const [flags, [first = '', ...rest]] = takeFlags(args, /^-\w*o$/);
  const letters = flags
    .map(([name]) => name)
    .filter((name) => !name.startsWith('--'))
    .join('');
  const strict = letters.includes('e') ? 'set -e; ' : '';
  if (letters.includes('c'))
    return shell.line(strict + first, call, rest.length > 0 ? rest : ['sh']);
  if (/(?:^|\/)wait-for[\w-]*(?:\.sh)?$/.test(first)) return shell.run([first, ...rest], call);
  const file = shell.find(first, call);
  if (file === undefined) throw new CommandError(`there is no script ${first}`);
  return shell.script(file, frameOf(call.env, call.cwd, [first, ...rest]));
};

/** dotenv-cli and dotenvx: the environment wins over the files, and the first file over others. */
const dotenv: Tool = (args, call, shell) => {
  const [flags, words] = takeFlags(
    args.slice(args[0] === 'run' ? 1 : 0),
    /^(?:-[efv]|--env-file)$/,
  );
  const named = valuesOf(flags, /^(?:-[ef]|--env-file)$/);
  const files = (named.length > 0 ? named : ['.env']).map((one) =>
    envFileOf(one, call, shell, false),
  );
  const read = Object.assign({}, ...files.toReversed()) as Env;
  const overrides = valuesOf(flags, /^(?:-o|--over\w+)$/).length > 0;
  const env = overrides ? { ...call.env, ...read } : { ...read, ...call.env };
  const how = { lookUp: (name: string) => own(env, name), problem() {} };
  const expands = valuesOf(flags, /^--no-expand$/).length === 0;
  for (const [name, value] of Object.entries(read)) {
    if (expands && env[name] === value) env[name] = substitute(value, how);
  }
  return withVariables([...valuesOf(flags, /^-v$/), ...words], { ...call, env }, shell);
};

const envCmd: Tool = (args, call, shell) => {
  const [flags, words] = takeFlags(args, /^(?:-f|--file)$/);
  const has = (names: RegExp) => valuesOf(flags, names).length > 0;
  const [file = '.env'] = valuesOf(flags, /^(?:-f|--file)$/);
  const read = envFileOf(file, call, shell, !has(/^--(?:silent|fallback)$/));
  const env = has(/^--no-override$/) ? { ...read, ...call.env } : { ...call.env, ...read };
  return shell.run(words, { ...call, env });
};

const OF_NODEMON = /^(?:-[wiexd]|--(?:watch|ignore|ext|exec|delay|config|signal))$/;

const nodemon: Tool = (args, call, shell) => {
  // Its flags may also follow the file.
  const mine = new Map<string, string>();
  const rest: string[] = [];
  for (const words = [...args]; words.length > 0;) {
    const word = words.shift() as string;
    const [name = word, value] = word.split(/=(.*)/s);
    if (OF_NODEMON.test(name)) mine.set(name, value ?? words.shift() ?? '');
    else if (!/^(?:-[LqV]|--(?:legacy-watch|quiet|verbose))$/.test(word)) rest.push(word);
  }
  const read = (file: string) => manifestIn(shell.find(file, call));
  const config = (read(mine.get('--config') ?? 'nodemon.json') ??
    read('package.json')?.['nodemonConfig']) as { exec?: string; env?: Env } | undefined;
  const exec = mine.get('--exec') ?? mine.get('-x') ?? config?.exec;
  const inner = { ...call, env: { ...call.env, ...config?.env } };
  if (exec !== undefined) return shell.line(`${exec} ${joinWords(rest)}`, inner);
  return runNode(rest.some((word) => !word.startsWith('-')) ? rest : [...rest, '.'], inner, shell);
};

/** `nest start` compiles and runs the output. Without output, Schism compiles the source. */
const nest: Tool = ([verb, ...args], call, shell) => {
  if (verb !== 'start') return 'other';
  const config = manifestIn(shell.find('nest-cli.json', call));
  const text = (key: string) => (typeof config?.[key] === 'string' ? config[key] : undefined);
  const [root, entry] = [text('sourceRoot') ?? 'src', text('entryFile') ?? 'main'];
  const [flags, [app]] = takeFlags(args, /^(?:-[bcpe]|--(?:builder|config|path|exec|env-file))$/);
  const files =
    app === undefined
      ? [`dist/${root}/${entry}`, `dist/${entry}`, `${root}/${entry}.ts`]
      : [`dist/apps/${app}/main`, `apps/${app}/src/main.ts`];
  const file = files.find((one) => findModule(one, call, shell) !== undefined) ?? `dist/${entry}`;
  if (file.startsWith('dist/'))
    shell.found.notes.add('`nest start` runs dist/ as it was last built');
  const envFiles = valuesOf(flags, /^--env-file$/).map((one) => `--env-file=${one}`);
  return runNode([...envFiles, file], call, shell);
};

const waitFor: Tool = (args, call, shell) => {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  shell.waitFor(
    ` ${args
      .slice(0, end)
      .join(' ')
      .replaceAll(/\btcp:(?!\/)/g, '')}`,
    call,
  );
  return shell.run(args.slice(end + 1), call);
};

/** These clients can also change data, which would be lost in silence. */
const probe =
  (name: string): Tool =>
  (args, call, shell) => {
    const line = `${name} ${args.join(' ')}`;
    const writes = /\s(?:-[XdFT]|--(?:request|data|form|json|post|upload))/.test(line);
    const isProbe = name === 'redis-cli' ? /\bping\b/i.test(line) : !writes;
    return isProbe ? shell.waitFor(line, call) : 'other';
  };

const frontEnd =
  (name: string, serves = /^/): Tool =>
  ([verb = ''], _call, shell) =>
    verb !== 'build' && serves.test(verb) ? (shell.frontEnd = name) : 'other';

/** Among the services of a Compose file, it serves a front end. On its own, it is the service. */
const fileServer =
  (name: string): Tool =>
  (args, call, shell) =>
    shell.isContainer ? frontEnd(name)(args, call, shell) : 'other';

const several: Tool = () => {
  throw new CommandError('a program is one process: make each of these commands a program');
};

const typeorm: Tool = (args, call, shell) => shell.execute('typeorm', args, call);

const named = (names: string, tool: (name: string) => Tool) =>
  Object.fromEntries(names.split(' ').map((name) => [name, tool(name)]));

export const tools: Readonly<Record<string, Tool>> = {
  ...named('node nodejs ts-node ts-node-esm ts-node-dev tsnd node-dev babel-node', () => node),
  ...named('npm yarn pnpm', (name) => (args, call, shell) => runManager(name, args, call, shell)),
  ...named('sh bash ash dash', () => sh),
  ...named('env cross-env', () => withVariables),
  ...named('dotenv dotenvx', () => dotenv),
  ...named('dumb-init tini docker-entrypoint corepack', () => wrapper()),
  ...named('gosu su-exec', () => wrapper(NONE, 1)),
  ...named('wait-for-it wait-for wait-on wait-port', () => waitFor),
  ...named(
    'nc ncat netcat pg_isready',
    (name) => (args, call, shell) => shell.waitFor(`${name} ${args.join(' ')}`, call),
  ),
  ...named('redis-cli curl wget', probe),
  ...named('vite react-scripts ng vue-cli-service webpack-dev-server', frontEnd),
  ...named('serve http-server', fileServer),
  ...named('concurrently run-p', () => several),
  ...named('typeorm-ts-node-commonjs typeorm-ts-node-esm', () => typeorm),
  npx: (args, call, shell) => runManager('npm', ['exec', ...args], call, shell),
  tsx: (args, call, shell) => runNode(args.slice(args[0] === 'watch' ? 1 : 0), call, shell),
  next: frontEnd('next dev', /^(?:dev$|-|$)/),
  'env-cmd': envCmd,
  'run-s'(args, call, shell) {
    for (const name of takeFlags(args, NONE)[1]) {
      runPackageScript(name, [], call, shell, { hasHooks: true });
    }
  },
  'pm2-runtime': pm2,
  pm2: (args, call, shell) =>
    args.includes('start') ? pm2(args, call, shell) : shell.skip('pm2', args),
  // `sleep infinity` keeps a container alive; a timer cannot be that long.
  sleep: ([time = ''], call, shell) =>
    shell.sleep(time === 'infinity' ? 2e6 : Math.min(Number.parseFloat(time) || 1, 2e6), call),
  timeout: wrapper(/^-[sk]$/, 1),
  dockerize(args, call, shell) {
    const [flags, words] = takeFlags(args, /^-(?:wait|timeout|template|wait-retry-interval)$/);
    shell.waitFor(valuesOf(flags, /^-wait$/).join(' '), call);
    return shell.run(words, call);
  },
  'drizzle-kit': drizzleKit,
  nodemon,
  nest,
  prisma,
  psql,
};

const SKIPPED = new RegExp(
  '^(?:(?:tsc|tsc-alias|tsup|swc|babel|esbuild|webpack|rollup|rimraf|copyfiles|eslint|prettier' +
    '|husky|rm|mkdir|chmod|chown|touch|cp|ls|cat|tail|apk|apt-get)(?: |$)' +
    '|(?:nest|next|vite|ng|nuxt|react-scripts) build|(?:prisma|drizzle-kit) generate)',
);

/** Builds and file chores: the project is taken as it is on disk. */
export const isSkipped = (words: readonly string[]): boolean => SKIPPED.test(words.join(' '));

/** Writes the files of a beginner's project; never over one that is there. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot } from '../../package/index.ts';
import { quoted, UsageError, writeWhole, type Session } from '../terminal/index.ts';
import { nightlyWorkflow } from './campaign-workflow.ts';
import type { InitFlags } from './flags.ts';
import { programsExample } from './programs.ts';
import { courseFiles } from './raft-course.ts';
import { compilerText, ownScenarioText, scenarioText, testText, workflowText } from './texts.ts';
import { schemaText } from '../schema/command.ts';

interface Beginning {
  readonly files: Readonly<Record<string, string>>;
  /** What the files import, beside this package. */
  readonly packages: readonly string[];
  /** To be typed in the folder. */
  readonly commands: readonly string[];
  readonly outlook: string;
}

/** Package managers, each known by its lock file. */
const npm = { add: 'npm install --save-dev', install: 'npm ci' };
const others = [
  { lock: 'pnpm-lock.yaml', add: 'pnpm add --save-dev', install: 'corepack pnpm install' },
  { lock: 'yarn.lock', add: 'yarn add --dev', install: 'corepack yarn install' },
];

export function initCommand(folder: string, flags: InitFlags, { io }: Session): void {
  const given = (['raft', 'programs', 'protocol', 'campaign'] as const).filter((one) => flags[one]);
  if (given.length > 1 && given[0] !== 'protocol') {
    throw new UsageError(
      `--${given[0]}: writes nothing else; call init again with the other flags`,
    );
  }
  const manager = others.find(({ lock }) => existsSync(join(folder, lock))) ?? npm;
  const { files, packages, commands, outlook } = beginningFor(folder, flags, manager.install);
  for (const [name, text] of Object.entries({ ...files, 'out/.gitignore': '*\n' })) {
    const path = join(folder, name);
    const isThere = existsSync(path);
    if (!isThere) writeWhole(path, text);
    io.print(`${isThere ? 'left as it is' : 'made'}  ${path}\n`);
  }
  const missing = packages.filter((name) => !has(folder, name));
  if (!has(folder, 'schism')) missing.unshift(ownPlace(manager === npm));
  const steps = [
    ...(folder === '.' ? [] : [`cd ${quoted(folder)}`]),
    ...(missing.length === 0 ? [] : [`${manager.add} ${missing.join(' ')}`]),
    ...commands,
  ];
  io.print(`\nNow run\n${steps.map((step) => `  ${step}\n`).join('')}\n${outlook}\n`);
}

function beginningFor(folder: string, flags: InitFlags, install: string): Beginning {
  if (flags.programs === true) return withPrograms;
  if (flags.raft !== true) return withScenario(folder, flags, install);
  return {
    files: courseFiles(),
    packages: ['@types/node'],
    commands: ['node raft/grade.mjs'],
    outlook: 'Stage 1 fails until raft/raft.ts elects a leader. Begin with raft/README.md.',
  };
}

const withPrograms: Beginning = {
  files: programsExample,
  packages: ['vitest'],
  commands: ['npx --no vitest run shop'],
  outlook: 'The test finds out who pays twice.',
};

const scenario = 'scenarios/leader-crash.yaml';
const ownScenario = 'scenarios/lock.yaml';
const testFile = 'scenarios/leader-crash.test.mjs';
const installedSchema = 'node_modules/schism/schema/scenario.schema.json';

function withScenario(folder: string, flags: InitFlags, install: string): Beginning {
  const { protocol = false, campaign = false, ci } = flags;
  const hasVitest = protocol || has(folder, 'vitest');
  const tests = protocol ? `${testFile} lock.test.ts` : testFile;
  const test = `${hasVitest ? 'npx --no vitest run' : 'node --test'} ${tests}`;
  // The installed schema stays right when the package is updated; a copy does not.
  const hasSchema = existsSync(join(folder, installedSchema));
  const schema = hasSchema ? `../${installedSchema}` : 'scenario.schema.json';
  return {
    files: {
      [scenario]: scenarioText(schema),
      [testFile]: testText(hasVitest),
      ...(!hasSchema && { [`scenarios/${schema}`]: schemaText() }),
      ...(protocol && ownProtocol(schema)),
      ...(ci && { '.github/workflows/scenarios.yml': workflowText(install, test) }),
      ...(campaign && {
        '.github/workflows/campaign.yml': nightlyWorkflow.replace(npm.install, install),
      }),
    },
    packages: protocol ? ['vitest', ownFastCheck()] : [],
    commands: [`npx --no schism ${protocol ? ownScenario : scenario}`, test],
    outlook:
      `Both pass. To see a failure, uncomment the last line of ${scenario}.\n` +
      'To test programs of your own: npx --no schism init --programs',
  };
}

function ownProtocol(schema: string): Readonly<Record<string, string>> {
  const example = (name: string) =>
    readFileSync(new URL(`test/examples/${name}`, packageRoot()), 'utf8');
  return {
    'lock.ts': example('lock.ts'),
    'lock.test.ts': example('lock.test.ts').replace('./test/examples/', './'),
    'tsconfig.json': compilerText,
    [ownScenario]: ownScenarioText(schema),
  };
}

/** Whether modules in the folder can import a package. pnpm's NODE_PATH serves only `require`. */
function has(folder: string, name: string): boolean {
  if (existsSync(join(folder, 'node_modules', name.replace(/(?!^)@.*/, '')))) return true;
  const above = resolve(folder, '..');
  return above !== resolve(folder) && has(above, name);
}

/** The version that we use: values of two copies do not fit together. */
function ownFastCheck(): string {
  const manifest: unknown = createRequire(import.meta.url)('fast-check/package.json');
  return `fast-check@${(manifest as { version: string }).version}`;
}

/** By its place: the public registry may have something else of this name. */
function ownPlace(isNpm: boolean): string {
  const place = resolve(fileURLToPath(packageRoot()));
  return isNpm ? `--install-links ${quoted(place)}` : quoted(`file:${place}`);
}

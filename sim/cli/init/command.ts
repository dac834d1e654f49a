/** Writes the starter files of a project. It never overwrites a file. */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot } from '../../support/package/index.ts';
import { detectRunner, isInstalled, runnerNamed } from '../../support/test-runner/index.ts';
import { importPath, testCommand, testPath, TIMEOUT } from '../../support/test-runner/index.ts';
import { quoted, UsageError, writeWhole, type Session } from '../terminal/index.ts';
import { nightlyWorkflow } from './campaign-workflow.ts';
import { classExamples, classWorkflow } from './class.ts';
import { DATABASE_SCENARIO, databaseExample } from './database.ts';
import type { InitFlags } from './flags.ts';
import { programsExample, shopTest } from './programs.ts';
import { courseFiles, languages } from './raft-course.ts';
import { compilerText, ownScenarioText, scenarioText, testText, workflowText } from './texts.ts';
import { vitestSetup } from './vitest-config.ts';
import { schemaText } from '../schema/command.ts';

interface Starter {
  readonly files: Readonly<Record<string, string>>;
  /** What the files import, besides this package. */
  readonly packages: readonly string[];
  /** The user runs these in the folder. */
  readonly commands: readonly string[];
  readonly nextSteps: string;
  readonly usesVitest?: boolean;
}

/** Package managers, each known by its lock file. */
const npm = { add: 'npm install --save-dev', install: 'npm ci' };
const others = [
  { lock: 'pnpm-lock.yaml', add: 'pnpm add --save-dev', install: 'corepack pnpm install' },
  { lock: 'yarn.lock', add: 'yarn add --dev', install: 'corepack yarn install' },
];

const FOR_PROPERTIES = ['vitest', 'fast-check'];

export function initCommand(folder: string, flags: InitFlags, { io }: Session): void {
  const given = (['class', 'raft', 'programs', 'database', 'protocol', 'campaign'] as const).filter(
    (one) => flags[one],
  );
  if (given.length > 1 && given[0] !== 'protocol') {
    throw new UsageError(
      `--${given[0]}: cannot be combined with other flags; run init again for those`,
    );
  }
  if (flags.language !== undefined && flags.raft !== true) {
    throw new UsageError('--language: applies to the course only; add --raft');
  }
  const manager = others.find(({ lock }) => existsSync(join(folder, lock))) ?? npm;
  const starter = starterFor(folder, flags, manager.install);
  const { files, packages, commands, nextSteps, usesVitest } = starter;
  const vitest = usesVitest ? vitestSetup(folder) : null;
  for (const [name, text] of Object.entries({ ...files, ...vitest?.files })) {
    const path = join(folder, name);
    const isThere = existsSync(path);
    if (!isThere) writeWhole(path, 'new file', text);
    io.print(`${isThere ? 'left as it is' : 'made'}  ${path}\n`);
  }
  const missing = packages.filter((name) => !isInstalled(folder, name.replace(/@\d+$/, '')));
  if (!isInstalled(folder, 'schism')) missing.unshift(ownPath(manager === npm));
  const steps = [
    ...(folder === '.' ? [] : [`cd ${quoted(folder)}`]),
    ...(missing.length === 0 ? [] : [`${manager.add} ${missing.join(' ')}`]),
    ...commands,
  ];
  io.print(`\nNow run\n${steps.map((step) => `  ${step}\n`).join('')}\n${nextSteps}\n`);
  if (vitest?.advice) io.print(vitest.advice);
}

function starterFor(folder: string, flags: InitFlags, install: string): Starter {
  if (flags.class === true) return withClass(flags, install);
  if (flags.programs === true) return withPrograms(folder);
  if (flags.database === true) return withDatabase();
  if (flags.raft !== true) return withScenario(folder, flags, install);
  const name = flags.language?.toLowerCase() ?? 'typescript';
  const language = Object.hasOwn(languages, name) ? languages[name] : undefined;
  if (language === undefined) {
    const known = Object.keys(languages).join(' and ');
    throw new UsageError(
      `--language: the course is in ${known}; docs/teaching.md says how to add another`,
    );
  }
  const edited = `raft/${language.edited}`;
  return {
    files: courseFiles(language),
    packages: ['@types/node'],
    commands: ['node raft/grade.mjs'],
    nextSteps: `Stage 1 fails until ${edited} elects a leader. Start with raft/README.md.`,
  };
}

function withClass({ ci }: InitFlags, install: string): Starter {
  return {
    files: {
      ...classExamples(),
      ...(ci && { '.github/workflows/properties.yml': classWorkflow(install) }),
    },
    packages: FOR_PROPERTIES,
    usesVitest: true,
    commands: ['npx --no vitest run consensus'],
    nextSteps:
      'It passes. To see a failure, change the marked line of consensus/raft.ts.\n' +
      'The smallest example is in election/: it only elects a leader.\n' +
      'The guide is node_modules/schism/docs/your-class.md.',
  };
}

function withDatabase(): Starter {
  return {
    files: databaseExample,
    packages: [],
    commands: [`npx --no schism ${DATABASE_SCENARIO} --seed 1`],
    nextSteps:
      `It passes. Then name your own server in ${DATABASE_SCENARIO}, and change the adapter.\n` +
      'The guide is node_modules/schism/docs/test-your-database.md.',
  };
}

function withPrograms(folder: string): Starter {
  const runner = detectRunner(folder) ?? runnerNamed('vitest', folder);
  return {
    files: programsExample(runner),
    packages: runner.name === 'node' ? [] : [runner.name],
    usesVitest: runner.name === 'vitest',
    commands: [testCommand(runner, runner.name === 'node' ? shopTest(runner) : 'shop')],
    nextSteps: 'The test fails: it finds an order that is charged twice.',
  };
}

const scenario = 'scenarios/leader-crash.yaml';
const ownScenario = 'scenarios/lock.yaml';
const installedSchema = 'node_modules/schism/schema/scenario.schema.json';

function withScenario(folder: string, flags: InitFlags, install: string): Starter {
  const { protocol = false, campaign = false, ci } = flags;
  // The example protocol's own test uses the matchers for Vitest.
  const runner = protocol
    ? runnerNamed('vitest', folder)
    : (detectRunner(folder) ?? runnerNamed('node', folder));
  // Unless its configuration limits them, Vitest also finds tests that need no TypeScript.
  const isPlain = runner.name === 'vitest' && runner.folder === '.' && runner.suffix === '.test.ts';
  const suffix = isPlain ? '.test.mjs' : runner.suffix;
  const testFile = testPath({ ...runner, suffix }, 'scenarios/leader-crash');
  const test = testCommand(runner, testFile, ...(protocol ? ['lock.test.ts'] : []));
  // The installed schema follows updates of the package; a copy does not.
  const hasSchema = existsSync(join(folder, installedSchema));
  const schema = hasSchema ? `../${installedSchema}` : 'scenario.schema.json';
  // The folder may also have examples that need servers, or that fail on purpose.
  const written = protocol ? [scenario, ownScenario] : [scenario];
  return {
    files: {
      [scenario]: scenarioText(schema),
      [testFile]: testText(runner, importPath(testFile, scenario)),
      ...(!hasSchema && { [`scenarios/${schema}`]: schemaText() }),
      ...(protocol && ownProtocol(schema)),
      ...(ci && { '.github/workflows/scenarios.yml': workflowText(install, test, written) }),
      ...(campaign && {
        '.github/workflows/campaign.yml': nightlyWorkflow(install, written),
      }),
    },
    packages: protocol ? FOR_PROPERTIES : [],
    usesVitest: runner.name === 'vitest',
    commands: [`npx --no schism ${protocol ? ownScenario : scenario}`, test],
    nextSteps:
      `Both pass. To see a failure, uncomment the last line of ${scenario}.\n` +
      'To test your own programs: npx --no schism init --programs',
  };
}

function ownProtocol(schema: string): Readonly<Record<string, string>> {
  const example = (name: string) =>
    readFileSync(new URL(`test/examples/${name}`, packageRoot()), 'utf8');
  return {
    'lock.ts': example('lock.ts'),
    'lock.test.ts': example('lock.test.ts')
      .replace('./test/examples/', './')
      .replace('{ nodes: 3 } }', '{ nodes: 3 }, strict: true }')
      .replaceAll(/^\}\);/gm, `}, ${TIMEOUT});`),
    'tsconfig.json': compilerText,
    [ownScenario]: ownScenarioText(schema),
  };
}

/**
 * Installs Schism by its path, because the public registry may have another package with this name.
 */
function ownPath(isNpm: boolean): string {
  const place = resolve(fileURLToPath(packageRoot()));
  return isNpm ? `--install-links ${quoted(place)}` : quoted(`file:${place}`);
}

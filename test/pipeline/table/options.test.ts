/** Options × entry points: each has every option, with one meaning, or a reason to lack it. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { parse } from 'yaml';
import { createProgram } from '../../../sim/cli/program.ts';
import type { Io } from '../../../sim/cli/terminal/index.ts';
import { readInputs } from '../../../sim/frontends/action/inputs.ts';
import { testOptions } from '../../../sim/pipeline/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { columns, flagName, resultOf, type EntryName } from './entry-points.ts';
import { cellOf, gapsOf } from './results.ts';
import type { Behaviour } from './sources.ts';
import { writeSubject, type Subject } from './subjects.ts';

const OPTIONS = [...Object.keys(testOptions.shape), 'junit'];

const ofCommand = { 'Ctrl-C ends it': ['signal'] };
const ofFunction = { 'the test runner writes its own report': ['junit'] };
const ofPrograms = { 'it tests programs, not protocols': ['bounds'] };
const ofRun = {
  ...ofCommand,
  'it plays the scenario as it is written': ['strategy'],
  'it counts all failures, and shrinks none': ['maxFailures', 'shrinkAttempts'],
};
const ofProperty = {
  ...ofFunction,
  'fast-check drives the runs': ['runs', 'time', 'seed', 'jobs', 'signal'],
  'fast-check ends at the first failure': ['maxFailures', 'shrinkAttempts'],
  'it has no programs': ['bin'],
  '`reportingTo` names the folder': ['out'],
};

/** The options that an entry point lacks, by the reason why. It has all others. */
const lacking: Record<EntryName, Record<string, string[]>> = {
  run: ofRun,
  'run --runs': ofRun,
  search: ofCommand,
  'search()': ofFunction,
  simulate: {
    ...ofPrograms,
    ...ofFunction,
    'its rules live in the thread of the test': ['jobs'],
    'a program names its executable': ['bin'],
  },
  'holds()': ofProperty,
  'holds(id)': ofProperty,
  scenarios: {
    ...ofProperty,
    'it plays each generated scenario as it is': ['strategy'],
    'it generates clusters of a protocol': ['machine'],
  },
  campaign: {
    ...ofCommand,
    'it keeps the shortest run of every distinct failure': ['maxFailures', 'shrinkAttempts'],
  },
  try: {
    ...ofPrograms,
    ...ofCommand,
    'its client lives in the thread of the command': ['jobs'],
    '--executable names the file of a service': ['bin'],
    'each of its stages has its own faults and search': ['faults', 'strategy', 'shrinkAttempts'],
  },
  'maelstrom test': {
    ...ofPrograms,
    ...ofCommand,
    '--nemesis names the faults, which strike as under Maelstrom': ['faults', 'strategy'],
  },
  action: { 'GitHub cancels the job': ['signal'], '`name` names the folder': ['out'] },
};

const root = temporaryFolder();
let projects = 0;

function commandHas(words: string, option: string): boolean {
  let command = createProgram({} as Io);
  for (const word of words.split(' ')) {
    command = command.commands.find((one) => one.name() === word) ?? command;
  }
  return command.options.some(({ long }) => long === `--${flagName(option)}`);
}

/** Whether action.yml declares the input and passes it on, and the action reads it. */
function actionHas(option: string): boolean {
  const { inputs, runs } = parse(readFileSync('action.yml', 'utf8'));
  const input = flagName(option);
  const variables: Record<string, string> = runs.steps[0].env;
  const variable = Object.keys(variables).find(
    (one) => variables[one] === `\${{ inputs.${input} }}`,
  );
  if (!(input in inputs) || variable === undefined) return false;
  return JSON.stringify(readInputs({ [variable]: 'true' })) !== JSON.stringify(readInputs({}));
}

const namesAsUnknown = (text: string, option: string): boolean =>
  new RegExp(`(?:no option|unknown key) "${option}"`).test(text);

describe.each(columns)('%s', (name, { command, exported, takes }) => {
  const absent = Object.values(lacking[name]).flat();
  // The small protocol is the cheapest subject.
  const [kind = 'protocol'] = takes.filter((one) => one !== 'Raft');
  const fresh = (behaviour: Behaviour): Subject =>
    writeSubject(join(root, String(projects++)), kind, behaviour);

  /** A function names all options that it does not know, whatever their values. */
  async function answerTo(options: readonly string[]): Promise<string> {
    const given = Object.fromEntries(options.map((option) => [option, -1]));
    return (await resultOf(name, fresh('right'), given)).text ?? '';
  }

  slow('lacks only the options that have no meaning for it', async () => {
    const answer = exported === undefined ? '' : await answerTo(OPTIONS);
    const has = (option: string): boolean => {
      if (command !== undefined) return commandHas(command, option);
      return name === 'action' ? actionHas(option) : !namesAsUnknown(answer, option);
    };
    expect(OPTIONS.filter((option) => !has(option)).toSorted()).toEqual(absent.toSorted());
  });

  // GitHub itself warns of an input that action.yml does not declare.
  if (name !== 'action') {
    slow('names an unknown option', async () => {
      if (command === undefined) {
        expect(namesAsUnknown(await answerTo(['stritc']), 'stritc')).toBe(true);
        return;
      }
      const { file } = fresh('right');
      const target = name === 'maelstrom test' ? `--bin=${file}` : file;
      const result = await cli([...command.split(' '), target, '--stritc']);
      expect(result).toMatchObject({ code: 2, err: expect.stringContaining('--stritc') });
    });
  }

  slow('keeps a failure once, can skip it, and does not pass if its file is damaged', async () => {
    // Every run fails, and a campaign would shrink several.
    const subject = { ...fresh('wrong'), runs: 2 };
    const regressions = join(subject.folder, 'kept');
    const kept = (): string[] =>
      readdirSync(regressions, { recursive: true, encoding: 'utf8' }).filter((file) =>
        file.endsWith('.regression'),
      );
    const first = cellOf(await resultOf(name, subject, { regressions }));
    const files = kept();
    expect(files).not.toEqual([]);
    expect(cellOf(await resultOf(name, subject, { regressions }))).toBe(first);
    expect(kept()).toEqual(files);

    const [, ...skip] = first.split(' ');
    expect((await resultOf(name, subject, { skip })).outcome).not.toMatch(/failed|refused/);

    for (const file of files) writeFileSync(join(regressions, file), 'damaged');
    const { outcome, text } = await resultOf(name, fresh('right'), { regressions });
    expect([outcome, text]).toEqual(['inconclusive', expect.stringContaining('.regression')]);
  });

  if (!absent.includes('time') && name !== 'run') {
    slow('is inconclusive with `requireAllRuns` if `time` ends it', async () => {
      const options = { runs: 1000, time: '1ms', requireAllRuns: true } as const;
      const { outcome, verdict } = await resultOf(name, fresh('right'), options);
      expect(outcome).toBe('inconclusive');
      if (verdict) expect(gapsOf(verdict).map(({ code }) => code)).toContain('search-cut');
    });
  }
});

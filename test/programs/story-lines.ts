/** Tells the story of small programs. Every run has seed 1 and a latency of 5 ms. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { openScenario } from '../../sim/load/run/open.ts';
import { ProgramStory } from '../../sim/programs/story/program-story.ts';
import type { StoryData } from '../../sim/report/story/index.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { temporaryFolder } from '../cli/harness.ts';

let runs = 0;

/** On the first line, so that line numbers are those of the program's text. */
const PRELUDE =
  "import http from 'node:http'; import net from 'node:net'; import fs from 'node:fs'; " +
  "import dgram from 'node:dgram'; " +
  "import { observe } from 'schism/observe'; " +
  'const sleep = (ms) => new Promise((done) => setTimeout(done, ms));';
export const SAFE =
  'export const always = { ok: (all) => !Object.values(all).flat().some((p) => p.bad) };';
export const NEVER = 'export const eventually = { done: () => false };';

export function storyTeller() {
  const folder = temporaryFolder();

  async function run(
    programs: Record<string, string>,
    rules: string,
    faults: object[] = [],
    { standIns, ...rest }: Record<string, unknown> & { standIns?: object } = {},
  ) {
    const id = ++runs;
    const named = Object.entries(programs).map(([name, text]) => {
      writeFileSync(join(folder, `${name}${id}.mjs`), `${PRELUDE}${text}`);
      return [name, { run: `./${name}${id}.mjs` }];
    });
    writeFileSync(join(folder, `rules${id}.mjs`), rules);
    const scenario = {
      name: 'a failure',
      programs: { ...(Object.fromEntries(named) as object), ...standIns },
      [rules === NEVER ? 'eventually' : 'always']: `./rules${id}.mjs`,
      duration: '10s',
      network_assumptions: { latency_ms: 5 },
      beyond_tolerance: true,
      faults,
      ...rest,
    };
    const opened = await openScenario(JSON.stringify(scenario), join(folder, 'a.yaml'), catalogue);
    if (!opened.ok) throw new Error(opened.problems.map(({ message }) => message).join('\n'));
    return opened.open;
  }

  async function told(...given: Parameters<typeof run>) {
    const observer = new ProgramStory();
    const { events } = runScenario((await run(...given)).prepare('1'), { observers: [observer] });
    return { ...observer.finish(), events };
  }

  /** The lines without their times; file names lose the number of the run. */
  async function story(...given: Parameters<typeof run>): Promise<string[]> {
    const { moments, ending } = await told(...given);
    return [...moments.map(({ text }) => text), ...ending.details].map((line) =>
      line.replace(/\d+\.mjs/, '.mjs'),
    );
  }

  return { folder, run, story, told };
}

/** The events of all lines, in order. */
export const eventsIn = ({ moments }: StoryData): number[] =>
  moments.flatMap(({ events = [] }) => events).sort((a, b) => a - b);

export const factsIn = ({ moments }: StoryData): string[] =>
  moments.filter(({ mark }) => mark === 'fact').map(({ text }) => text);

export const line = (pattern: RegExp): unknown => expect.stringMatching(pattern);
export const matching = (lines: readonly string[], pattern: RegExp) =>
  lines.filter((one) => pattern.test(one));

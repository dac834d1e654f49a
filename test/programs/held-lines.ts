/** Runs small programs into a violation, and returns what its story says about the final state. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { openScenario } from '../../sim/load/run/open.ts';
import { ProgramStory } from '../../sim/programs/story/program-story.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';

let runs = 0;

/**
 * The rule never holds, so a fixed program has a report too. Seed 1, a latency of 5 ms. A text is a
 * program, with `prelude` on its first line. Times are replaced by `T`.
 */
export function heldIn(folder: string, prelude: string) {
  writeFileSync(join(folder, 'never.mjs'), 'export const eventually = { done: () => false };');
  return async (programs: Record<string, string | object>, rest: object = {}) => {
    const id = ++runs;
    const named = Object.entries(programs).map(([name, program]) => {
      if (typeof program !== 'string') return [name, program] as const;
      const sleep = 'const sleep = (ms) => new Promise((done) => setTimeout(done, ms));';
      const alive = 'setInterval(() => {}, 60_000);';
      writeFileSync(join(folder, `${name}${id}.mjs`), `${prelude} ${sleep} ${alive}${program}`);
      return [name, { run: `./${name}${id}.mjs` }] as const;
    });
    const scenario = {
      name: 'a failure',
      programs: Object.fromEntries(named),
      eventually: './never.mjs',
      duration: '4s',
      network_assumptions: { latency_ms: 5 },
      beyond_tolerance: true,
      ...rest,
    };
    const opened = await openScenario(JSON.stringify(scenario), join(folder, 'a.yaml'), catalogue);
    if (!opened.ok) throw new Error(opened.problems.map(({ message }) => message).join('\n'));
    const story = new ProgramStory();
    const { violation } = runScenario(opened.open.prepare('1'), { observers: [story] });
    if (violation === null) throw new Error('the run has no violation');
    return story
      .finish()
      .ending.details.filter((line) => !/has been waiting at|no reply to|omitted|is P/.test(line))
      .map((line) =>
        line.replaceAll(/[^\s(]*?(\w+?)\d+\.mjs/g, '$1').replaceAll(/[\d.]+ ms/g, 'T'),
      );
  };
}

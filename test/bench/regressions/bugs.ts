/** The bugs of the benchmark, each with its harmless changes and its fix. */
import { cpSync, existsSync, readFileSync, symlinkSync, appendFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { openPrograms } from '../../../sim/frontends/simulate/index.ts';
import { catalogue } from '../../../sim/load/registry/index.ts';
import { changed, openScenario, tryChanged, type Subject } from '../../../sim/load/run/index.ts';
import { openTrace } from '../../../sim/pipeline/index.ts';
import { removing, setting } from '../../../sim/scenario/index.ts';
import { readTrace, type Trace } from '../../../sim/trace/index.ts';
import { buildGoRaft, type Change } from '../../helpers/go-raft.ts';
import { errors, subjectWith } from '../../helpers/mutant-trial.ts';
import { testOf } from '../bugs/pair.ts';
import { pairs } from '../bugs/pairs.ts';

export interface Versions {
  readonly buggy: Subject;
  readonly fixed: Subject;
  /** Null: the scenario does not allow this change. */
  readonly changes: Readonly<Record<string, Subject | null>>;
  /** Its failure, if one is stored. Otherwise it is searched for. */
  readonly stored?: { readonly trace: Trace; readonly subject: Subject };
}

export type Bugs = readonly (readonly [name: string, open: () => Promise<Versions>])[];

const timeouts = { election_timeout_ms: [230, 410], heartbeat_ms: 65 };
const optionChanges: Record<string, Record<string, Record<string, unknown>>> = {
  raft: { timeouts, message: { pre_vote: true } },
  'multi-paxos': { timeouts },
  pbft: { timeouts: { view_change_ms: 730 } },
};

export const mutantBugs = (): Bugs =>
  errors
    .filter(({ protocol }) => protocol in optionChanges)
    .map((mutant) => [
      `${mutant.protocol}/${mutant.id}`,
      async () => {
        const buggy = subjectWith(mutant);
        const file = `traces/${mutant.protocol}/${mutant.id}.msgpack`;
        const trace = existsSync(file) ? readTrace(readFileSync(file)).trace : null;
        const changes = Object.entries(optionChanges[mutant.protocol] ?? {}).map(
          ([name, options]) => [name, tryChanged(buggy, setting(options, 'options'))] as const,
        );
        const latency = tryChanged(buggy, setting({ latency_ms: 7 }, 'network_assumptions'));
        return {
          buggy,
          fixed: changed(buggy, removing('mutants', 'expect')),
          changes: { ...Object.fromEntries(changes), latency },
          ...(trace && { stored: { trace, subject: await openTrace(trace) } }),
        };
      },
    ]);

/** Appended to a module that every program imports. */
export const programChanges = {
  logging:
    "console.log('instance', Math.random());\nsetInterval(() => console.log('up'), 170).unref();",
  timeouts: `for (const name of ['setTimeout', 'setInterval']) {
    const usual = globalThis[name];
    globalThis[name] = (call, ms = 0, ...rest) => usual(call, ms * 1.13, ...rest);
  }`,
};

export const programTimerChanges = {
  timers: programChanges.timeouts.replace('1.13', '0.9'),
  // A refused connection has delivered nothing, so any request may be repeated after it.
  retries: `const usualFetch = globalThis.fetch;
  globalThis.fetch = (...request) => usualFetch(...request).catch(async (error) => {
    if (error.cause?.code !== 'ECONNREFUSED') throw error;
    await new Promise((resume) => setTimeout(resume, 30));
    return usualFetch(...request);
  });
  // The programs wait 200 ms before they retry. That wait gets a jitter.
  const usualTimeout = globalThis.setTimeout;
  globalThis.setTimeout = (call, ms, ...rest) =>
    usualTimeout(call, ms === 200 ? 150 + 150 * Math.random() : ms, ...rest);`,
};

export function pairBugs(folder: string, appended: Readonly<Record<string, string>>): Bugs {
  const copyOf = (name: string) => join(folder, name, 'test/bench/bugs');
  for (const [name, text] of Object.entries(appended)) {
    cpSync('test/bench/bugs', copyOf(name), { recursive: true });
    appendFileSync(join(copyOf(name), 'switch.ts'), text);
    for (const shared of ['sim', 'node_modules', 'package.json'])
      symlinkSync(resolve(shared), join(folder, name, shared));
  }
  return pairs.map((pair) => [
    pair.name,
    async () => {
      const open = (version: 'buggy' | 'fixed', from = 'test/bench/bugs') =>
        openPrograms(testOf(pair, version), resolve(from, 'pair.ts'));
      const changes: Record<string, Subject> = {};
      for (const name of Object.keys(appended)) changes[name] = await open('buggy', copyOf(name));
      return { buggy: await open('buggy'), fixed: await open('fixed'), changes };
    },
  ]);
}

export function goBugs(folder: string, goChanges: Readonly<Record<string, Change>>): Bugs {
  for (const [name, change] of Object.entries({ plain: {}, ...goChanges }))
    buildGoRaft(join(folder, `raft-${name}`), change);
  const open = async (name: string, args: string[]) => {
    const maelstrom = { bin: `./raft-${name}`, args, node_count: 3, time_limit: '6s', rate: 20 };
    const text = JSON.stringify({ maelstrom, faults: ['partition'] });
    const opened = await openScenario(text, join(folder, 'raft.yaml'), catalogue);
    if (!opened.ok) throw new Error(opened.problems[0]?.message);
    return opened.open;
  };
  const source = readFileSync('test/outside/go-raft/mistakes.go', 'utf8');
  return [...source.matchAll(/^\t"([\w-]+)",/gm)].map(([, mistake = '']) => [
    mistake,
    async () => {
      const changes: Record<string, Subject> = {};
      for (const name of Object.keys(goChanges)) changes[name] = await open(name, [mistake]);
      return { buggy: await open('plain', [mistake]), fixed: await open('plain', []), changes };
    },
  ]);
}

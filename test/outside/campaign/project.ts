/** A user's project with a protocol that misbehaves on demand, and commands as real processes. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { afterAll, vi } from 'vitest';
import type { reviewJson } from '../../../sim/cli/campaign/formats.ts';
import { temporaryFolder } from '../../cli/harness.ts';

export type Result = ReturnType<typeof reviewJson> & { report: string };

export const root = join(import.meta.dirname, '../../..');
const folders = temporaryFolder();
const children: ChildProcess[] = [];

vi.setConfig({ testTimeout: 400_000 });
afterAll(() => children.splice(0).forEach((child) => child.kill('SIGKILL')));

const lock = transformSync(readFileSync(join(root, 'test/examples/lock.ts')), { loader: 'ts' });

/** NAP slows runs down on any machine, until the file `awake` exists. It changes no event. */
const own = `import * as lock from './lock.mjs';
const cell = new Int32Array(new SharedArrayBuffer(4));
const isAwake = () => !process.env.NAP || process.getBuiltinModule('fs').existsSync('awake');
const nap = () => isAwake() || Atomics.wait(cell, 0, 0, +process.env.NAP);
const troubles = {
  none() {},
  loop() { for (;;); },
  leak() { for (const all = []; ; ) all.push(new Array(100_000).fill(0)); },
};
export const defaultOptions = { lease: false, trouble: 'none' };
export const invariants = lock.invariants;
export const protocol = {
  ...lock.protocol,
  start(durable, options, effects) {
    return { ...lock.protocol.start(durable, options, effects), ...options };
  },
  onTimer: {
    ...lock.protocol.onTimer,
    want(state, effects) {
      troubles[state.trouble]();
      if (!state.lease && ++calls % 20 === 0) nap();
      lock.protocol.onTimer.want(state, effects);
    },
  },
};
let calls = 0;
`;

/**
 * A project: scenarios/ has a correct lock and a faulty one; loop.yaml hangs, and leak.yaml leaks.
 */
export function project(): string {
  const folder = mkdtempSync(join(folders, 'a project '));
  const scenario = (module: string, options: string) =>
    `name: a lock\nprotocol: ${module}\ncluster_config: { nodes: 3 }\noptions: { ${options} }\n`;
  const files = {
    'lock.mjs': lock.code,
    'own.mjs': own,
    'scenarios/sound.yaml': scenario('../own.mjs', 'lease: false'),
    'scenarios/leased.yaml': scenario('../own.mjs', 'lease: true'),
    'loop.yaml': scenario('./own.mjs', 'trouble: loop'),
    'leak.yaml': scenario('./own.mjs', 'trouble: leak'),
  };
  mkdirSync(join(folder, 'scenarios'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

/** `before` is a shell command to run first. */
export function schism(cwd: string, args: string, before = 'true') {
  const command = [process.execPath, join(root, 'dist/sim/cli/main.js')];
  const child = spawn('bash', ['-c', `${before}; exec "$0" "$1" ${args}`, ...command], { cwd });
  children.push(child);
  const said = { out: '', err: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (said.out += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (said.err += text));
  const code = once(child, 'close').then(([status]) => status as number | null);
  const lines = (type: string) =>
    (said.out.match(/^\{.*\n/gm) ?? [])
      .map((line) => JSON.parse(line) as Result & { type: string; workers: number })
      .filter((line) => line.type === type);
  return {
    child,
    said,
    code,
    lines,
    hasPlayed: () => until(() => lines('progress').some(({ runs }) => runs > 0)),
    hasSaid: (text: string) => until(() => said.err.includes(text)),
    async result(): Promise<Result> {
      await code;
      const [result] = lines('result');
      if (result === undefined) throw new Error(`no result: ${said.out}${said.err}`);
      return result;
    },
  };
}

export const until = (isSo: () => unknown) => vi.waitUntil(isSo, { timeout: 200_000 });

/** Two scenarios, eight rounds. */
export const START = 'campaign start scenarios --runs 1000 --round 4 --seed 1 --json';
export const SLOW = 'export NAP=30';

/** The parts of a result that must not depend on workers, machines or failures. */
export function answerOf({ runs, events, scenarios, findings, doubts }: Result) {
  const found = findings.map((finding) => ({ ...finding, files: null, replay: null }));
  return { runs, events, scenarios, found, doubts };
}

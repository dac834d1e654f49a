/** Runs the test of one class with one built checkout, and times it from its failure to its end. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { BUILT, treeCpuMs } from '../../process.ts';
import { applyEdit } from '../../../corpus/edits.ts';
import type { Bug } from './bugs.ts';

export interface ClassTrial {
  readonly entry: string;
  readonly bug: Bug;
  readonly seed: string;
  /** The processor seconds after its failure at which the test is stopped. */
  readonly mostSeconds: number;
}

export interface Report {
  /** Processor seconds from the failure on. */
  readonly seconds: number;
  /** Those of the whole test. */
  readonly allSeconds: number;
  /** The shrunk run. Null if the test was stopped. */
  readonly found: { readonly shrunkEvents: number; readonly minimal?: boolean } | null;
  readonly stderr: string;
}

const POLL_MS = 50;
/** A test that has no failure after these processor seconds is left out. */
const SECONDS_TO_FIND = 15;
/** One run of a stall can have tens of thousands of events. */
const SECONDS_TO_FIND_STALL = 40;
const FAILURE = /^Run .*violates /m;

/** Tries the guide's sizes of the cluster in turn. Null if none fails in time. */
export async function measureClass(
  checkout: string,
  trial: ClassTrial,
  store: string,
): Promise<Report | null> {
  const folder = mkdtempSync(`${store}-class-`);
  try {
    writeProject(folder, checkout, trial.bug);
    for (const scenario of trial.bug.scenarios) {
      writeFileSync(join(folder, 'class.yaml'), JSON.stringify(scenario));
      const report = await timed(commandOf(checkout, trial), folder, trial);
      if (report !== null) return report;
    }
    return null;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Where each part of a trial's folder comes from. */
const SOURCES = {
  '.': '../../../corpus/whole-class',
  callbacks: '../project/callbacks',
  consensus: '../../../examples/consensus',
  'property.mjs': '../project/property.mjs',
};

function writeProject(folder: string, checkout: string, { group, edit }: Bug): void {
  for (const [name, source] of Object.entries(SOURCES)) {
    cpSync(join(import.meta.dirname, source), join(folder, name), { recursive: true });
  }
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(checkout, join(folder, 'node_modules/schism'));
  symlinkSync(resolve('node_modules/fast-check'), join(folder, 'node_modules/fast-check'));
  if (group === 'slow') addSlowRaft(folder);
  if (edit !== undefined) applyEdit(folder, edit);
}

function addSlowRaft(folder: string): void {
  cpSync('node_modules/lodash', join(folder, 'node_modules/lodash'), { recursive: true });
  const lines = [
    "import 'lodash';",
    "export { default, defaultOptions, searchRequests } from './glue/raft.ts';",
  ];
  writeFileSync(join(folder, 'slow.ts'), lines.join('\n'));
}

function commandOf(checkout: string, { entry, seed }: ClassTrial): string[] {
  if (entry === 'property') return ['property.mjs', seed];
  return [join(checkout, BUILT), 'search', 'class.yaml', '--seed', seed, '--jobs', '1', '--json'];
}

async function timed(args: string[], cwd: string, trial: ClassTrial): Promise<Report | null> {
  const child = spawn(process.execPath, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  let now = 0;
  let failedAt = null as number | null;
  let stderr = '';
  function poll(): void {
    now = Math.max(now, treeCpuMs(child.pid) / 1000);
    if (FAILURE.test(stderr)) failedAt ??= now;
    const toFind = trial.bug.group === 'stalls' ? SECONDS_TO_FIND_STALL : SECONDS_TO_FIND;
    const end = failedAt === null ? toFind : failedAt + trial.mostSeconds;
    if (now >= end) child.kill('SIGKILL');
  }
  child.stderr.on('data', (chunk) => {
    stderr += String(chunk);
    poll();
  });
  const timer = setInterval(poll, POLL_MS);
  const [stdout] = await Promise.all([text(child.stdout), once(child, 'close')]);
  clearInterval(timer);
  if (failedAt === null && (child.killed || child.exitCode === 0)) return null;
  if (failedAt === null) throw new Error(`${args.join(' ')} has no verdict\n${stdout}${stderr}`);
  const found = child.killed ? null : (JSON.parse(stdout) as Pick<Report, 'found'>).found;
  return { seconds: now - failedAt, allSeconds: now, found, stderr };
}

/** Runs a scenario of programs in a new process of the built command line. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readTrace } from '../../sim/trace/index.ts';
import type { Told } from '../programs/run-programs.ts';

const main = join(import.meta.dirname, '../../dist/sim/cli/main.js');
/** These processes are short and mostly load code, so Node and esbuild collect garbage late. */
const HEAP = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--initial-old-space-size=1024',
];
const GOGC = '400';

/** The runs of all seeds follow each other in one thread. */
export async function play(
  scenario: object,
  cwd: string,
  seeds: readonly number[],
): Promise<Told[]> {
  const out = mkdtempSync(join(tmpdir(), 'schism-played-'));
  const files = seeds.map((seed, i) => {
    writeFileSync(join(cwd, `run${i}.yaml`), JSON.stringify({ ...scenario, seed }));
    return `run${i}.yaml`;
  });
  const args = [...HEAP, main, 'run', ...files, '--quiet', '--no-html', '--out', `${out}/`];
  const printed = await new Promise<string>((done) => {
    execFile(
      process.execPath,
      args,
      { cwd, env: { ...process.env, GOGC } },
      (_error, stdout, stderr) => done(stdout + stderr),
    );
  });
  try {
    return seeds.map((seed, i) => toldBy(join(out, `run${i}-${seed}.msgpack`)));
  } catch (cause) {
    throw new Error(printed, { cause });
  } finally {
    rmSync(out, { recursive: true });
  }
}

function toldBy(path: string): Told {
  const { trace } = readTrace(readFileSync(path));
  if (!trace?.footer || trace.footer.reason === 'interrupted') throw new Error('a run did not end');
  const { header, start, events, footer } = trace;
  const said = [start, ...events]
    .flatMap(({ logs }) => logs ?? [])
    .filter(({ event }) => event.event === 'printed')
    .map(({ node, event }) => `${header.nodes[node]}: ${event.context?.['text'] as string}`);
  const violation = footer.violation?.message ?? null;
  return { said, violation, hash: footer.hash, events: events.length };
}

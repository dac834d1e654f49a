/** Runs small programs from source text in one cluster, and returns what they printed. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LogEvent } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { openScenario } from '../../sim/load/run/open.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';

export interface Told {
  /** `worker-1: hello`, in order. */
  readonly said: readonly string[];
  readonly violation: string | null;
  readonly hash: string;
  readonly events: number;
}

/** `programs` by host name; `rest` is the rest of the scenario. */
export async function runPrograms(
  programs: Readonly<Record<string, string>>,
  rest: Readonly<Record<string, unknown>> = {},
  seed = '1',
): Promise<Told> {
  const folder = mkdtempSync(join(tmpdir(), 'programs-'));
  try {
    for (const [name, text] of Object.entries(programs)) {
      writeFileSync(join(folder, `${name}.ts`), text);
    }
    const named = Object.keys(programs).map((name) => [name, { run: `./${name}.ts` }]);
    const scenario = {
      name: 'programs of a test',
      programs: Object.fromEntries(named) as object,
      duration: '5s',
      ...rest,
    };
    return await runFile(JSON.stringify(scenario), join(folder, 'test.yaml'), seed);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export async function runFile(text: string, file: string, seed: string): Promise<Told> {
  const opened = await openScenario(text, file, catalogue);
  if (!opened.ok) throw new Error(opened.problems.map(({ message }) => message).join('\n'));
  const said: string[] = [];
  const prepared = opened.open.prepare(seed);
  const onLog = (node: number, { event, context }: LogEvent) => {
    if (event === 'printed')
      said.push(`${prepared.world.hosts?.[node]}: ${context?.['text'] as string}`);
  };
  const run = runScenario(prepared, { observers: [{ onLog, afterEvent() {} }] });
  return { said, violation: run.violation?.message ?? null, hash: run.hash, events: run.events };
}

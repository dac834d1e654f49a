/** The tables behind `schism list`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  catalogue,
  faults,
  invariants,
  mutants,
  scenarioFiles,
} from '../../load/registry/index.ts';
import { openScenario } from '../../load/run/index.ts';
import { ExitCode, UsageError, type Session } from '../terminal/index.ts';
import { listed, type Listed, type ListFlags } from './flags.ts';
import { packageRoot } from '../../support/package/index.ts';
import { printable } from '../../support/values/index.ts';
import { tracesIn, type TraceSummary } from './traces.ts';
import { isCore } from '../../compiled/index.ts';
import {
  moduleNamedIn,
  programsIn,
  readSource,
  writeInline,
  type MutantEntry,
} from '../../scenario/index.ts';

/** One row. Fields other than `name`, `text`, `sets` and `deep` appear only in JSON. */
interface Item extends Partial<Omit<MutantEntry, 'id' | 'description' | 'remark'> & TraceSummary> {
  readonly name: string;
  readonly text: string;
  /** Of a scenario or a trace. */
  readonly file?: string;
  /** Of an invariant: the paper that states it. */
  readonly source?: string;
  /** Of an invariant: the protocols that have it. */
  readonly protocols?: readonly string[];
  /** Of a fault: what happens when it ends. */
  readonly ends?: string | null;
  readonly remark?: string | undefined;
}

const tables: Readonly<Record<Listed, () => readonly Item[] | Promise<readonly Item[]>>> = {
  protocols: () =>
    [...catalogue.protocols.values()].map(({ name, description }) => ({ name, text: description })),
  scenarios,
  invariants: () =>
    invariants().map(({ invariant: { id, title, source }, protocols }) => ({
      name: id,
      text: title,
      source,
      protocols,
    })),
  faults: () => faults.map(({ kind, title, ends }) => ({ name: kind, text: title, ends })),
  mutants: () =>
    mutants().map(({ id, description, ...rest }) => ({ name: id, text: description, ...rest })),
  lessons,
  traces,
};

export async function listCommand(
  what: Listed | undefined,
  flags: ListFlags,
  { io, paint, call }: Session,
): Promise<ExitCode> {
  const wanted = what === undefined ? listed : [what];
  const found = new Map<Listed, readonly Item[]>();
  for (const name of wanted) found.set(name, await tables[name]());
  if (flags.json === true) {
    const value = what === undefined ? Object.fromEntries(found) : found.get(what);
    io.print(`${JSON.stringify(value)}\n`);
    return ExitCode.ok;
  }
  for (const [i, name] of wanted.entries()) {
    const items = found.get(name) ?? [];
    if (wanted.length > 1) io.print(`${i > 0 ? '\n' : ''}${paint.bold(name)}\n`);
    const indent = wanted.length > 1 ? '  ' : '';
    const width = Math.max(0, ...items.map((item) => item.name.length));
    for (const item of items) {
      const sets = item.sets ? ` Sets ${writeInline(item.sets)}.` : '';
      const deep = item.deep ? ' Deep: a search often misses it.' : '';
      const text = item.text + sets + deep;
      io.print(`${indent}${item.name.padEnd(width)}  ${paint.dim(text)}`.trimEnd());
      io.print('\n');
    }
  }
  if (what === 'lessons') io.print(`\nTo open one: ${call} view --lessons NAME\n`);
  return ExitCode.ok;
}

async function lessons(): Promise<Item[]> {
  const { lessonsIn } = await import('../../report/viewer/index.ts');
  const all = await lessonsIn(fileURLToPath(new URL('scenarios', packageRoot())));
  return all.map(({ id, file, lesson }) => ({ name: id, text: lesson.title, file }));
}

function traces(): Item[] {
  const folder = fileURLToPath(new URL('traces', packageRoot()));
  if (existsSync(folder)) return tracesIn(folder);
  throw new UsageError(
    'the regression traces exist only in a checkout of Schism; `list mutants` lists their bugs',
  );
}

/** The scenarios in ./scenarios if that folder exists, or else those that ship with Schism. */
async function scenarios(): Promise<Item[]> {
  const folder = existsSync('scenarios')
    ? 'scenarios'
    : fileURLToPath(new URL('scenarios', packageRoot()));
  if (!existsSync(folder)) return [];
  const items: Item[] = [];
  for (const { id, path, text } of scenarioFiles(folder)) {
    const file = join(folder, path);
    const sentence = (await nameIn(text, file)) ?? 'not valid: see schism validate';
    items.push({ name: id, text: sentence, file });
  }
  return items;
}

async function nameIn(text: string, file: string): Promise<string | undefined> {
  // Opening a scenario with programs would run them, which needs their packages.
  const programs = programsIn(text);
  if (programs !== null) return programs.name;
  // A WebAssembly module does not have to be built to be listed.
  if (isCore(moduleNamedIn(text) ?? '')) {
    const { name } = readSource(text, file).data as { name?: unknown };
    return typeof name === 'string' ? printable(name) : undefined;
  }
  const opened = await openScenario(text, file, catalogue);
  return opened.ok ? printable(opened.open.scenario.name) : undefined;
}

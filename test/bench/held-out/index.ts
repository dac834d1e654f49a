/** How many mutants of a set, known or fresh, the default search finds. */
import { readSets } from './set.ts';
import { trialsOf, type Trial } from './trials.ts';

export async function heldOutBench(): Promise<object> {
  const wanted = process.env['HELD_OUT_COLUMN'];
  const columns: Record<string, object> = {};
  for (const column of ['any', 'harm']) {
    if ((wanted ?? column) === column) columns[column] = await scoreOf(column);
  }
  return columns;
}

async function scoreOf(column: string): Promise<object> {
  const {
    HELD_OUT_ONLY: only = '',
    HELD_OUT_SET: name,
    HELD_OUT_SEED: seed = '1',
    HELD_OUT_MS: ms = '3000',
    HELD_OUT_CONTROL_MS: controlMs = ms,
  } = process.env;
  const budget = {
    seed,
    column,
    mutant: { cpuMs: Number(ms) },
    control: { cpuMs: Number(controlMs) },
  };
  const protocols: Record<string, string> = {};
  const all: Trial[] = [];
  for (const set of readSets(name)) {
    const mutants = set.mutants.filter(({ id }) => new RegExp(only).test(`${set.protocol}/${id}`));
    if (mutants.length === 0) continue;
    const first = all.length;
    for await (const trial of trialsOf({ ...set, mutants }, budget)) {
      console.error(JSON.stringify(trial));
      all.push(trial);
    }
    protocols[set.protocol] = summary(all.slice(first));
  }
  const others = all.filter(({ outcome }) => outcome !== 'found');
  const notFound = Object.fromEntries(others.map(({ id, outcome }) => [id, outcome]));
  return { budget, protocols, all: summary(all), notFound };
}

function summary(trials: readonly Trial[]): string {
  const found = trials.filter(({ outcome }) => outcome === 'found');
  const total = found.length + trials.filter(({ outcome }) => outcome === 'missed').length;
  const times = found.map(({ cpuMs = 0 }) => cpuMs).toSorted((a, b) => a - b);
  const thrown = found.filter(({ invariant }) => invariant === 'protocol/handlers-do-not-throw');
  return (
    `${found.length}/${total} found, median ${times[times.length >> 1] ?? '-'} ms, ` +
    `${thrown.length} only by a thrown error, ${trials.length - total} not counted`
  );
}

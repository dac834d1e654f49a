/**
 * Knobs: what a scenario leaves open is not the same in all worlds of its search. A Raft that sends
 * one entry at a time has errors that whole batches hide, and a disk that syncs at once leaves more
 * of a run's events for the protocol. What is found says how the knobs stood. (FoundationDB's
 * simulator turns its own for the same reason: Zhou et al., SIGMOD 2021, §4.2.)
 */
import { editScenario, isWritten } from '../scenario/index.ts';
import { withoutDrawnFaults } from './fault-model.ts';
import { trySubject, type Subject } from '../run/index.ts';

const plain: readonly string[] = [];

/** What each fourth world is made for; null: as the scenario has it, with all defaults. */
const worlds = [null, plain, ['snapshot', 'pieces'], plain] as const;

/** By what the world is made for. */
const made = new WeakMap<Subject, Map<readonly string[], Subject>>();

/** The subject as it is in the world with this seed. What is written in it stays as it is. */
export function tuned(written: Subject, worldSeed: string): Subject {
  const subject = withoutDrawnFaults(written);
  // A disk that syncs at once would hide the moments that timed runs aim at.
  if (subject.scenario.programs && subject.scenario.allowed_faults) return subject;
  const number = Number(/\d+$/.exec(worldSeed)?.[0] ?? 0);
  const needs = worlds[number % worlds.length] ?? null;
  // The names of a schedule's events depend on the options.
  if (needs === null || subject.scenario.schedule.length > 0) return subject;
  const known = made.get(subject) ?? new Map<readonly string[], Subject>();
  made.set(subject, known);
  const found = known.get(needs) ?? turned(subject, needs);
  known.set(needs, found);
  return found;
}

function turned(subject: Subject, needs: readonly string[]): Subject {
  const { text, file, catalogue, scenario } = subject;
  const options = catalogue.protocols.get(scenario.protocol)?.searchOptions?.(needs) ?? {};
  const wanted = [
    { path: ['disk'], value: { sync_ms: 0 } },
    ...Object.entries(options).map(([name, value]) => ({ path: ['options', name], value })),
  ];
  const open = wanted.filter(({ path }) => !isWritten(text, path));
  if (open.length === 0) return subject;
  const other = trySubject(editScenario(text, open), file, catalogue);
  // Some options go together only with what the scenario says.
  if (typeof other === 'string') return subject;
  const paths = open.map(({ path }) => path);
  const tunedOptions = isWritten(text, ['options']) ? paths : [...paths, ['options']];
  return { ...other, tunedOptions, knobs: tunedOptions };
}

/** The options that a search has turned and that are still in this text: `max_entries: 1`. */
export function tunedOptionsIn({ tunedOptions = [], scenario }: Subject, text: string): string[] {
  const turnedOptions = tunedOptions.filter((path) => path.length > 1 && isWritten(text, path));
  return turnedOptions.map(([, name = '']) => `${name}: ${JSON.stringify(scenario.options[name])}`);
}

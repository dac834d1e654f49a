/**
 * Varies the options that a scenario leaves unset across the runs of a search. A Raft that sends
 * one entry at a time has bugs that full batches hide, and a disk that syncs immediately leaves
 * more of a run's events for the protocol. A failure report lists the tuned options. FoundationDB's
 * simulator randomizes its knobs for the same reason (Zhou et al., SIGMOD 2021, §4.2).
 */
import { editScenario, isWritten, nodeKindOf, searchedModelOf } from '../scenario/index.ts';
import { shapeOf } from '../search/index.ts';
import { withoutDrawnFaults } from './fault-model.ts';
import { subjectOf, trySubject, type Subject } from '../load/run/index.ts';

const plain: readonly string[] = [];

/** Runs cycle through these tunings. Null means the scenario as written, with its defaults. */
const worlds = [null, plain, ['snapshot', 'pieces'], plain] as const;

/** A cache of tuned subjects, by tuning. */
const made = new WeakMap<Subject, Map<readonly string[], Subject>>();
const loaded = new WeakMap<Subject, Map<string, Subject>>();
const shaped = new WeakMap<Subject, boolean>();

/** Returns the subject as tuned for this seed. Options that the scenario sets never change. */
export function tuned(written: Subject, worldSeed: string): Subject {
  const subject = withOptions(written, worldSeed);
  const { client, load: stated } = subject.scenario;
  const { load } = shapeOf(worldSeed);
  if (!client || stated || !load || !variesShape(written)) return subject;
  const known = loaded.get(subject) ?? new Map<string, Subject>();
  loaded.set(subject, known);
  const text = () => editScenario(subject.text, [{ path: ['load'], value: load }]);
  const found = known.get(load) ?? {
    ...subject,
    ...subjectOf(text(), subject.file, subject.catalogue),
  };
  known.set(load, found);
  return found;
}

/** Whether a search may choose the length and the load of each run. */
export function variesShape(subject: Subject): boolean {
  const known = shaped.get(subject);
  if (known !== undefined) return known;
  const { scenario, text, hasDefaultDuration = !isWritten(text, ['duration']) } = subject;
  const { isWrite, drawFaults } = nodeKindOf(subject);
  const hasOwnTimes =
    scenario.faults.length + scenario.schedule.length > 0 ||
    (scenario.random_faults ?? scenario.calls) !== undefined;
  const isOfPrograms = isWrite !== undefined && drawFaults === undefined;
  const varies =
    hasDefaultDuration && isOfPrograms && !hasOwnTimes && searchedModelOf(scenario) !== null;
  shaped.set(subject, varies);
  return varies;
}

function withOptions(written: Subject, worldSeed: string): Subject {
  const subject = withoutDrawnFaults(written);
  // A disk that syncs immediately would hide the windows that timed faults aim at.
  if (nodeKindOf(subject).failsBy === 'faults' && subject.scenario.allowed_faults) return subject;
  const number = Number(/\d+$/.exec(worldSeed)?.[0] ?? 0);
  const needs = worlds[number % worlds.length] ?? null;
  // The names of a schedule's events depend on the options.
  if (needs === null || subject.scenario.schedule.length > 0) return subject;
  const known = made.get(subject) ?? new Map<readonly string[], Subject>();
  made.set(subject, known);
  const found = known.get(needs) ?? applyTuning(subject, needs);
  known.set(needs, found);
  return found;
}

function applyTuning(subject: Subject, needs: readonly string[]): Subject {
  const { text, file, catalogue, scenario } = subject;
  const options = catalogue.protocols.get(scenario.protocol)?.searchOptions?.(needs) ?? {};
  const wanted = [
    { path: ['disk'], value: { sync_ms: 0 } },
    ...Object.entries(options).map(([name, value]) => ({ path: ['options', name], value })),
  ];
  const open = wanted.filter(({ path }) => !isWritten(text, path));
  if (open.length === 0) return subject;
  const other = trySubject(editScenario(text, open), file, catalogue);
  // A tuned option may conflict with one that the scenario sets.
  if (typeof other === 'string') return subject;
  const paths = open.map(({ path }) => path);
  const tunedOptions = isWritten(text, ['options']) ? paths : [...paths, ['options']];
  return { ...other, tunedOptions, knobs: tunedOptions };
}

/** The tuned options that remain in this text, such as `max_entries: 1`. */
export function tunedOptionsIn({ tunedOptions = [], scenario }: Subject, text: string): string[] {
  const changed = tunedOptions.filter((path) => path.length > 1 && isWritten(text, path));
  return changed.map(([, name = '']) => `${name}: ${JSON.stringify(scenario.options[name])}`);
}

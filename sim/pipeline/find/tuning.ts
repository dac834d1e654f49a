/**
 * Varies the options that a scenario leaves unset across the runs of a search. A Raft that sends
 * one entry at a time has bugs that full batches hide, and a disk that syncs immediately leaves
 * more of a run's events for the protocol. A failure report lists the tuned options. FoundationDB's
 * simulator randomizes its knobs for the same reason (Zhou et al., SIGMOD 2021, §4.2).
 */
import {
  CLIENT,
  hasPhases,
  isWritten,
  nodeKindOf,
  removingOutages,
  searchedModelOf,
  setting,
  type Edit,
  type MachineBehaviour,
} from '../../scenario/index.ts';
import { cutsWrites, renumbersRestarts, shapeOf, startsSynced } from '../../search/index.ts';
import { variesShape } from '../ending/usual-run.ts';
import { withoutDrawnFaults } from './fault-model.ts';
import { TUNED_NEEDS } from '../../load/registry/index.ts';
import { changed, draftOf, perSubject, tryChanged, withFields } from '../../load/run/index.ts';
import type { Subject } from '../../load/run/index.ts';

type Choice = MachineBehaviour | 'staggered_starts';

const plain: readonly string[] = [];

/** Runs cycle through these tunings. Null means the scenario as written, with its defaults. */
const worlds = [null, plain, TUNED_NEEDS, plain] as const;

/** Returns the subject as tuned for this seed. Options that the scenario sets never change. */
export function tuned(written: Subject, worldSeed: string): Subject {
  const chosen = withMachineChoices(
    withOptions(written, worldSeed),
    cutsWrites(worldSeed),
    startsSynced(worldSeed),
  );
  const renumbered = renumbersRestarts(worldSeed) ? withRenumberedRestarts(chosen) : chosen;
  const { load, isStaggered } = shapeOf(worldSeed);
  const subject = isStaggered ? withStaggeredStarts(renumbered) : renumbered;
  const { client, load: stated } = subject.scenario;
  return !client || stated || !load || !variesShape(written) ? subject : withLoad(subject, load);
}

/** These are written into the scenario of a run, so a stored run without them stays the same. */
const withMachineChoices = perSubject((subject, cuts: boolean, isSynced: boolean): Subject => {
  const { scenario } = subject;
  if (!variesMachine(subject)) return subject;
  const model = searchedModelOf(scenario);
  const mayCrash = model === null || (model.crash ?? model['torn-write']) !== undefined;
  const maySever = mayCrash || (model.partition ?? model['one-way'] ?? model.destroy) !== undefined;
  const edits = cuts && maySever ? turningOn(subject, ['cut_writes']) : [];
  if (isSynced && mayCrash && hasPhases(scenario) && scenario.disk.synced_start === undefined)
    edits.push(...setting({ synced_start: true }, 'disk'));
  return edits.length === 0 ? subject : withFields(subject, changed(subject, edits));
});

/** A service of a Compose file is the first process of its container, and may rely on that pid. */
const withRenumberedRestarts = perSubject((subject): Subject => {
  const isInContainers = subject.scenario.compose !== undefined;
  return turnedOn(subject, isInContainers ? ['new_ports'] : ['new_ports', 'new_pids']);
});

const withStaggeredStarts = perSubject((subject): Subject => {
  const programs = Object.values(subject.scenario.programs ?? {});
  const hasInstances = programs.some(({ run, count }) => count > 1 && run !== CLIENT);
  return hasInstances ? turnedOn(subject, ['staggered_starts']) : subject;
});

function turnedOn(subject: Subject, behaviours: readonly Choice[]): Subject {
  const edits = variesMachine(subject) ? turningOn(subject, behaviours) : [];
  return edits.length === 0 ? subject : withFields(subject, changed(subject, edits));
}

function variesMachine({ scenario }: Subject): boolean {
  // The times of a hand-written timeline or schedule suit the machine as the scenario states it.
  const hasOwnTimes = scenario.faults.length + scenario.schedule.length > 0;
  return scenario.programs !== undefined && !scenario.maelstrom && !hasOwnTimes;
}

/** Turns on those of the behaviours about which the scenario says nothing. */
function turningOn({ scenario }: Subject, behaviours: readonly Choice[]): Edit[] {
  const { machine = 'harsh' } = scenario;
  const stated = typeof machine === 'string' ? {} : machine;
  const open = behaviours.filter((name) => stated[name] === undefined);
  if (machine === 'mild' || open.length === 0) return [];
  const added = Object.fromEntries(open.map((name) => [name, true]));
  return [{ path: ['machine'], value: { ...stated, ...added } }];
}

const withLoad = perSubject((subject, load: string) =>
  withFields(subject, changed(subject, setting({ load }))),
);

function withOptions(written: Subject, worldSeed: string): Subject {
  const subject = withoutDrawnFaults(written);
  // A disk that syncs immediately would hide the windows that timed faults aim at.
  if (nodeKindOf(subject).failsBy === 'faults' && subject.scenario.allowed_faults) return subject;
  const number = Number(/\d+$/.exec(worldSeed)?.[0] ?? 0);
  const needs = worlds[number % worlds.length] ?? null;
  // The names of a schedule's events depend on the options.
  return needs === null || subject.scenario.schedule.length > 0 ? subject : tune(subject, needs);
}

const tune = perSubject((subject, needs: readonly string[]): Subject => {
  const [{ catalogue, scenario }, draft] = [subject, draftOf(subject)];
  const options = catalogue.protocols.get(scenario.protocol)?.searchOptions?.(needs) ?? {};
  const wanted = [...setting({ disk: { sync_ms: 0 } }), ...setting(options, 'options')];
  const open = wanted.filter(({ path }) => draft.at(...path) === undefined);
  // Liveness is not checked while an outage is still to come, so only untuned worlds have them.
  const edits = [...open, ...removingOutages(scenario)];
  // A tuned option may conflict with one that the scenario sets.
  const other = edits.length === 0 ? null : tryChanged(subject, edits);
  if (other === null) return subject;
  const paths = open.map(({ path }) => path);
  const tunedOptions = draft.at('options') === undefined ? [...paths, ['options']] : paths;
  return withFields(other, { tunedOptions });
});

/** The tuned options that remain in this text, such as `max_entries: 1`. */
export function tunedOptionsIn({ tunedOptions = [], scenario }: Subject, text: string): string[] {
  const left = tunedOptions.filter((path) => path.length > 1 && isWritten(text, path));
  return left.map(([, name = '']) => `${name}: ${JSON.stringify(scenario.options[name])}`);
}

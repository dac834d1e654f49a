/** Lessons are scenarios that teach. Running one finds the event of each of its beats. */
import { basename, join } from 'node:path';
import type { World, WorldView } from '../../engine/index.ts';
import { awaitCondition, holds, type Condition, type Wait } from '../../faults/index.ts';
import { catalogue, scenarioFiles } from '../../load/registry/index.ts';
import { changed, openScenario, readSubject, type Subject } from '../../load/run/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import {
  formatProblems,
  parseCondition,
  type Problem,
  type Scenario,
} from '../../scenario/index.ts';
import { Draft, moduleNamedIn, setting, stateMachineIn } from '../../scenario/index.ts';
import { joinParts, runScenario, type RunObserver } from '../../trace/index.ts';
import { inChapters } from './chapters.ts';
import { challengeOf } from './model/challenge.ts';
import { applyChange, type Broken, type PlayedLesson } from './model/lesson.ts';
import { ownScript, type OwnScript } from './own-script.ts';

type Lesson = NonNullable<Scenario['lesson']>;

export interface LessonEntry {
  /** The scenario's id, such as `lessons/figure-8`. A teacher's begins with its folder. */
  readonly id: string;
  readonly file: string;
  readonly subject: Subject;
  readonly text: string;
  readonly name: string;
  readonly protocol: string;
  readonly lesson: Lesson;
}

/** One run of a lesson. */
export interface LessonRun {
  /** The trace. */
  readonly bytes: Uint8Array;
  readonly events: number;
  /** The step of the schedule that was not possible, if any. */
  readonly script: ReturnType<typeof runScenario>['script'];
  readonly violation: ReturnType<typeof runScenario>['violation'];
  /** The event of each of its beats, up to the first beat that never happens. */
  readonly moments: readonly number[];
}

export interface Played extends LessonRun {
  readonly id: string;
  readonly entry: LessonEntry;
  readonly lesson: PlayedLesson;
  /** The same scenario with its rule restored; null unless a beat has `restored`. */
  readonly restored: LessonRun | null;
  /** What is wrong with the scenario after the change in `restore`. */
  readonly restoreProblems: readonly Problem[];
  /** Null unless the scenario names a user's module. */
  readonly own: OwnScript | null;
}

export const pageName = ({ id }: Played): string => `${id.replaceAll('/', '-')}.html`;

export const hrefOf = (played: Played): string => encodeURIComponent(pageName(played));

/** Null if the scenario has no lesson. */
export function lessonEntry(id: string, file: string, subject: Subject): LessonEntry | null {
  const { lesson, name, protocol } = subject.scenario;
  if (lesson === undefined) return null;
  // YAML reads every line break in the `replace` of a change as \n.
  const text = subject.text.replaceAll('\r\n', '\n');
  return { id, file, subject, text, name, protocol, lesson };
}

/** All lessons in a folder, in the order of the course. */
export async function lessonsIn(folder: string): Promise<LessonEntry[]> {
  const found: LessonEntry[] = [];
  for (const { id, path, text } of scenarioFiles(folder)) {
    if (!/^lesson:/m.test(text)) continue;
    const opened = await openScenario(text, `${id}.yaml`, catalogue);
    if (!opened.ok) throw new Error(formatProblems(opened.problems));
    const entry = lessonEntry(id, join(folder, path), opened.open);
    if (entry !== null) found.push(entry);
  }
  return inChapters(found).flatMap(({ lessons }) => lessons);
}

/** Runs a lesson's scenario with its own seed, and finds the event of each beat. */
export async function play(entry: LessonEntry): Promise<Played> {
  const { id, text, lesson, subject } = entry;
  const { scenario } = subject;
  const turn = lesson.beats.findIndex((beat) => beat.restored === true);
  const firstCount = turn < 0 ? lesson.beats.length : turn;
  const run = recordRun(entry, lesson.beats.slice(0, firstCount));
  const cure = turn < 0 ? null : withRuleRestored(entry);
  const restored = cure?.ok
    ? recordRun({ ...entry, subject: cure.open, text: cure.open.text }, lesson.beats.slice(turn))
    : null;
  const beats: PlayedLesson['beats'] = lesson.beats.map(({ say, focus = [], part, pause }, i) => ({
    event: (i < firstCount ? run.moments[i] : restored?.moments[i - firstCount]) ?? null,
    run: i < firstCount ? 'first' : 'restored',
    say: say.trim(),
    focus,
    ...(part && { part }),
    pause,
  }));
  const asked = lesson.beats.findIndex(({ ask }) => ask === true);
  const { event = -1, run: askedIn = 'first', focus = [] } = beats[asked] ?? {};
  const question = lesson.question?.trim() ?? null;
  const played: PlayedLesson = {
    id,
    title: lesson.title,
    level: lesson.level,
    minutes: lesson.time === undefined ? null : Math.round(lesson.time / 60_000_000),
    broken: brokenIn(entry),
    bugs: bugsIn(entry),
    question,
    choices: lesson.choices ?? [],
    answer: lesson.answer ?? 0,
    hint: lesson.hint ?? null,
    beats:
      question === null
        ? beats
        : beats.toSpliced(asked + 1, 0, {
            event,
            run: askedIn,
            focus,
            say: question,
            pause: true,
            isQuestion: true,
          }),
    try: lesson.try.map(({ say, replace = null, by = '', shows = null }) => {
      return { say, replace, by, shows };
    }),
    challenge: challengeOf(scenario, subject.catalogue),
    diagram: lesson.diagram === true,
    hide: lesson.hide ?? [],
    source: lesson.source,
  };
  const module = moduleNamedIn(text) ?? stateMachineIn(text);
  const own = module === null ? null : await ownScript(module);
  const restoreProblems = cure?.ok === false ? cure.problems : [];
  return { ...run, id, entry, lesson: played, restored, restoreProblems, own };
}

/** A control is a mutant that changes the protocol without breaking it. */
function bugsIn({ text, subject: { scenario, catalogue } }: LessonEntry): Record<string, string> {
  const bugs = (catalogue.protocols.get(scenario.protocol)?.mutants ?? []).filter(
    ({ id, control }) => !control && (scenario.mutants.includes(id) || text.includes(id)),
  );
  return Object.fromEntries(bugs.map(({ id, description }) => [id, description]));
}

function brokenIn(entry: LessonEntry): Broken | null {
  const { lesson, subject } = entry;
  const known = bugsIn(entry);
  const bugs = subject.scenario.mutants.flatMap((id) => known[id] ?? []);
  const rule = lesson.rule?.trim() ?? null;
  return rule === null && bugs.length === 0 ? null : { rule, bugs };
}

function recordRun({ file, text, subject }: LessonEntry, beats: Lesson['beats']): LessonRun {
  const { seed = 1, mutants } = subject.scenario;
  const binding = new Binding(beats.map(({ when }) => conditionOf(when)));
  const parts: Uint8Array[] = [];
  const about = { engine: packageVersion(), file: basename(file), text, mutants };
  const { events, script, violation } = runScenario(subject.prepare(String(seed)), {
    observers: [binding],
    record: { about, sink: (part) => void parts.push(part) },
  });
  return { bytes: joinParts(parts), events, script, violation, moments: binding.events };
}

/** The scenario without its mutants, and with the change in the lesson's `restore`. */
function withRuleRestored({ text, subject, lesson }: LessonEntry): ReturnType<typeof readSubject> {
  const noMutants = setting({ mutants: [] });
  const edited = lesson.restore === undefined ? null : applyChange(text, lesson.restore);
  if (edited === null) return { ok: true, open: changed(subject, noMutants) };
  const read = readSubject(Draft.of(edited), subject.file, subject.catalogue);
  return read.ok ? { ok: true, open: changed(read.open, noMutants) } : read;
}

/** Waits for the conditions in order, each from the event at which the previous one held. */
class Binding implements RunObserver {
  readonly events: number[] = [];
  private readonly conditions: readonly Condition[];
  private wait: Wait | null = null;

  constructor(conditions: readonly Condition[]) {
    this.conditions = conditions;
  }

  begin(world: World): void {
    this.await(world);
  }

  afterEvent(view: WorldView, { event, index }: Parameters<RunObserver['afterEvent']>[1]): void {
    // The view that the engine passes is the world itself.
    const world = view as World;
    for (;;) {
      const condition = this.conditions[this.events.length];
      if (condition === undefined || this.wait === null) return;
      if (!holds(world, condition, this.wait, event.actor)) return;
      this.events.push(index);
      this.await(world);
      // Two beats may share an event, but one election satisfies only one `leader-elected`.
      if (this.conditions[this.events.length]?.type === 'leader-elected') return;
    }
  }

  private await(world: World): void {
    const next = this.conditions[this.events.length];
    this.wait = next === undefined ? null : awaitCondition(world, next);
  }
}

function conditionOf(text: string): Condition {
  const parsed = parseCondition(text);
  // Unreachable: the scenario has been validated.
  if (typeof parsed === 'string') throw new Error(parsed);
  return parsed;
}

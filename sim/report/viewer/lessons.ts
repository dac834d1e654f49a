/** Lessons are scenarios that teach. Running one finds the event of each of its beats. */
import { basename, join } from 'node:path';
import type { World, WorldView } from '../../engine/index.ts';
import { awaitCondition, holds, type Condition, type Wait } from '../../faults/index.ts';
import { catalogue, scenarioFiles } from '../../load/registry/index.ts';
import { openScenario, type Subject } from '../../load/run/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { formatProblems, parseCondition, type Scenario } from '../../scenario/index.ts';
import { moduleNamedIn, stateMachineIn } from '../../scenario/index.ts';
import { joinParts, runScenario, type RunObserver } from '../../trace/index.ts';
import { challengeOf } from './model/challenge.ts';
import type { PlayedLesson } from './model/lesson.ts';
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

export interface Played {
  readonly entry: LessonEntry;
  readonly lesson: PlayedLesson;
  /** The trace. */
  readonly bytes: Uint8Array;
  readonly events: number;
  /** The step of the schedule that was not possible, if any. */
  readonly script: ReturnType<typeof runScenario>['script'];
  readonly violation: ReturnType<typeof runScenario>['violation'];
  /** Null unless the scenario names a user's module. */
  readonly own: OwnScript | null;
}

const levels = ['intro', 'core', 'deep'] as const;

export const lectures = ['intro', 'raft', 'multi-paxos', 'pbft', 'others'] as const;
export type Lecture = (typeof lectures)[number];

export function lectureOf({ id, protocol }: LessonEntry): Lecture {
  if (id.startsWith('lessons/intro-')) return 'intro';
  return lectures.find((lecture) => lecture === protocol) ?? 'others';
}

/** Null if the scenario has no lesson. */
export function lessonEntry(id: string, file: string, subject: Subject): LessonEntry | null {
  const { lesson, name, protocol } = subject.scenario;
  if (lesson === undefined) return null;
  // YAML reads every line break in the `replace` of a change as \n.
  const text = subject.text.replaceAll('\r\n', '\n');
  return { id, file, subject, text, name, protocol, lesson };
}

/** All lessons in a folder, by lecture and from intro to deep, each after its prerequisites. */
export async function lessonsIn(folder: string): Promise<LessonEntry[]> {
  const found: LessonEntry[] = [];
  for (const { id, path, text } of scenarioFiles(folder)) {
    if (!/^lesson:/m.test(text)) continue;
    const opened = await openScenario(text, `${id}.yaml`, catalogue);
    if (!opened.ok) throw new Error(formatProblems(opened.problems));
    const entry = lessonEntry(id, join(folder, path), opened.open);
    if (entry !== null) found.push(entry);
  }
  return lectures.flatMap((lecture) => {
    const own = found.filter((entry) => lectureOf(entry) === lecture);
    return levels.flatMap((level) => inOrder(own.filter(({ lesson }) => lesson.level === level)));
  });
}

/** Lessons with prerequisites come first, then those that start a new topic. */
function inOrder(lessons: readonly LessonEntry[]): LessonEntry[] {
  const ordered = new Set<LessonEntry>();
  const begins = ({ lesson }: LessonEntry) => lesson.needs.length === 0;
  const add = (entry: LessonEntry, above: readonly LessonEntry[]) => {
    const needed = lessons.filter(({ id }) => entry.lesson.needs.includes(id));
    for (const one of needed) if (!above.includes(one)) add(one, [...above, entry]);
    ordered.add(entry);
  };
  for (const entry of lessons) if (!begins(entry)) add(entry, []);
  for (const entry of lessons) add(entry, []);
  return [...ordered];
}

/** Runs a lesson's scenario with its own seed, and finds the event of each beat. */
export async function play(entry: LessonEntry): Promise<Played> {
  const { id, text, lesson, subject } = entry;
  const file = basename(entry.file);
  const { scenario } = subject;
  const binding = new Binding(lesson.beats.map(({ when }) => conditionOf(when)));
  const parts: Uint8Array[] = [];
  const about = { engine: packageVersion(), file, text, mutants: scenario.mutants };
  const run = runScenario(subject.prepare(String(scenario.seed ?? 1)), {
    observers: [binding],
    record: { about, sink: (part) => void parts.push(part) },
  });
  const beats: PlayedLesson['beats'] = lesson.beats.map(({ say, focus = [], pause }, i) => ({
    event: binding.events[i] ?? null,
    say: say.trim(),
    focus,
    pause,
  }));
  const asked = lesson.beats.findIndex(({ ask }) => ask === true);
  const { event = -1, focus = [] } = beats[asked] ?? {};
  const question = lesson.question?.trim() ?? null;
  const played: PlayedLesson = {
    id,
    title: lesson.title,
    level: lesson.level,
    minutes: lesson.time === undefined ? null : Math.round(lesson.time / 60_000_000),
    question,
    choices: lesson.choices ?? [],
    answer: lesson.answer ?? 0,
    hint: lesson.hint ?? null,
    beats:
      question === null
        ? beats
        : beats.toSpliced(asked + 1, 0, {
            event,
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
    source: lesson.source,
  };
  const module = moduleNamedIn(text) ?? stateMachineIn(text);
  const own = module === null ? null : await ownScript(module);
  return {
    entry,
    lesson: played,
    bytes: joinParts(parts),
    events: run.events,
    script: run.script,
    violation: run.violation,
    own,
  };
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

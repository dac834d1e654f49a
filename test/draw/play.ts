/** Makes the runs of a drawn world as its command would, within a budget. */
import type { Violation, World } from '../../sim/engine/index.ts';
import { tallyRun } from '../../sim/evidence/index.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import { playToVerdict } from '../../sim/pipeline/index.ts';
import { searchFor } from '../../sim/pipeline/target.ts';
import { runBatch } from '../../sim/search/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import type { DrawnWorld } from './worlds.ts';

/** No run begins after `runs` or `events`. */
export interface Effort {
  readonly runs: number;
  readonly events: number;
}

/** Most failures come early, so short searches of many worlds find more than a few long ones. */
export const SHORT: Effort = { runs: 64, events: 20_000 };
/** A bug that needs several rare steps in one run, such as a stale read, takes thousands. */
export const DEEP: Effort = { runs: 4000, events: 2_000_000 };

/** In events. A plain run is interrupted there. */
const LONGEST_RUN = 60_000;

export interface Playing {
  readonly seed: number;
  readonly effort: Effort;
  /** Whether this violation ends the runs as their failure. */
  isWanted(violation: Violation): boolean;
  /** Sees the end of each run. */
  onEnd(world: World): void;
}

export interface Played {
  runs: number;
  events: number;
  /** What failed, the command that repeats it, and the scenario. An exception is a failure too. */
  failure: string | null;
}

export async function played(world: DrawnWorld, playing: Playing): Promise<Played> {
  const { command, subject } = world;
  const done: Played = { runs: 0, events: 0, failure: null };
  let what: string | null;
  try {
    const violation = await (command === 'run' ? run : search)(subject, playing, done);
    what = violation && `${violation.invariant}: ${violation.message}`;
  } catch (error) {
    done.runs++;
    what = String((error as Error).stack)
      .split('\n', 4)
      .join(' ');
  }
  if (what === null) return done;
  const flags = `--seed ${command === 'run' ? playing.seed + done.runs - 1 : playing.seed}`;
  const runs = command === 'run' ? '' : ` --runs ${done.runs}`;
  const again = `Save this as drawn.yaml, and run: npm run sim -- ${command} drawn.yaml`;
  return { ...done, failure: `${what}\n${again} ${flags}${runs}\n${world.text}` };
}

function search(subject: Subject, playing: Playing, done: Played): Violation | null {
  const { seed, effort } = playing;
  const whole = searchFor({ subject, seed: String(seed) });
  const count = (world: World, tally: Record<string, number>): void => {
    whole.count?.(world, tally);
    playing.onEnd(world);
    done.runs++;
    done.events += world.counters.events;
  };
  const isWanted = (_run: number, violation: Violation | null): boolean =>
    violation !== null && playing.isWanted(violation);
  const batch = runBatch({ ...whole, count }, 0, effort.runs, isWanted);
  for (;;) {
    const next = batch.next(done.events < effort.events);
    if (next.done === true) return next.value.found?.violation ?? null;
  }
}

/** The scenario has no `max_events`, because `run` lengthens only one that states no limit. */
async function run(written: Subject, playing: Playing, done: Played): Promise<Violation | null> {
  const { effort } = playing;
  const counter = { afterEvent: () => void done.events++ };
  while (done.runs < effort.runs && done.events < effort.events) {
    const last = done.events + Math.min(2 * effort.events, LONGEST_RUN);
    const interrupted = (): boolean => done.events >= last;
    const seed = String(playing.seed + done.runs);
    const play = (subject: Subject) => {
      const prepared = subject.prepare(seed);
      const ended = runScenario(prepared, { observers: [counter], interrupted });
      return Promise.resolve({ prepared, run: ended });
    };
    const { prepared, run: ended } = await playToVerdict(written, seed, play, interrupted);
    if (ended.script !== null) throw new Error(ended.script.reason);
    tallyRun(prepared, ended.world);
    if (ended.reason !== 'interrupted') playing.onEnd(ended.world);
    done.runs++;
    if (ended.violation !== null && playing.isWanted(ended.violation)) return ended.violation;
  }
  return null;
}

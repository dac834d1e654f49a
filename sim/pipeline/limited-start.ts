/** Loads a scenario so that `time` and Ctrl-C end a start of its programs, with a message and a log. */
import type { NotSimulatedError } from '../engine/index.ts';
import { saveLog } from '../report/index.ts';
import { RunError, StartEndedError, withStartLimit, type Style } from '../support/io/index.ts';
import { stemOf, type Place } from './save/place.ts';

/** A shorter `time` is meant for the runs. That of a test does not count its loading. */
const LEAST_MS = { command: 10_000, test: 60_000 };

interface Loading {
  readonly by: keyof typeof LEAST_MS;
  readonly timeUs?: number | undefined;
  /** Where the log goes. */
  readonly place: () => Place;
  readonly style: Style;
}

export async function limitingStarts<Result>(
  { by, timeUs = Infinity, place, style }: Loading,
  load: () => Result | Promise<Result>,
): Promise<Result> {
  const ms = Math.max(timeUs / 1000, LEAST_MS[by]);
  try {
    return await withStartLimit({ ms, takesCtrlC: by === 'command' }, load);
  } catch (error) {
    if (!(error instanceof StartEndedError)) throw error;
    const cause = error.cause as NotSimulatedError;
    const log = saveLog(stemOf(place()), cause.setupLog ?? [], style);
    const option = by === 'command' ? '--time' : '`time`';
    if (error.ending === 'time')
      cause.message += `\nThe start was ended after ${ms / 1000} s of real time; if it is only slow, raise ${option}`;
    const stop = new RunError(cause, 'the start', log === null ? {} : { log });
    stop.message = log === null ? cause.message : `${cause.message}\nlog: ${log}`;
    throw error.ending === 'time' ? stop : new StartEndedError('interrupt', stop);
  }
}

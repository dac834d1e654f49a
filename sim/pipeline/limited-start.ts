/** Lets `time` and Ctrl-C end the first start of programs, with a message and a log. */
import type { NotSimulatedError } from '../engine/index.ts';
import { saveLog } from '../report/index.ts';
import { RunError, StartEndedError, withStartLimit, type Style } from '../support/io/index.ts';
import type { TestOptions } from './options.ts';
import { placeOf, spare, stemOf, type Place } from './save/place.ts';

/** A shorter `time` is meant for the runs. That of a test does not count its loading. */
const LEAST_MS = { command: 10_000, test: 60_000 };

interface Loading {
  readonly by: keyof typeof LEAST_MS;
  readonly timeUs?: number | undefined;
  /** Where the log goes. */
  readonly place: () => Place;
  readonly style: Style;
}

/** For a command with a scenario file. */
export function loadingOf(file: string, { time, out }: TestOptions, style: Style): Loading {
  return { by: 'command', timeUs: time, place: () => placeOf(file, 'start', out), style };
}

export async function limitingStarts<Result>(
  { by, timeUs = Infinity, place, style }: Loading,
  load: () => Result | Promise<Result>,
): Promise<Result> {
  const ms = Math.max(timeUs / 1000, LEAST_MS[by]);
  try {
    return await withStartLimit({ ms, takesCtrlC: by === 'command' }, load);
  } catch (thrown) {
    const error = thrown instanceof RunError ? thrown.cause : thrown;
    if (!(error instanceof StartEndedError)) throw thrown;
    const cause = error.cause as NotSimulatedError;
    const log = saveLog(stemOf(spare(place())), cause.setupLog ?? [], style);
    const option = by === 'command' ? '--time' : '`time`';
    const ended = `The start made no progress for ${ms / 1000} s; to wait longer, raise ${option}`;
    if (error.ending === 'time') cause.message += `\n${ended}`;
    const stop = new RunError(cause, 'the start', log === null ? {} : { log });
    stop.message = log === null ? cause.message : `${cause.message}\nlog: ${log}`;
    throw error.ending === 'time' ? stop : new StartEndedError('interrupt', stop);
  }
}

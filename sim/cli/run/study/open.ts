/** Opens and validates every point of a study before the first run. */
import type { TestOptions } from '../../../pipeline/index.ts';
import { count } from '../../../report/story/index.ts';
import type { Problem } from '../../../scenario/index.ts';
import { openEach, scenarioText, type Attempt, type Usable } from '../../input/index.ts';
import type { Session } from '../../terminal/index.ts';
import { drawingFaults } from '../faults.ts';
import { isEditable, nameOf, textAt, type Point } from './points.ts';

export interface OpenPoint extends Usable {
  readonly point: Point;
  /** The user's text. */
  readonly written: string;
  /** The user's text with the point's values, before Schism has completed it. */
  readonly stated: string;
}

type Unusable = Exclude<Attempt, Usable>;

export async function openPoints(
  files: readonly string[],
  points: readonly Point[],
  options: TestOptions,
  session: Session,
): Promise<(OpenPoint | Unusable)[]> {
  const attempts: (OpenPoint | Unusable)[] = [];
  for (const file of files) {
    // Standard input can be read only once.
    let written: string | undefined;
    const pointsByMistake = new Map<string, Point[]>();
    for (const point of points) {
      let stated = '';
      const read = (): string => {
        written ??= scenarioText(file, session);
        stated = textAt(point, written);
        return stated;
      };
      const [opened] = (await openEach([file], session, options, { isForRun: true, read })) as [
        Attempt,
      ];
      const attempt = options.faults === undefined ? opened : drawingFaults(opened);
      if ('open' in attempt) attempts.push({ ...attempt, point, written: written ?? '', stated });
      else if (point.length === 0 || written === undefined || !isEditable(written)) {
        attempts.push(attempt);
        break;
      } else {
        const mistakes = 'refusal' in attempt ? [attempt.refusal] : attempt.problems.map(textOf);
        for (const mistake of mistakes)
          pointsByMistake.set(mistake, [...(pointsByMistake.get(mistake) ?? []), point]);
      }
    }
    for (const [mistake, [first = [], ...others]] of pointsByMistake) {
      const more = others.length === 0 ? '' : ` (and ${count(others.length, 'more point')})`;
      attempts.push({ file, refusal: `${nameOf(file, first)}${more}: ${mistake}` });
    }
  }
  return attempts;
}

/** Quotes the place, because the lines of an edited text are not those of the file. */
function textOf({ message, source, column, length }: Problem): string {
  const before = source.slice(0, column - 1);
  const key = /[\w-]+: *$/.exec(before)?.[0] ?? '';
  return `${message} (at "${key}${source.slice(column - 1, column - 1 + length)}")`;
}

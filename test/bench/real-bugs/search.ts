/** One search of a build that goes on after each finding, as a user would with `--skip`. */
import { readFileSync } from 'node:fs';
import { failureId } from '../../../sim/engine/index.ts';
import { withBins, withOptions } from '../../../sim/pipeline/index.ts';
import type { Violation } from '../../../sim/engine/index.ts';
import { failureOf, placeOf, saveFound, search } from '../../../sim/pipeline/index.ts';
import { RunError } from '../../../sim/support/io/index.ts';
import { processorSeconds } from '../../linux/meter.ts';
import { opened } from '../../linux/servers.ts';
import type { Bug } from './bugs.ts';

export interface Finding {
  readonly violation: Violation;
  readonly seconds: number;
}

interface Plan {
  readonly scenario: string;
  readonly bin: string;
  readonly seed: string;
  readonly seconds: number;
  /** The start of the paths of its traces. */
  readonly out: string;
  /** A rule that one of them shares with other bugs is never skipped. */
  readonly sought?: readonly Bug[];
  readonly isDone: (findings: readonly Finding[]) => boolean;
}

export async function searchOn({ scenario, bin, seed, seconds, out, sought = [], isDone }: Plan) {
  const text = readFileSync(`scenarios/servers/${scenario}.yaml`, 'utf8');
  const [findings, inconclusive]: [Finding[], string[]] = [[], []];
  const began = processorSeconds();
  const spent = () => Math.round(processorSeconds() - began);
  const isOutOfTime = () => spent() >= seconds;
  const shared = sought.filter(({ shows }) => shows !== undefined);
  const keyOf = (one: Violation) =>
    `${failureId(one)} ${shared.findIndex(({ shows }) => shows?.test(one.message))}`;
  let runs = 0;
  const isWanted = (_run: number, violation: Violation | null) => {
    runs++;
    return violation !== null && findings.every((one) => keyOf(one.violation) !== keyOf(violation));
  };
  for (let part = 0; !isOutOfTime() && !isDone(findings); part++) {
    // With the same seed it would repeat the runs that have passed.
    const own = part === 0 ? seed : `${seed}-${part}`;
    // One check stands for all crashes, so it stays on.
    const skip = findings
      .map((one) => one.violation.invariant)
      .filter((id) => id !== 'servers/no-crash' && shared.every(({ rule }) => rule !== id));
    const subject = withOptions(await opened(scenario, withBins(text, [bin])), { skip });
    try {
      const { found } = await search(
        { subject, seed: own },
        { runs: Infinity, isOutOfTime, isWanted },
      );
      if (found === null) break;
      const { violation } = found;
      findings.push({ violation, seconds: spent() });
      const trace = `${out}-${findings.length}.msgpack`;
      console.error(
        `  ${spent()} s, run ${runs}, ${trace}\n    ${violation.invariant}: ${violation.message}`,
      );
      saveFound(failureOf(subject, found), placeOf(scenario, own, trace));
    } catch (error) {
      if (!(error instanceof RunError)) throw error;
      inconclusive.push(error.message);
    }
  }
  return { findings, runs, seconds: spent(), inconclusive };
}

/** One search of a build that goes on after each finding, as a user would with `known`. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { failureKey, type KnownFailure } from '../../../sim/engine/index.ts';
import { withBins } from '../../../sim/pipeline/index.ts';
import type { Violation } from '../../../sim/engine/index.ts';
import { failureOf, placeOf, saveFound, search } from '../../../sim/pipeline/index.ts';
import { editScenario, setting } from '../../../sim/scenario/index.ts';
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
  /** The scenario's entries of `known` for their rules are left out. */
  readonly sought?: readonly Bug[];
  readonly isDone: (findings: readonly Finding[]) => boolean;
}

export async function searchOn({ scenario, bin, seed, seconds, out, sought = [], isDone }: Plan) {
  const text = readFileSync(`scenarios/servers/${scenario}.yaml`, 'utf8');
  const [findings, inconclusive]: [Finding[], string[]] = [[], []];
  const began = processorSeconds();
  const spent = () => Math.round(processorSeconds() - began);
  const isOutOfTime = () => spent() >= seconds;
  const shipped = (parse(text) as { known: KnownFailure[] }).known;
  const known = shipped.filter(({ invariant }) => sought.every(({ rule }) => rule !== invariant));
  let runs = 0;
  const isWanted = (_run: number, violation: Violation | null) => {
    runs++;
    return violation !== null && violation.isKnown !== true;
  };
  for (let part = 0; !isOutOfTime() && !isDone(findings); part++) {
    // With the same seed it would repeat the runs that have passed.
    const own = part === 0 ? seed : `${seed}-${part}`;
    const subject = await opened(scenario, withBins(editScenario(text, setting({ known })), [bin]));
    try {
      const { found } = await search(
        { subject, seed: own },
        { runs: Infinity, isOutOfTime, isWanted },
      );
      if (found === null) break;
      const { violation } = found;
      findings.push({ violation, seconds: spent() });
      const { invariant } = violation;
      const key = failureKey(violation);
      known.push({ invariant, key, ...(invariant.startsWith('always/') && { continue: true }) });
      const trace = `${out}-${findings.length}.msgpack`;
      console.error(
        `  ${spent()} s, run ${runs}, ${trace}\n    ${invariant} (${key}): ${violation.message}`,
      );
      saveFound(failureOf(subject, found), placeOf(scenario, own, trace));
    } catch (error) {
      if (!(error instanceof RunError)) throw error;
      inconclusive.push(error.message);
    }
  }
  return { findings, runs, seconds: spent(), inconclusive };
}

/** Saves a failure before it is shrunk, so that it stays if the process is killed. */
import { recordSteps } from '../search/shrink/index.ts';
import { writeWhole } from '../support/io/index.ts';
import { packageVersion } from '../support/package/index.ts';
import type { Failure } from './failure.ts';
import { recordFailure } from './record.ts';
import { stemOf, type Place } from './save.ts';

/** Writes the trace, which `save` later replaces. Returns the line that announces the failure. */
export function saveFound(failure: Failure, run: number, place: Place): string {
  const found = `Run ${run + 1} violates ${failure.violation.invariant}; shrinking`;
  const path = `${stemOf(place)}.msgpack`;
  try {
    const bytes = traceOf(failure);
    if (bytes === undefined) return `${found} it`;
    writeWhole(path, bytes);
    return `${found} ${path}`;
  } catch {
    // If the problem lasts, `save` reports it.
    return `${found} it`;
  }
}

function traceOf(failure: Failure): Uint8Array | undefined {
  const { subject, seed, steps, timeline, violation } = failure;
  if (timeline === undefined) {
    // This takes one run, and writing the steps as a schedule takes several.
    const { file, text, scenario } = subject;
    const about = { engine: packageVersion(), file, text, mutants: scenario.mutants };
    const { bytes, world } = recordSteps(subject.prepare(seed).world, steps, about);
    if (world.violation?.invariant === violation.invariant) return bytes;
  }
  return recordFailure({ failure, shrunk: null })?.bytes;
}

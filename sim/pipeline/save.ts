/** Where a violating run is kept: its trace, and beside it its scenario and its page. */
import { dirname, join } from 'node:path';
import type { Kept } from '../property/index.ts';
import {
  discard,
  isFolder,
  openOutput,
  quoted,
  UsageError,
  writeWhole,
  type Style,
} from '../io/index.ts';
import { movedText } from '../registry/index.ts';
import type { Catalogue } from '../scenario/index.ts';
import { retold, writePageBeside } from '../report/index.ts';
import type { Tale } from '../story/index.ts';

export interface KeptPaths {
  /** Null when no scenario alone leads to the violation. */
  readonly scenario: string | null;
  readonly trace: string;
  /** Null when the viewer is not built. */
  readonly page: string | null;
}

interface KeptRun extends Pick<Kept, 'text' | 'hasSchedule' | 'bytes'> {
  /** For the page. Left out, it comes of a replay: with `catalogue` for code of the user's. */
  readonly tale?: Tale;
  readonly catalogue?: Catalogue;
}

export interface Place {
  /** Of the files, when `out` is a folder. */
  readonly name: string;
  /** As the user says it: a folder, or the name of the trace; left out: the folder `out`. */
  readonly out: string | undefined;
}

function keptPaths({ name, out }: Place) {
  const file = name.replaceAll(/[^\p{L}\p{M}\p{N}_.-]+/gu, '-');
  const isFile = out !== undefined && !/[/\\]$/.test(out) && !isFolder(out);
  const base = isFile ? out.replace(/\.msgpack$/, '') : join(out ?? 'out', file);
  return { scenario: `${base}.yaml`, trace: `${base}.msgpack` };
}

/** Throws when nothing can be kept there, or would replace `input`: before the work, not after. */
export function checkPlace(place: Place, input: string): void {
  for (const path of Object.values(keptPaths(place))) discard(openOutput(path, [input]));
}

/**
 * Returns what was written: a scenario only if it does the same when it is run; null when there is
 * no place any more, which is said: what was found is reported all the same.
 */
export function writeKept(
  { text, hasSchedule, bytes, tale, catalogue }: KeptRun,
  place: Place,
  style: Style,
): KeptPaths | null {
  const { trace, scenario: beside } = keptPaths(place);
  const scenario = hasSchedule ? beside : null;
  try {
    if (scenario !== null) writeWhole(scenario, movedText(text, '.', dirname(scenario)));
    writeWhole(trace, bytes);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    style.io.note(`${error.message}\n`);
    return null;
  }
  const page = writePageBeside(trace, tale ?? retold(bytes, catalogue), style);
  return { scenario, trace, page };
}

/** Where everything is, and what can be done with it: commands that are ready to be copied. */
export function keptText({ scenario, trace, page }: KeptPaths, { call }: Style): string {
  const path = quoted(trace);
  const rows = [
    ['Trace', trace],
    ['Scenario', scenario],
    ['Page', page],
    ['Replay', `${call} replay ${path}`],
    ['Explain', `${call} explain ${path}`],
    ['Test', scenario && `${call} trace export --format vitest ${path}`],
  ] as const;
  return rows
    .map(([name, text]) => (text === null ? '' : `  ${name.padEnd(9)} ${text}\n`))
    .join('');
}

/** The options of a test that a campaign stores, and which of them concern one of its scenarios. */
import { flagsText } from '../../pipeline/index.ts';
import { isServer, takesBin, todaysStrategy, type Scenario } from '../../scenario/index.ts';
import type { Job, Manifest } from './records.ts';
import { KEPT, regressionFolder } from './regressions.ts';

/** Only campaigns that agree on these can be merged. Their strategies may differ. */
export const STORED_OPTIONS = [
  'faults',
  'bounds',
  'machine',
  'skip',
  'bin',
  'strict',
  'requireAllRuns',
] as const;

export type StoredOptions = Pick<Manifest, (typeof STORED_OPTIONS)[number] | 'strategy'>;

/** The `--bin` flags for these programs. One without a name applies only to real servers. */
export function binsFor(
  { bin = [] }: StoredOptions,
  programs: Scenario['programs'] = {},
): string[] {
  const candidates = Object.entries(programs).filter(([, program]) => takesBin(program));
  return bin.filter((given) => {
    const named = /^([\w.-]+)=/.exec(given)?.[1];
    return candidates.some(([name, one]) => (named === undefined ? isServer(one) : named === name));
  });
}

/** The flags with which `search` repeats a job. It refuses those that do not fit its scenario. */
export function searchFlags({ file, arm, seed }: Job, manifest: Manifest): string {
  const scenario = manifest.targets.find((one) => one.file === file)?.scenario;
  return flagsText({
    ...(arm === KEPT
      ? { regressions: regressionFolder(manifest, file) }
      : { strategy: todaysStrategy(arm), seed }),
    faults: manifest.faults,
    bounds: scenario?.bounds === undefined ? undefined : manifest.bounds,
    machine: scenario?.machine === undefined ? undefined : manifest.machine,
    skip: manifest.skip?.filter((id) => scenario?.skip?.includes(id)),
    bin: binsFor(manifest, scenario?.programs),
  });
}

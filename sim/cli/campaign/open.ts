/** Applies the options of a campaign to one scenario, in the coordinator and in every worker. */
import { readFileSync } from 'node:fs';
import { binsFor, CampaignError, type StoredOptions } from '../../frontends/campaign/index.ts';
import { catalogue } from '../../load/registry/index.ts';
import { openScenario, type Subject } from '../../load/run/index.ts';
import { withBins, withOptions } from '../../pipeline/index.ts';
import { formatProblems, knownInvariants, nodeKindOf, programsIn } from '../../scenario/index.ts';
import { optionsOf } from '../input/index.ts';
import { decodeText } from '../../support/io/index.ts';

/** The scenarios of a folder differ, so each gets only the options that it can have. */
export function withStoredOptions(written: Subject, stored: StoredOptions): Subject {
  const entry = written.catalogue.protocols.get(written.scenario.protocol);
  const known = entry === undefined ? [] : knownInvariants(entry, written.catalogue);
  const { faults, strict, strategy } = stored;
  const machine = nodeKindOf(written).machine === undefined ? undefined : stored.machine;
  const bounds = written.scenario.programs === undefined ? stored.bounds : undefined;
  const skip = stored.skip?.filter((id) => known.some((one) => one.id === id));
  // `campaign start` reports mistakes in the flags once, not for each scenario.
  return withOptions(
    written,
    optionsOf({ faults, bounds, strict, strategy, machine, skip }, []),
    '--',
  );
}

/** Opens a scenario that `campaign start` has accepted. */
export async function openTarget(file: string, stored: StoredOptions): Promise<Subject> {
  const text = decodeText(readFileSync(file));
  const bin = binsFor(stored, programsIn(text)?.programs);
  const opened = await openScenario(withBins(text, bin, '--'), file, catalogue);
  if (opened.ok) return withStoredOptions(opened.open, stored);
  throw new CampaignError(formatProblems(opened.problems).trimEnd());
}

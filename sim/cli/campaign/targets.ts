/** Opens the files and folders that `campaign start` is given. */
import { relative } from 'node:path';
import {
  binsFor,
  targetOf,
  yamlIn,
  type Manifest,
  type StoredOptions,
  type Target,
} from '../../frontends/campaign/index.ts';
import { NotSimulatedError } from '../../engine/index.ts';
import { unsearchable } from '../../pipeline/index.ts';
import { programsIn, type Problem } from '../../scenario/index.ts';
import { attempts, isFolder, type Session } from '../terminal/index.ts';
import { openSubject, scenarioText } from '../input/index.ts';
import { withStoredOptions } from './open.ts';

const SCENARIO = /(?:^|^\{.*\b|")(?:protocol|programs?|cluster_config)"?\s*:/m;

/**
 * An unsearchable file is an error if it was named directly, and is skipped if it was found in a
 * folder. A scenario that Schism cannot simulate must not keep the others from being searched.
 */
export async function targetsOf(
  paths: readonly string[],
  plan: StoredOptions & Pick<Manifest, 'seed'>,
  session: Session,
  { problems, places }: { readonly problems: string[]; readonly places: Problem[] },
): Promise<Pick<Manifest, 'targets' | 'skipped'>> {
  const { seed, strategy } = plan;
  if (paths.includes('-'))
    problems.push('a campaign cannot read standard input; name scenario files');
  const named = paths.filter((path) => path !== '-' && !isFolder(path)).map(seenFromHere);
  const found = paths.filter(isFolder).flatMap(yamlIn).map(seenFromHere);
  const targets: Target[] = [];
  const skipped: Manifest['skipped'] = [];
  let stop: NotSimulatedError | undefined;
  for (const file of [...new Set([...named, ...found])].toSorted()) {
    const text = attempts(problems)(() => scenarioText(file, session));
    if (text === null) continue;
    if (!named.includes(file) && !SCENARIO.test(text)) {
      skipped.push({ file, why: 'not a scenario: it has neither a protocol nor programs' });
      continue;
    }
    const bin = binsFor(plan, programsIn(text)?.programs);
    const written = await openSubject(file, session, problems, places, { bin });
    const mistakes: string[] = [];
    const subject = written && attempts(mistakes)(() => withStoredOptions(written, plan));
    problems.push(...mistakes.map((mistake) => `${file}: ${mistake}`));
    if (subject === null) continue;
    try {
      // The scenario's schedule may depend on the random values of its own seed.
      const [why] = unsearchable(subject, String(subject.scenario.seed ?? seed));
      if (why === undefined) targets.push(await targetOf(file, subject, seed, strategy));
      else if (named.includes(file)) problems.push(`${file}: ${why}`);
      else skipped.push({ file, why });
    } catch (error) {
      if (!(error instanceof NotSimulatedError)) throw error;
      stop ??= error;
      skipped.push({ file, why: error.message, code: error.reason });
    }
  }
  if (targets.length + problems.length + places.length === 0) {
    if (stop !== undefined) throw stop;
    problems.push(
      `there is no scenario to search in ${paths.join(', ')}; ${session.call} init writes one`,
      ...skipped.map(({ file, why }) => `${file}: ${why}`),
    );
  }
  // A flag may be meant for a scenario that could not be opened.
  const areAllOpen = places.length === 0 && stop === undefined;
  if (targets.length > 0 && areAllOpen) problems.push(...unusedFlags(plan, targets));
  return { targets, skipped };
}

/** A flag that fits no scenario is probably misspelled. */
function unusedFlags(stored: StoredOptions, targets: readonly Target[]): string[] {
  const { skip = [], bin = [] } = stored;
  const skipped = targets.flatMap(({ scenario }) => scenario?.skip ?? []);
  const used = targets.flatMap(({ scenario }) => binsFor(stored, scenario?.programs));
  return [
    ...skip
      .filter((id) => !skipped.includes(id))
      .map((id) => `--skip: no scenario has the invariant "${id}"; see schism list invariants`),
    ...bin
      .filter((given) => !used.includes(given))
      .map((given) => `--bin: no scenario has a real server for "${given}"`),
  ];
}

/** A relative path, which is the same in every checkout. */
function seenFromHere(path: string): string {
  return relative('.', path).replaceAll('\\', '/');
}

/** Finds the scenarios that a campaign searches in the given files and folders. */
import { existsSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { scenarioCode, type Manifest, type Target } from '../../campaign/index.ts';
import { boundsText, expectsViolation, searchFor, unsearchable } from '../../pipeline/index.ts';
import type { Subject } from '../../run/index.ts';
import { nodeKindOf, type Problem } from '../../scenario/index.ts';
import { attempts, isFolder, type Session } from '../terminal/index.ts';
import { openSubject, scenarioText, withFaultsFlag } from '../input/index.ts';

/**
 * A portfolio divides runs, and gives few to slow strategies. A campaign divides time, so they need
 * more weight.
 */
const LEAST_WEIGHT = 25;
/** A timed run is roughly this many times longer than an untimed one. */
const TIMED = 20;
const timedArms = ['swarm', 'crashes', 'timelines', 'aimed', 'leader-changes'];

const SCENARIO = /(?:^|^\{.*\b|")(?:protocol|programs?|cluster_config)"?\s*:/m;

/**
 * An unsearchable file is an error if it was named directly, and is skipped if it was found in a
 * folder.
 */
export async function targetsOf(
  paths: readonly string[],
  { seed, faults }: Pick<Manifest, 'seed' | 'faults'>,
  session: Session,
  { problems, places }: { readonly problems: string[]; readonly places: Problem[] },
): Promise<Pick<Manifest, 'targets' | 'skipped'>> {
  if (paths.includes('-'))
    problems.push('a campaign cannot read standard input; name scenario files');
  const named = paths.filter((path) => path !== '-' && !isFolder(path)).map(seenFromHere);
  const found = paths.filter(isFolder).flatMap(yamlIn).map(seenFromHere);
  const targets: Target[] = [];
  const skipped: Manifest['skipped'] = [];
  for (const file of [...new Set([...named, ...found])].toSorted()) {
    const text = attempts(problems)(() => scenarioText(file, session));
    if (text === null) continue;
    if (!named.includes(file) && !SCENARIO.test(text)) {
      skipped.push({ file, why: 'not a scenario: it has neither a protocol nor programs' });
      continue;
    }
    const written = await openSubject(file, session, problems, places);
    const mistakes: string[] = [];
    const subject = written && attempts(mistakes)(() => withFaultsFlag(written, faults));
    problems.push(...mistakes.map((mistake) => `${file}: ${mistake}`));
    if (subject === null) continue;
    // The scenario's schedule may depend on the random values of its own seed.
    const [why] = unsearchable(subject, String(subject.scenario.seed ?? seed));
    if (why === undefined) targets.push(await targetOf(file, subject, seed));
    else if (named.includes(file)) problems.push(`${file}: ${why}`);
    else skipped.push({ file, why });
  }
  if (targets.length + problems.length + places.length === 0) {
    problems.push(
      `there is no scenario to search in ${paths.join(', ')}; ${session.call} init writes one`,
      ...skipped.map(({ file, why }) => `${file}: ${why}`),
    );
  }
  return { targets, skipped };
}

async function targetOf(file: string, subject: Subject, seed: string): Promise<Target> {
  const search = searchFor({ subject, seed });
  const { arms, blocks } = search.portfolio;
  return {
    file,
    name: subject.scenario.name,
    code: await scenarioCode(file),
    expectsViolation: expectsViolation({ subject, seed }),
    batchEvents: nodeKindOf(subject).budgets.batch,
    arms: [...arms, ...blocks.map(({ arm }) => ({ arm, weight: 0 }))].map(({ arm, weight }) => ({
      name: arm.name,
      weight: Math.max(LEAST_WEIGHT, weight),
      runEvents: search.scope.horizon * (timedArms.includes(arm.name) ? TIMED : 1),
    })),
    probes: (search.probes ?? []).map(({ id, title }) => ({ id, title })),
    bounds: boundsText(subject, search),
    scenario: subject.scenario,
  };
}

/** Skips node_modules, hidden folders and the output of earlier searches. */
function yamlIn(folder: string): string[] {
  if (existsSync(join(folder, 'journal.jsonl'))) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (/^(?:\..*|node_modules|out)$/.test(entry.name)) return [];
    if (entry.isDirectory()) return yamlIn(path);
    return /\.ya?ml$/i.test(path) ? [path] : [];
  });
}

/** A relative path, which is the same in every checkout. */
function seenFromHere(path: string): string {
  return relative('.', path).replaceAll('\\', '/');
}

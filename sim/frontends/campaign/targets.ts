/** The scenarios that a campaign searches, and how it divides their runs into batches. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { boundsText, expectsViolation, searchFor } from '../../pipeline/index.ts';
import { WITH_TEXT } from '../../load/registry/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { nodeKindOf, type Scenario } from '../../scenario/index.ts';
import { maskedValue, secretHider } from '../../support/io/index.ts';
import { scenarioCode } from './code.ts';
import type { Target } from './records.ts';

/** A timed run is roughly this many times longer than an untimed one. */
const TIMED = 20;
const TIMED_STRATEGIES = ['swarm', 'crashes', 'timelines', 'aimed', 'paced', 'leader-changes'];

export async function targetOf(
  file: string,
  subject: Subject,
  seed: string,
  strategy?: string,
): Promise<Target> {
  const target = { subject, seed, ...(strategy !== undefined && { strategy }) };
  const search = searchFor(target);
  const names = search.portfolio.shares.map((share) => share.strategy.name);
  const isTimed = names.every((name) => TIMED_STRATEGIES.includes(name));
  return {
    file,
    name: subject.scenario.name,
    code: await scenarioCode(file),
    expectsViolation: expectsViolation({ subject, seed }),
    batchEvents: nodeKindOf(subject).budgets.batch,
    runEvents: search.scope.horizon * (isTimed ? TIMED : 1),
    arms: names.map((name) => ({ name })),
    probes: (search.probes ?? []).map(({ id, title }) => ({ id, title })),
    bounds: boundsText(subject, search),
    scenario: forReports(subject.scenario),
  };
}

/** Skips node_modules, hidden folders and the output of earlier searches. */
export function yamlIn(folder: string): string[] {
  if (existsSync(join(folder, 'journal.jsonl'))) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (/^(?:\..*|node_modules|out)$/.test(entry.name)) return [];
    if (entry.isDirectory()) return yamlIn(path);
    return /\.ya?ml$/i.test(path) ? [path] : [];
  });
}

const OF_PROGRAMS = ['programs', 'setup', 'compose', 'maelstrom'];

/** The manifest's copy of a scenario, which never runs. */
export function forReports(scenario: Scenario): Scenario {
  const hide = secretHider(Object.keys(scenario.programs ?? {}));
  const hidden = Object.entries(scenario)
    .filter(([key]) => WITH_TEXT.test(key) || OF_PROGRAMS.includes(key))
    .map(([key, value]) => [key, maskedValue(value, hide)]);
  return { ...scenario, ...(Object.fromEntries(hidden) as Partial<Scenario>) };
}

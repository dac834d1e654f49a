/** How soon the shipped workloads find public bugs, and whether they are silent on the fixes. */
import type { Row } from '../table.ts';
import { bugs, builds, type Bug } from './bugs.ts';
import { executableOf } from './builds.ts';
import { searchOn, type Finding } from './search.ts';

interface Flags {
  /** A pattern for the titles of searches: `etcd/single on etcd 3.4.16`. */
  readonly only?: string | undefined;
  /** Processor seconds for each search. */
  readonly time?: string | undefined;
  readonly seed?: string | undefined;
}

const findingOf = ({ rule, shows }: Bug, findings: readonly Finding[]) =>
  findings.find(
    ({ violation: { invariant, message, facts } }) =>
      invariant === rule &&
      shows?.test([message, ...facts.map(({ text }) => text)].join('\n')) !== false,
  );

export async function realBugsBench({
  only = '',
  time = '300',
  seed: seeds = '1,2,3',
}: Flags): Promise<object> {
  const goals: Row[] = [];
  const searches: Record<string, object> = {};
  for (const scenario of new Set(bugs.map((bug) => bug.scenario))) {
    for (const [name, build] of Object.entries(builds)) {
      const title = `${scenario} on ${name}`;
      const own = bugs.filter(
        (bug) => bug.scenario === scenario && (bug.build === name || bug.fixed === name),
      );
      if (own.length === 0 || !new RegExp(only).test(title)) continue;
      const isDone = (findings: readonly Finding[]) => own.every((bug) => findingOf(bug, findings));
      const plan = { scenario, bin: executableOf(build), seconds: parseInt(time), isDone };
      const bySeed: Finding[][] = [];
      let undecided = 0;
      for (const seed of seeds.split(',')) {
        const out = `out/real-bugs/${title.replaceAll(/\W+/g, '-')}-${seed}`;
        const { findings, ...rest } = await searchOn({ ...plan, seed, out, sought: own });
        const rules = findings.map(({ violation }) => violation.invariant).join(' ');
        searches[`${title}, seed ${seed}`] = { ...rest, rules };
        bySeed.push(findings);
        if (rest.runs === 0 || rest.inconclusive.length > 0) undecided++;
      }
      // Otherwise a fixed build that cannot even run would count as silent.
      if (own.some(({ fixed }) => fixed === name))
        goals.push({
          what: `${title}: seeds with an inconclusive search`,
          measured: undecided,
          goal: { atMost: 0 },
          baseline: `${bySeed.length} seeds`,
        });
      for (const bug of own) {
        const times = bySeed.map((findings) => findingOf(bug, findings)?.seconds);
        const where = bug.fixed === name ? `${name} (fixed)` : name;
        goals.push({
          what: `${bug.name} in ${where}: seeds that find it in ${plan.seconds} s`,
          measured: times.filter((one) => one !== undefined).length,
          goal: bug.fixed === name ? { atMost: 0 } : { atLeast: times.length },
          baseline: `processor seconds: ${times.map((one) => one ?? 'never').join(', ')}`,
        });
      }
    }
  }
  return { goals, searches };
}

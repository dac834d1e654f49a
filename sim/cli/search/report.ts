/** The result of a search as text. */
import { endingIn } from '../../engine/index.ts';
import {
  begin,
  boundsText,
  coveredIn,
  verdictText,
  searchFor,
  failuresText,
  verdictAfterFailures,
} from '../../pipeline/index.ts';
import type { SearchTotals, SavedFailure, Verdict } from '../../pipeline/index.ts';
import { unreachedProbes } from '../../report/index.ts';
import { widthOf } from '../../support/io/index.ts';
import { coveredRows, exitRows, protocolText } from '../../load/run/index.ts';
import { nodeKindOf, searchedModelOf } from '../../scenario/index.ts';
import { sparedBareQuorum } from '../../search/index.ts';
import { headText, number, table, type Session } from '../terminal/index.ts';
import { list } from '../../faults/index.ts';
import { count } from '../../report/story/index.ts';
import type { SearchFlags } from './flags.ts';
import type { SearchPlan } from './plan.ts';

interface SearchResult {
  readonly plan: SearchPlan;
  readonly totals: SearchTotals;
  readonly saved: SavedFailure | null;
  readonly failures: readonly SavedFailure[];
  readonly verdict: Verdict;
}

/** Printed before the search starts, so that the seed is visible even if the search hangs. */
export function printSearchHead(
  plan: Pick<SearchPlan, 'file' | 'subject' | 'seed'>,
  flags: SearchFlags,
  session: Session,
): void {
  const { io } = session;
  const { scenario } = plan.subject;
  const clients = scenario.workload?.clients ?? 0;
  const parts = [
    plan.file,
    protocolText(scenario),
    ...(scenario.mutants.length === 0 ? [] : [`with ${list(scenario.mutants)}`]),
    [
      count(scenario.cluster_config.nodes, 'node'),
      ...(clients === 0 ? [] : [count(clients, 'client')]),
    ].join(', '),
    `seed ${plan.seed}`,
  ];
  const head = `${parts.join(' · ')}\n`;
  if (flags.json === true) io.note(head);
  else io.print(headText(head, scenario.name, session));
}

export function printSearch(result: SearchResult, flags: SearchFlags, session: Session): void {
  const { io } = session;
  const { saved, failures, verdict } = result;
  if (saved === null) io.print(`${verdictLine(verdict, session)}\n`);
  else io.print(failuresText(failures, session) + verdictAfterFailures(verdict, session));
  if (flags.coverage === true) io.print(`\n${coverage(result)}`);
  const columns = widthOf(session);
  if (saved === null || session.isVerbose === true) {
    io.print(`\n${explored(result, columns)}\n${searchIdLine(result)}\n`);
  } else {
    io.print(table(exitRows(coveredIn(result.plan, result.totals)), undefined, columns));
  }
}

export function verdictLine(verdict: Verdict, session: Session): string {
  const hasKnown = verdict.warnings?.some(({ code }) => code === 'known-failure') === true;
  const what = hasKnown ? 'no new violation' : 'no violation';
  const passed = `${session.paint.good(session.paint.yes)} ${what} within these bounds`;
  return verdictText(verdict, passed, session);
}

const ONLY_IN_TIMED_RUNS = 'pauses, clock faults, disk faults and realistic timing';

/** What the search covered, and what it did not. */
function explored({ totals, plan, saved }: SearchResult, columns: number): string {
  const timed = ['swarm', 'timelines', 'aimed', 'paced', 'leader-changes'].reduce(
    (sum, arm) => sum + (totals.arms.get(arm)?.runs ?? 0),
    0,
  );
  const hasModel = searchedModelOf(plan.subject.scenario) !== null;
  const { protocol } = plan.subject.prepare(plan.seed).world;
  const isInTime = protocol.assumesSynchrony === true && totals.arms.has('crashes');
  const rows: (readonly [string, string])[] = [
    [
      'Explored',
      `${count(totals.runs, 'run')}, ${number(totals.events)} events` +
        (nodeKindOf(plan.subject).showsRoles
          ? `, ${count(totals.states.size, 'distinct final state')} (by roles, epochs and logs)`
          : '') +
        (totals.walks === 0
          ? ''
          : `; also ${count(totals.walks, 'random walk')} through the handlers alone`),
    ],
    ...(saved === null ? coveredRows : exitRows)(coveredIn(plan, totals)),
    ['Bounds', boundsText(plan.subject, searchFor(plan))],
    [
      'Not tried',
      hasModel
        ? 'longer runs, and faults outside the model'
        : isInTime
          ? 'longer runs, more faults; late or lost messages, which the protocol assumes never ' +
            'occur'
          : `longer runs, more faults${timed === 0 ? `; ${ONLY_IN_TIMED_RUNS}` : ''}`,
    ],
  ];
  if (timed > 0 && !hasModel && !isInTime) {
    rows.push(['Timed', `only ${count(timed, 'run')} could have ${ONLY_IN_TIMED_RUNS}`]);
  }
  const { world } = begin(plan.subject, plan.seed);
  const ending = endingIn(world);
  if (ending.length > 0 && !hasModel) {
    rows.push([
      'Unchecked',
      `${ending.join(', ')} in runs that stopped at a bound, because the check needs a whole run`,
    ]);
  }
  const spared = sparedBareQuorum(world);
  if (spared.length > 0 && !hasModel && saved === null) {
    rows.push([
      'Unchecked',
      `${spared.join(', ')} while the search keeps a node down; give an invariant ` +
        '`needsOnlyQuorum: true` if it must hold then too',
    ]);
  }
  const hasLogs =
    nodeKindOf(plan.subject).showsRoles &&
    world.nodes.some(({ state }) => state === null || world.protocol.observe(state).log !== null);
  const setting = { scenario: plan.subject.scenario, hasLogs };
  const never = unreachedProbes(searchFor(plan).probes ?? [], totals.probes, totals.tally, setting);
  const titles = never.map(({ title }) => title).join('; ');
  if (never.length > 0) rows.push(['Unreached', `situations that no run had: ${titles}`]);
  return table(rows, undefined, columns);
}

function coverage({ totals, plan }: SearchResult): string {
  const arms = [...totals.arms].toSorted(([, a], [, b]) => b.runs - a.runs);
  const rows = arms.map(([name, { runs, events, hits }]) => {
    const average = Math.round(events / runs);
    const found = hits === 0 ? '' : `, ${count(hits, 'violation')}`;
    return [name, `${count(runs, 'run')} of ${average} events on average${found}`] as const;
  });
  const probes = (searchFor(plan).probes ?? []).map(({ id, title }) => {
    return [id, `at the end of ${count(totals.probes.get(id) ?? 0, 'run')}: ${title}`] as const;
  });
  return `${table(rows, 16)}\n${table(probes, 16)}`;
}

function searchIdLine({ plan, totals }: SearchResult): string {
  const strategy = plan.strategy === 'portfolio' ? 'default strategies' : plan.strategy;
  return `seed ${plan.seed} · ${strategy} · ${count(totals.runs, 'run')}`;
}

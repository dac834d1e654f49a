/** The result of a search for people. */
import { endingIn } from '../../engine/index.ts';
import { begin } from '../../property/index.ts';
import { failureText, taleText } from '../../report/index.ts';
import {
  boundsText,
  expectsViolation,
  hasPrograms,
  keptText,
  probesOf,
  shrunkText,
} from '../searching/index.ts';
import type { Hit, SearchFlags, SearchPlan } from '../searching/index.ts';
import type { SearchResult } from './ledger.ts';
import { number, table, type Session } from '../terminal/index.ts';
import { list } from '../../faults/index.ts';
import { count } from '../../story/index.ts';

/** What is known before the search: above all its seed. */
export function printSearchHead(
  plan: Pick<SearchPlan, 'file' | 'subject' | 'seed'>,
  flags: SearchFlags,
  session: Session,
): void {
  const { io, paint } = session;
  const { scenario } = plan.subject;
  const clients = scenario.workload?.clients ?? 0;
  const parts = [
    plan.file,
    scenario.protocol,
    ...(scenario.mutants.length === 0 ? [] : [`with ${list(scenario.mutants)}`]),
    [
      count(scenario.cluster_config.nodes, 'node'),
      ...(clients === 0 ? [] : [count(clients, 'client')]),
    ].join(', '),
    `seed ${plan.seed}`,
  ];
  const head = `${parts.join(' · ')}\n`;
  if (flags.json === true) io.note(head);
  else io.print(`${paint.bold(head.trimEnd())}\n${paint.dim(scenario.name)}\n\n`);
}

export function printSearch(result: SearchResult, flags: SearchFlags, session: Session): void {
  const { io } = session;
  const { hit } = result;
  if (hit !== null) io.print(hitText(result, hit, session));
  io.print(`${verdict(result, session)}\n`);
  if (flags.coverage === true) io.print(`\n${coverage(result)}`);
  io.print(`\n${explored(result)}`);
  if (hit?.paths) io.print(`\n${keptText(hit.paths, session)}`);
  io.print(`\n${receipt(result)}\n`);
}

/** The failure block of the shrunk run, and what it took to get it. */
function hitText({ seconds, plan }: SearchResult, hit: Hit, session: Session): string {
  const { found, shrunk, kept, isExpected, lengths } = hit;
  const block =
    kept === null
      ? `  ${found.violation.invariant} violated: ${found.violation.message}\n`
      : failureText(kept.trace, isExpected, session);
  const lines = [
    shrunk === null
      ? `  Not shrunk: its ${count(found.steps.length, 'event')} alone do not lead there again`
      : shrunkText(shrunk, seconds.shrink),
    `  Found in run ${number(found.run + 1)}${of(plan.runs)} (${found.arm})`,
  ];
  if (lengths.length > 1)
    lines.push(`  Lengths of ${lengths.length} violations: ${lengths.join(' ')}`);
  if (kept?.hasSchedule === false)
    lines.push('  No scenario: its steps cannot all be said in words; the trace has them');
  if (hit.knobs.length > 0)
    lines.push(`  Needs ${list(hit.knobs)}, which the scenario leaves open`);
  if (hit.endsFaultFree) lines.push('  Then all faults end, and time goes on by itself');
  if (kept === null) lines.push('  No trace: no scenario says what the plan of this run did');
  const story = hit.tale && hasPrograms(plan.subject) ? `${taleText(hit.tale, session)}\n` : '';
  return `${story}${block}\n${lines.join('\n')}\n\n`;
}

function verdict(result: SearchResult, { paint }: Session): string {
  const { hit, plan, isInterrupted, isOutOfTime } = result;
  if (hit !== null) {
    const { invariant } = hit.found.violation;
    if (hit.isExpected) {
      const passed = paint.good(`${paint.yes} passed`);
      return `${passed}: ${invariant} is violated, as the scenario expects`;
    }
    return `${paint.bad(`${paint.no} failed`)}: ${invariant} is violated`;
  }
  const why = isInterrupted ? 'interrupted' : isOutOfTime ? 'out of time' : '';
  const nothing = 'no violation within these bounds';
  if (expectsViolation(plan)) {
    const text = `${nothing}, and the scenario expects one`;
    return `${paint.warn(`${paint.open} ${why || 'inconclusive'}`)}: ${text}`;
  }
  if (why !== '' && isInterrupted) return `${paint.warn(`${paint.open} ${why}`)}: ${nothing}`;
  return `${paint.good(paint.yes)} ${nothing}`;
}

/** How much was looked at, and what was not. */
function explored({ ledger, plan }: SearchResult): string {
  const never = probesOf(plan.subject, plan.search).filter(
    ({ id }) => (ledger.probes.get(id) ?? 0) === 0,
  );
  const timed = ledger.arms.get('swarm')?.runs ?? 0;
  const { protocol } = plan.subject.prepare(plan.seed).world;
  const isInTime = protocol.assumesSynchrony === true && ledger.arms.has('crashes');
  const rows: (readonly [string, string])[] = [
    [
      'Explored',
      `${count(ledger.runs, 'run')}, ${number(ledger.events)} events` +
        (hasPrograms(plan.subject)
          ? ''
          : `, ${number(ledger.states.size)} distinct abstract states at their ends`),
    ],
    ['Bounds', boundsText(plan)],
    [
      'Not tried',
      isInTime
        ? 'longer runs, more faults; late or lost messages: the protocol presupposes that none are'
        : 'longer runs, more faults; pauses, clocks, disks and time itself' +
          (timed === 0 ? '' : ` only in ${count(timed, 'timed run')}`),
    ],
  ];
  const ending = endingIn(begin(plan.subject, plan.seed).world);
  if (ending.length > 0) {
    rows.push(['Not asked', `${ending.join(', ')}: of runs that these bounds cut short`]);
  }
  if (never.length > 0) rows.push(['Never', never.map(({ title }) => title).join('; ')]);
  return table(rows);
}

function coverage({ ledger, plan }: SearchResult): string {
  const arms = [...ledger.arms].toSorted(([, a], [, b]) => b.runs - a.runs);
  const rows = arms.map(([name, { runs, events, hits }]) => {
    const average = Math.round(events / runs);
    const found = hits === 0 ? '' : `, ${count(hits, 'violation')}`;
    return [name, `${count(runs, 'run')} of ${average} events on average${found}`] as const;
  });
  const probes = probesOf(plan.subject, plan.search).map(({ id, title }) => {
    return [id, `at the end of ${count(ledger.probes.get(id) ?? 0, 'run')}: ${title}`] as const;
  });
  return `${table(rows, 16)}\n${table(probes, 16)}`;
}

function receipt({ plan, ledger }: SearchResult): string {
  return `seed ${plan.seed} · ${plan.strategy} · ${count(ledger.runs, 'run')}`;
}

function of(runs: number): string {
  return Number.isFinite(runs) ? ` of ${number(runs)}` : '';
}

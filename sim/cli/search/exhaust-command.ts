/** `schism search --strategy exhaustive`: runs the model checker and prints the result. */
import { checkPlace, expectsViolation, placeOf, save } from '../../pipeline/index.ts';
import { exhaustWithGoals, witnessText } from '../../pipeline/index.ts';
import { verdictOf, violatedBy, violatedIn, type Verdict } from '../../pipeline/index.ts';
import { goalText, knownStateWarnings, requirementReasons } from '../../evidence/index.ts';
import {
  initialWarnings,
  unmetNeeds,
  unsoughtShows,
  unusedKeyWarnings,
} from '../../evidence/index.ts';
import { askedChecks, withKinds } from '../../evidence/index.ts';
import { namesIn } from '../../engine/index.ts';
import { askedBy, described, reason, type Reason } from '../../reasons/index.ts';
import { doubtsIn } from '../../rules/index.ts';
import { hasOnlyOutages } from '../../scenario/index.ts';
import { quoted } from '../../support/io/index.ts';
import { count } from '../../report/story/index.ts';
import { type ExitCode, Interruption, LiveLine, number, RunError } from '../terminal/index.ts';
import { UsageError, VERDICT_CODES, type Session } from '../terminal/index.ts';
import { withJunit, writeVerdict } from '../testing/index.ts';
import { planModelCheck, type ExhaustPlan } from './exhaust-plan.ts';
import { printModelCheck, type ExhaustResult } from './exhaust-report.ts';
import type { SearchFlags } from './flags.ts';
import { printSearchHead } from './report.ts';

/** Returns the exit code. */
export async function exhaustCommand(
  file: string,
  flags: SearchFlags,
  session: Session,
): Promise<ExitCode> {
  const about = { file, name: 'exhaustive search' };
  const work = () => checkModel(file, flags, session);
  const { verdict } = await withJunit(flags.junit, about, session.io, work);
  writeVerdict(session.io, verdict);
  return VERDICT_CODES[verdict.outcome];
}

async function checkModel(
  file: string,
  flags: SearchFlags,
  session: Session,
): Promise<{ readonly verdict: Verdict }> {
  const { io } = session;
  const plan = await planModelCheck(file, flags, session);
  const { text: input, scenario } = plan.subject;
  const asked = { ...flags, input, scenario };
  const place = { ...placeOf(file, plan.seed, flags.out, asked), hasPage: flags.html };
  checkPlace(place, file);
  printSearchHead(plan, flags, session);
  const interruption = new Interruption(io, 'reporting the states explored so far');
  const line = new LiveLine(io);
  const until = io.clock() + plan.timeMs;
  try {
    const { shortest, ...explored } = await exhaustWithGoals(plan, {
      place,
      style: session,
      onWitness(witness) {
        line.clear();
        if (flags.json !== true) io.print(witnessText(witness, session));
      },
      isOver: () => interruption.isOn || io.clock() >= until,
      onProgress: (states, depth) => line.show(() => `${number(states)} states, depth ${depth}`),
    }).finally(() => line.clear());
    const saved = shortest && save(shortest, plan.subject, place, session);
    const result = { plan, ...explored, saved };
    const verdict = modelCheckVerdict(result, interruption.isOn);
    printModelCheck(result, verdict, flags, session);
    return { verdict };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new RunError(error, `${plan.file}, exhaustive search`);
  } finally {
    interruption.ignore();
  }
}

/** The last exploration may lack the goals that have a witness. */
function doubtsOf({ tally, violated, witnesses }: ExhaustResult): Reason[] {
  const last = doubtsIn(tally, violated === null ? undefined : [violated.invariant]);
  const earlier = witnesses.filter(({ goal }) => !last.some(({ data }) => data['rule'] === goal));
  return [...earlier.flatMap(({ doubts }) => doubts), ...last];
}

function modelCheckVerdict(result: ExhaustResult, isInterrupted: boolean): Verdict {
  const { plan, violated, exploration, saved } = result;
  const { scenario } = plan.subject;
  const doubts = doubtsOf(result);
  if (violated !== null) {
    const { expectation } = plan.subject.prepare(plan.seed);
    return verdictOf({
      failures: [saved ? violatedIn(saved) : violatedBy(violated, expectation)],
      reasons: [...initialWarnings(scenario, [violated.invariant]), ...doubts],
      strict: scenario.strict,
    });
  }
  const { distinct: states } = exploration;
  // No event is possible in a protocol that accepts only signed requests, for example.
  const idle = states <= 1 ? [reason('no-event-possible', {})] : [];
  const { clients = 0, final_reads: final } = scenario.workload ?? {};
  // Final reads need a timed run.
  const isUnchecked = clients === 0 || final !== undefined;
  const unchecked = isUnchecked ? requirementReasons(scenario) : [];
  const timed = namesIn(result.tally, 'rule-timed');
  const goals = result.unreached.map((goal) => {
    const data = { goal, wanted: goalText(scenario, goal), states, bounds: exploration.bounds };
    const extent = count(states, 'state');
    if (doubts.some((one) => one.data['rule'] === goal)) {
      return reason('not-reached', { ...data, extent, remedy: 'first check the rule' });
    }
    if (exploration.reason === 'complete' && !timed.includes(goal) && idle.length === 0)
      return reason('unreachable', data);
    return reason('not-reached', { ...data, extent, remedy: 'try the default strategies' });
  });
  const reasons =
    exploration.reason === 'complete'
      ? [...idle, ...unchecked]
      : [reason('states-unexplored', { states })];
  return verdictOf({
    reasons: [
      ...goals.map((one) => withKinds(one, scenario, plan.subject.catalogue)),
      ...reasons,
      ...doubts,
      ...initialWarnings(scenario),
      ...unusedKeyWarnings(scenario),
      ...unmetNeeds(scenario),
      ...unsoughtShows(scenario),
      ...knownStateWarnings(scenario, result.knownEntries),
      ...notModelled(plan, timed),
    ],
    strict: scenario.strict,
    isInterrupted,
    expectsViolation: expectsViolation(plan),
  });
}

/** What the model leaves out. `timed` are the rules that have read the time. */
function notModelled(plan: ExhaustPlan, timed: readonly string[]): Reason[] {
  const { subject, notAsked, unhashed } = plan;
  const { scenario } = subject;
  const found: Reason[] = [];
  if (unhashed.length > 0) {
    const data = { invariants: unhashed, ...askedChecks(scenario, unhashed) };
    found.push(reason('monitor-without-hash', data));
  }
  const untimed = [...notAsked, ...timed];
  const { asked = [] } = askedChecks(scenario, untimed);
  if (asked.length > 0) {
    const flags = asked.map((id) => `--skip ${quoted(id)}`).join(' ');
    const message =
      `an exhaustive search has no time, so it cannot check ${asked.join(', ')}; ` +
      `run the default search for that, and add ${flags} here`;
    found.push(described('named-untested', message, { invariants: asked }));
  }
  const invariants = untimed.filter((id) => !asked.includes(id));
  if (invariants.length > 0) found.push(reason('time-not-modelled', { invariants }));
  if (scenario.faults.length > 0 || scenario.random_faults !== undefined) {
    const leftOut = reason('faults-not-modelled', {});
    found.push(hasOnlyOutages(scenario) ? leftOut : askedBy(leftOut, 'faults'));
  }
  return found;
}

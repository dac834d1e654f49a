/** What a workload over an adapter checks: the history, and that every node answers in the end. */
import { acceptsFailures, findingOfAnomaly } from '../../../../invariants/history/index.ts';
import { accepts, continuesAfter, runFact } from '../../../engine/index.ts';
import type { Fact, Finding, Invariant, Monitor, RunFact, World } from '../../../engine/index.ts';
import { dated, type ClientHistory } from '../../../history/index.ts';
import { formatDuration } from '../../../support/values/index.ts';
import { isCalm, namingHalfOpen, recoveryUs, sparing } from '../../cluster/index.ts';
import { bodyText } from '../format.ts';
import { checkerFacts, isAnomaly } from '../workloads/checked.ts';
import type { Anomaly, Body } from '../workloads/workload.ts';
import { resumeWorkload, UNUSED_KEY, WorkloadDriver } from './driver.ts';
import { excusedFact, mayHaveLeft } from './excuses.ts';
import { hostOf, type Test } from './test.ts';

const source = 'the workload';
const NODES_ANSWER = 'workload/nodes-answer';

/** The history is checked when it has grown by this factor, so that a run stops near its bug. */
const GROWTH = 1.1;
const MOST_FACTS = 12;
/** A run that is cut short after this much time in its final reads may hide a violation. */
const SUSPECT_US = 10_000_000;

/** Null in the setup, which has no clients. */
function driverOf({ driver }: World): WorkloadDriver | null {
  return driver instanceof WorkloadDriver ? driver : null;
}

export function invariantsOf({ config, kind }: Test): Invariant[] {
  return [
    {
      id: `workload/${config.kind}`,
      title: kind.title,
      source,
      canContinue: true,
      create: () => new HistoryCheck(),
    },
    namingHalfOpen(
      {
        id: NODES_ANSWER,
        title: 'every node answers reads once the faults are over',
        source,
        create: () => new AnswerCheck(),
      },
      resumeWorkload,
    ),
  ];
}

class HistoryCheck implements Monitor {
  judged = false;
  private checkAt = 1;
  private hasSeenEnd = false;
  private ofChecker: readonly RunFact[] = [];
  private whyUndecided: string | null = 'the run ended before its final reads';

  afterEvent(world: World): Finding | null {
    const driver = driverOf(world);
    if (driver === null || this.hasSeenEnd) return null;
    this.hasSeenEnd = driver.phase === 'done';
    if (driver.recorder.answers < this.checkAt && !this.hasSeenEnd) return null;
    this.checkAt = GROWTH * driver.recorder.answers;
    if (this.hasSeenEnd) return this.atStop(world);
    const finding = orderOf(world, driver, false);
    return typeof finding === 'string' || mustWait(world, driver, finding) ? null : finding;
  }

  atStop(world: World): Finding | null {
    const driver = driverOf(world);
    if (driver === null) return null;
    const withOthers = acceptsFailures(world);
    const order = orderOf(world, driver, withOthers);
    const final = convergenceOf(world, driver, withOthers);
    this.whyUndecided = [final, order].find((one) => typeof one === 'string') ?? null;
    this.judged = this.whyUndecided === null;
    this.ofChecker = [final, order]
      .filter((one) => typeof one === 'string')
      .flatMap((why) => checkerFacts(`workload/${driver.test.config.kind}`, why))
      .slice(0, 1);
    const findings = [order, final].filter((one) => one !== null && typeof one !== 'string');
    // The final reads may prove what a wrong read has only suggested.
    if (findings[0]?.anomaly?.mayBe.includes(findings[1]?.key ?? '')) findings.reverse();
    const [first, ...others] = findings.flatMap((one) => [one, ...(one.others ?? [])]);
    return first === undefined ? null : { ...first, others };
  }

  tallied(world: World): RunFact[] {
    const driver = driverOf(world);
    if (driver === null) return [];
    const verdict: RunFact = this.judged
      ? 'conclusive'
      : runFact('inconclusive', String(this.whyUndecided));
    const facts = [verdict, ...this.ofChecker, ...outcomeFacts(driver)];
    if (driver.phase === 'final reads' && world.now > driver.finalUs + SUSPECT_US) {
      facts.push(
        runFact('reads-unfinished', 'a run reached its limit of events; lower recovery_time'),
      );
    }
    return facts;
  }

  fork(): HistoryCheck {
    return Object.assign(new HistoryCheck(), this);
  }
}

/** A finding, the reason why there is no verdict, or null. */
type Judgement = Finding | string | null;

function orderOf(world: World, driver: WorkloadDriver, withOthers: boolean): Judgement {
  const { workload, settings } = driver.test;
  if (workload.isEventual) return null;
  const history = driver.operations();
  // While a fault lasts, the only node that has a write may be out of reach.
  const hasFinalReads = typeof driver.verdict !== 'string' && isCalm(world);
  const verdict = workload.check(history, settings, hasFinalReads ? driver.finalUs : Infinity);
  if (!isAnomaly(verdict)) return verdict;
  return dated(findingOf(driver, verdict, 'order', withOthers), history, world, (earlier) =>
    isAnomaly(workload.check(earlier, settings, Infinity)),
  );
}

function convergenceOf(world: World, driver: WorkloadDriver, withOthers: boolean): Judgement {
  const { verdict } = driver;
  if (!isAnomaly(verdict)) return verdict;
  if (!isCalm(world)) return 'a fault never ended, so data could not spread';
  const message = `${verdict.message} The nodes had ${recoveryText(world)} without faults.`;
  return findingOf(driver, { ...verdict, message }, 'final reads', withOthers);
}

/** Whether the final reads may still change the name of a finding, or whether it is accepted. */
function mustWait({ config }: World, { test }: WorkloadDriver, finding: Finding | null): boolean {
  if (finding === null) return false;
  const id = `workload/${test.config.kind}`;
  const entries = config.known?.filter(({ invariant }) => invariant === id) ?? [];
  if (entries.length === 0) return (finding.anomaly?.mayBe.length ?? 0) > 0;
  // An entry with `continue: false` ends the run at once.
  return entries.every((entry) => !accepts(entry, id, finding) || continuesAfter(entry, finding));
}

const OUTCOMES = { ok: 'ok', fail: 'failed', info: 'unknown' } as const;

function outcomeFacts(driver: WorkloadDriver): RunFact[] {
  const { needed, config, kind } = driver.test;
  const history = driver.history();
  const facts = history.map(({ outcome }) => runFact('operation', OUTCOMES[outcome]));
  for (const type of new Set(config.requests?.map(({ body }) => body.type) ?? needed)) {
    // Transactions that only read would pass on any database.
    const asked = history.filter(
      ({ input }) => input.type === type && (type !== 'txn' || kind.writtenBy(input).length > 0),
    );
    const error = asked.find((one) => one.error !== undefined)?.error;
    if (asked.some(({ outcome }) => outcome === 'ok'))
      facts.push(runFact('request-succeeded', type));
    else facts.push(runFact('request-failed', { type, error: error ?? 'none was sent' }));
  }
  return facts;
}

const recoveryText = (world: World): string => formatDuration(recoveryUs(world));

function findingOf(
  driver: WorkloadDriver,
  anomaly: Anomaly,
  witness: string,
  withOthers: boolean,
): Finding {
  return findingOfAnomaly(anomaly, {
    history: driver.operations(),
    witness,
    textOf,
    factOf: (one) => factOf(driver.test, one),
    mostFacts: MOST_FACTS,
    withOthers,
  });
}

function textOf({ input, output, error = 'no reply yet' }: ClientHistory[number]): string {
  return `${bodyText(input)}: ${output === undefined ? error : replyText(input, output as Body)}`;
}

function factOf(test: Test, operation: ClientHistory[number]): Fact {
  const { client } = operation;
  return {
    text: `${client} → ${hostOf(test, client)} ${textOf(operation)}`,
    node: client,
    event: operation.completeEvent ?? operation.invokeEvent ?? 0,
  };
}

function replyText(request: Body, reply: Body): string {
  if (reply.type !== 'error') return bodyText({ ...reply, type: 'ok' });
  return request.type === 'cas' ? 'not swapped' : 'ok value=null';
}

class AnswerCheck implements Monitor {
  judged = false;

  afterEvent(): null {
    return null;
  }

  atEnd(world: World): Finding | null {
    const driver = driverOf(world);
    this.judged = driver?.phase === 'done' && driver.silence === null && isCalm(world);
    if (!driver?.silence || !isDatabaseAtFault(world, driver)) return null;
    const { host, name, lastError } = driver.silence.client;
    return {
      message: `${host} still answers no read ${recoveryText(world)} after the last fault`,
      facts: [{ text: `${name} → ${host}: ${lastError}`, node: host }],
      witness: 'silent',
    };
  }

  tallied(world: World): RunFact[] {
    const driver = driverOf(world);
    if (driver === null || world.violation !== null) return [];
    const client = driver.silence?.client;
    if (client === undefined) return driver.excused.length > 0 ? [excusedFact(NODES_ANSWER)] : [];
    const why = `every read through ${client.host} failed with ${client.lastError}`;
    return [runFact('reads-unfinished', why)];
  }

  fork(): AnswerCheck {
    return Object.assign(new AnswerCheck(), this);
  }
}

/** An adapter may fail once there is data. So the same read must have worked before a fault. */
function isDatabaseAtFault(world: World, driver: WorkloadDriver): boolean {
  const { silence, test } = driver;
  const operations = driver.operations();
  const hasCommands = operations.length < driver.history().length;
  if (world.lastFault === null && !hasCommands) return false;
  const key = silence?.task.key;
  if (key === UNUSED_KEY) return driver.hasAnswered;
  return operations.some(
    ({ input, output }) =>
      output !== undefined &&
      test.kind.shownBy(input, output as Body).some(([shown]) => shown === key),
  );
}

/** A node that an operator has removed may refuse to start. */
export function sparingRemovedNodes(comesBack: Invariant): Invariant {
  return sparing(comesBack, (world, host) => mayHaveLeft(driverOf(world)?.history() ?? [], host));
}

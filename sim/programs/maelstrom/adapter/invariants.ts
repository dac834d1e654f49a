/** What a workload over an adapter checks: the history, and that every node answers in the end. */
import type { Fact, Finding, Invariant, Monitor, TallyKey, World } from '../../../engine/index.ts';
import { dated, type ClientHistory } from '../../../history/index.ts';
import { formatDuration } from '../../../support/values/index.ts';
import { isCalm, recoveryUs } from '../../cluster/index.ts';
import { bodyText } from '../format.ts';
import type { Anomaly, Body } from '../workloads/workload.ts';
import { UNUSED_KEY, WorkloadDriver } from './driver.ts';
import { mayHaveLeft } from './excuses.ts';
import { hostOf, type Test } from './test.ts';

const source = 'the workload';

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
    { id: `workload/${config.kind}`, title: kind.title, source, create: () => new HistoryCheck() },
    {
      id: 'workload/nodes-answer',
      title: 'every node answers reads once the faults are over',
      source,
      create: () => new AnswerCheck(),
    },
  ];
}

class HistoryCheck implements Monitor {
  judged = false;
  private checkAt = 1;
  private hasSeenEnd = false;
  private whyUndecided: string | null = 'the run ended before its final reads';

  afterEvent(world: World): Finding | null {
    const driver = driverOf(world);
    if (driver === null || this.hasSeenEnd) return null;
    this.hasSeenEnd = driver.phase === 'done';
    if (driver.recorder.answers < this.checkAt && !this.hasSeenEnd) return null;
    this.checkAt = GROWTH * driver.recorder.answers;
    return this.atStop(world);
  }

  atStop(world: World): Finding | null {
    const driver = driverOf(world);
    if (driver === null) return null;
    const { test, verdict: final } = driver;
    const { workload, settings } = test;
    const history = driver.operations();
    const order = workload.isEventual ? null : workload.check(history, settings, Infinity);
    if (order !== null && typeof order !== 'string') {
      return dated(findingOf(test, history, order, 'order'), history, world, (earlier) => {
        const verdict = workload.check(earlier, settings, Infinity);
        return verdict !== null && typeof verdict !== 'string';
      });
    }
    if (final === null || typeof final === 'string') this.whyUndecided = final ?? order;
    else if (!isCalm(world)) this.whyUndecided = 'a fault never ended, so data could not spread';
    else {
      const message = `${final.message} The nodes had ${recoveryText(world)} without faults.`;
      return findingOf(test, history, { ...final, message }, 'final reads');
    }
    this.judged = this.whyUndecided === null;
    return null;
  }

  tallied(world: World): TallyKey[] {
    const driver = driverOf(world);
    if (driver === null) return [];
    const verdict: TallyKey = this.judged ? 'conclusive' : `inconclusive ${this.whyUndecided}`;
    const marks = [verdict, ...outcomeMarks(driver)];
    if (driver.phase === 'final reads' && world.now > driver.finalUs + SUSPECT_US) {
      marks.push('lacks answer a run reached its limit of events; lower recovery_time');
    }
    return marks;
  }

  fork(): HistoryCheck {
    return Object.assign(new HistoryCheck(), this);
  }
}

const OUTCOMES = { ok: 'ok', fail: 'failed', info: 'unknown' };

function outcomeMarks(driver: WorkloadDriver): TallyKey[] {
  const { needed, config, kind } = driver.test;
  const history = driver.history();
  const marks = history.map(({ outcome }): TallyKey => `operation ${OUTCOMES[outcome]}`);
  for (const type of new Set(config.requests?.map(({ body }) => body.type) ?? needed)) {
    // Transactions that only read would pass on any database.
    const asked = history.filter(
      ({ input }) => input.type === type && (type !== 'txn' || kind.writtenBy(input).length > 0),
    );
    const error = asked.find((one) => one.error !== undefined)?.error;
    if (asked.some(({ outcome }) => outcome === 'ok')) marks.push(`shown success ${type}`);
    else marks.push(`lacks success ${type} ${error ?? 'none was sent'}`);
  }
  return marks;
}

const recoveryText = (world: World): string => formatDuration(recoveryUs(world));

function findingOf(test: Test, history: ClientHistory, anomaly: Anomaly, witness: string): Finding {
  const facts = anomaly.positions
    .slice(-MOST_FACTS)
    .map((position) => factOf(test, history[position] as ClientHistory[number]));
  return { message: anomaly.message, ...(anomaly.key && { key: anomaly.key }), facts, witness };
}

function factOf(test: Test, operation: ClientHistory[number]): Fact {
  const { client, input, output, error = 'no reply yet' } = operation;
  const reply = output === undefined ? error : replyText(input, output as Body);
  return {
    text: `${client} → ${hostOf(test, client)} ${bodyText(input)}: ${reply}`,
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

  tallied(world: World): TallyKey[] {
    const client = driverOf(world)?.silence?.client;
    if (client === undefined || world.violation !== null) return [];
    return [`lacks answer every read through ${client.host} failed with ${client.lastError}`];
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
export function sparingRemovedNodes(invariant: Invariant): Invariant {
  const sparing = (monitor: Monitor): Monitor => ({
    get judged() {
      return monitor.judged ?? true;
    },
    afterEvent: (world, node) => monitor.afterEvent(world, node),
    atEnd(world: World) {
      const finding = monitor.atEnd?.(world) ?? null;
      const host = finding?.facts[0]?.node ?? '';
      return mayHaveLeft(driverOf(world)?.history() ?? [], host) ? null : finding;
    },
    fork: () => sparing(monitor.fork()),
  });
  return { ...invariant, create: (world) => sparing(invariant.create(world)) };
}

/** A Maelstrom test checks for well-formed messages, a valid history, and enough successes. */
import { acceptsFailures, findingOfAnomaly } from '../../../invariants/history/index.ts';
import { lastFaultIn, NO_FAULT, readFacts } from '../../../invariants/history/index.ts';
import { runFact } from '../../engine/index.ts';
import type { Fact, Finding, Invariant, Monitor, RunFact, World } from '../../engine/index.ts';
import type { WorldView } from '../../engine/index.ts';
import { dated, historyOf, recorderOf, type ClientHistory } from '../../history/index.ts';
import { maelstromServices, RECOVERY_US, type MaelstromConfig } from '../../scenario/index.ts';
import { finalUs } from './clients.ts';
import { afterFaultFacts, commitFacts, replyFacts, writeFactsOf } from './evidence.ts';
import { bodyText } from './format.ts';
import type { NodeState } from './protocol.ts';
import { nodeOf } from './topology.ts';
import { WellFormed } from './well-formed.ts';
import { checkerFacts, isAnomaly } from './workloads/checked.ts';
import { workloads } from './workloads/index.ts';
import type { Body, Verdict } from './workloads/workload.ts';

const source = 'the documentation of Maelstrom';

const stdioOf = ({ nodes }: WorldView, node: number) =>
  (nodes[node]?.state as NodeState | null | undefined)?.stdio;

export function invariantsFor(config: MaelstromConfig): Invariant[] {
  const { workload, availability } = config;
  const { title, isEventual } = workloads[workload];
  const all: Invariant[] = [
    {
      id: 'maelstrom/protocol',
      title: 'nodes keep running, and write only well-formed messages',
      source,
      create: () => WellFormed.of(config),
    },
    {
      id: `maelstrom/${workload}`,
      kind: isEventual ? 'eventually' : 'always',
      holdsOnceJudged: true,
      needsOnlyQuorum: true,
      title,
      source,
      canContinue: true,
      create: () => new HistoryMonitor(config),
    },
  ];
  return availability === undefined ? all : [...all, available(availability, config)];
}

/** Up to this many replies, the history is checked after each, so that a run stops at its bug. */
const WINDOW = 40;

const READS: ReadonlySet<string> = new Set(['read', 'txn', 'poll']);

class HistoryMonitor implements Monitor {
  judged = false;
  private readonly config: MaelstromConfig;
  private checkAt = 1;
  /** Faults may go on for as long as the clients do, so a read need only follow the first. */
  private firstFault = NO_FAULT;
  private whyUndecided: string | null = null;

  constructor(config: MaelstromConfig) {
    this.config = config;
  }

  afterEvent(world: World): null {
    if (this.firstFault.event < 0) this.firstFault = lastFaultIn(world, this.firstFault);
    return null;
  }

  afterClient(world: WorldView): Finding | null {
    const answers = recorderOf(world)?.answers ?? 0;
    if (answers < this.checkAt || workloads[this.config.workload].isEventual) return null;
    this.checkAt = answers < WINDOW ? answers + 1 : 2 * answers;
    return this.judge(world, false);
  }

  atStop(world: WorldView): Finding | null {
    return this.judge(world, acceptsFailures(world));
  }

  private judge(world: WorldView, withOthers: boolean): Finding | null {
    const { config } = this;
    const workload = workloads[config.workload];
    const history = historyOf(world);
    const isEarly = world.faultsPending > 0 || world.lastFaultAt + RECOVERY_US > finalUs(config);
    const verdict: Verdict =
      workload.isEventual && isEarly
        ? 'faults continued after the time limit, so nodes had no time to recover'
        : workload.check(history, config, finalUs(config));
    this.whyUndecided = typeof verdict === 'string' ? verdict : null;
    this.judged = this.whyUndecided === null && whyNoSuccess(history, config) === undefined;
    if (!isAnomaly(verdict)) return null;
    const finding = findingOfAnomaly(verdict, {
      history,
      witness: config.workload,
      textOf,
      factOf: (one) => factOf(one, config),
      mostFacts: MOST_FACTS,
      withOthers,
    });
    if (workload.isEventual) return finding;
    return dated(finding, history, world, (earlier) =>
      isAnomaly(workload.check(earlier, config, finalUs(config))),
    );
  }

  /** Unlike a lack of successes, a node that stays silent to the end is not the seed's doing. */
  tallied(world: WorldView): RunFact[] {
    const why = whyNotReady(world) ?? whyNoFinalRead(historyOf(world), this.config);
    const silent =
      why === undefined || (world as World).violation ? [] : [runFact('node-unchecked', why)];
    return [...this.verdictFacts(world), ...silent];
  }

  /** The first reason why this run is inconclusive, if it has no violation. */
  private verdictFacts(world: WorldView): RunFact[] {
    const history = historyOf(world);
    const why =
      whyNotReady(world) ??
      whyNoSuccess(history, this.config) ??
      this.whyUndecided?.replace(/^/, 'no verdict: ');
    const ofChecker = checkerFacts(`maelstrom/${this.config.workload}`, this.whyUndecided);
    if (why !== undefined) return [runFact('inconclusive', why), ...ofChecker];
    const reads = history
      .filter(
        ({ input, output }) => READS.has(input.type) && output && (output as Body).type !== 'error',
      )
      .map((one) => ({ ...one, input: { type: 'read' } }));
    const written = writeFactsOf(history, workloads[this.config.workload]);
    const seen = [
      ...replyFacts(history, this.config),
      ...commitFacts(history),
      ...afterFaultFacts(history, this.firstFault.event),
    ];
    return ['conclusive', ...written, ...seen, ...readFacts(reads, true, this.firstFault)];
  }

  fork(): HistoryMonitor {
    return Object.assign(new HistoryMonitor(this.config), this);
  }
}

function whyNotReady(world: WorldView): string | undefined {
  for (const { id, index, state } of world.nodes) {
    const phase = stdioOf(world, index)?.phase ?? 'ready';
    if (phase === 'ready' || maelstromServices.includes(id)) continue;
    const how =
      (state as NodeState).ended !== null
        ? 'it has exited; a node keeps reading its standard input'
        : stdioOf(world, index)?.rest
          ? 'its output does not end with a line break'
          : `reply with the type "${phase}_ok", and its msg_id as "in_reply_to"`;
    return `${id} never confirmed ${phase}: ${how}`;
  }
  return undefined;
}

/** A history without successes is valid whatever the nodes do. */
function whyNoSuccess(history: ClientHistory, config: MaelstromConfig): string | undefined {
  const { replies } = workloads[config.workload];
  const succeeded = history.filter(hasSucceeded);
  const listed = config.operations?.map(({ body }) => body.type);
  if (history.length === 0) return 'no request was made: raise the rate or the time limit';
  for (const type of Object.keys(replies)) {
    const asked = history.filter(({ input }) => input.type === type);
    // A compare-and-set that is rightly refused has been tested, and a short run may lack a type.
    const isOptional = type === 'cas' ? asked.some(({ output }) => output) : asked.length === 0;
    const isEssential = type === Object.keys(replies)[0] && (listed?.includes(type) ?? true);
    if ((isOptional && !isEssential) || succeeded.some(({ input }) => input.type === type))
      continue;
    const last = asked.findLast(({ error }) => error !== undefined)?.error;
    const why = last === undefined ? 'raise the rate or the time limit' : `the last got: ${last}`;
    return `no ${type} request succeeded; ${why}`;
  }
  return whyNoFinalRead(history, config);
}

const hasSucceeded = ({ output }: ClientHistory[number]): boolean =>
  output !== undefined && (output as Body).type !== 'error';

function whyNoFinalRead(history: ClientHistory, config: MaelstromConfig): string | undefined {
  if (!workloads[config.workload].isEventual) return undefined;
  const finals = history.filter((one) => hasSucceeded(one) && one.invokedAt >= finalUs(config));
  const read = new Set(finals.map(({ client }) => nodeOf(client, config)));
  const silent = Array.from({ length: config.node_count }, (_, i) => i).find((i) => !read.has(i));
  return silent === undefined ? undefined : `the final read of n${silent} did not succeed`;
}

/** Without a limit, a counter's anomaly would list all its additions. */
const MOST_FACTS = 12;

function textOf({ input, output, error = 'no reply yet' }: ClientHistory[number]): string {
  return `${bodyText(input)}: ${output === undefined ? error : bodyText(output as Body)}`;
}

function factOf(operation: ClientHistory[number], config: MaelstromConfig): Fact {
  const { client, completeEvent, invokeEvent = 0 } = operation;
  const text = `${client} → n${nodeOf(client, config)} ${textOf(operation)}`;
  return { text, event: completeEvent ?? invokeEvent };
}

function available(least: number, config: MaelstromConfig): Invariant {
  const create = (judged: boolean): Monitor => ({
    get judged() {
      return judged;
    },
    afterEvent: () => null,
    atEnd(world) {
      // Pending requests have had no time to succeed.
      const history = historyOf(world).filter(({ completeEvent }) => completeEvent !== undefined);
      const failed = history.filter(({ outcome }) => outcome !== 'ok');
      const ok = history.length - failed.length;
      judged = history.length > 0;
      // A product would be rounded: 0.55 * 100 is more than 55.
      if (!judged || ok / history.length >= least) return null;
      const percent = Number((100 * least).toFixed(4));
      const message = `${ok} of ${history.length} requests succeeded; expected ${percent} %`;
      const facts = failed.slice(-MOST_FACTS).map((one) => factOf(one, config));
      return { message, facts, witness: config.workload };
    },
    fork: () => create(judged),
  });
  const title = 'enough requests succeed';
  return {
    id: 'maelstrom/availability',
    kind: 'eventually',
    holdsOnceJudged: true,
    needsOnlyQuorum: true,
    title,
    source,
    create: () => create(false),
  };
}

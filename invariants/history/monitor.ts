/** History checkers as invariants of a run. */
import type { Finding, Invariant, Monitor, WorldView } from '../../sim/engine/index.ts';
import type { RunFact, World } from '../../sim/engine/index.ts';
import {
  dated,
  historyOf,
  recorderOf,
  toModelOperations,
  type Recorder,
  type ClientHistory,
} from '../../sim/history/index.ts';
import { isSplit } from './reach.ts';
import { isRead } from './eventual/final-reads.ts';
import { checkExactlyOnce } from './exactly-once.ts';
import { findMalformedAnswer, findUnclearSwap, type MalformedAnswer } from './answers.ts';
import { describeOperation } from './explain.ts';
import { acceptsFailures, findingOfAnomaly } from './names/finding.ts';
import { anomalyOf } from './names/name.ts';
import {
  causal,
  causalConvergence,
  causalMemory,
  eventual,
  isolation,
  linearizable,
  modelOf,
  sequential,
  session,
  type OperationsKind,
  type Requirement,
  type Settling,
} from './requirements.ts';
import { lastFaultIn, NO_FAULT, readFacts, showsState } from './read-after-fault.ts';
import { type CheckOptions, ONLY_VERDICT } from './result.ts';
import { undecidedFacts } from './undecided.ts';
import { writeFacts } from './written-value.ts';

/**
 * A history up to this length is checked after every response, so the run stops at the violation.
 */
const WINDOW = 40;

interface About {
  readonly id: string;
  readonly title: string;
  readonly source: string;
}

/** Wraps a check as an invariant. Without a client history, the invariant stays untested. */
function invariantOf(about: About, check: Requirement): Invariant {
  return { ...about, canContinue: true, create: () => new HistoryMonitor(about.id, check) };
}

export const historyInvariants: readonly Invariant[] = [
  invariantOf(
    {
      id: 'history/linearizable',
      title: 'every operation appears to take effect at one instant between call and response',
      source: 'Herlihy and Wing 1990; transactions: strict serializability, Elle (VLDB 2020)',
    },
    linearizable,
  ),
  invariantOf(
    {
      id: 'history/sequential',
      title: "all operations fit one total order that preserves each client's order",
      source: 'Lamport 1979',
    },
    sequential,
  ),
  invariantOf(
    {
      id: 'history/causal',
      title: 'an operation is visible only after all operations that causally precede it',
      source: 'Ahamad et al. 1995; Bouajjani et al., POPL 2017 (CM or CCv)',
    },
    causal,
  ),
  invariantOf(
    {
      id: 'history/causal-memory',
      title: 'causal, and each client explains all its reads by one order of the writes',
      source: 'Ahamad et al. 1995; Bouajjani et al., POPL 2017 (CM)',
    },
    causalMemory,
  ),
  invariantOf(
    {
      id: 'history/causal-convergence',
      title: 'causal, and all clients order concurrent writes in the same way',
      source: 'Lloyd et al., SOSP 2011; Bouajjani et al., POPL 2017 (CCv)',
    },
    causalConvergence,
  ),
  invariantOf(
    {
      id: 'history/eventual',
      title: 'once writes have stopped and propagated, all reads of a key agree',
      source: 'Vogels 2009',
    },
    eventual,
  ),
  invariantOf(
    {
      id: 'history/read-your-writes',
      title: 'a client sees its own writes',
      source: 'Terry et al., PDIS 1994',
    },
    session('read-your-writes'),
  ),
  invariantOf(
    {
      id: 'history/monotonic-reads',
      title: 'a client never reads an older state than it has already read',
      source: 'Terry et al., PDIS 1994',
    },
    session('monotonic-reads'),
  ),
  invariantOf(
    {
      id: 'history/exactly-once',
      title: 'no request takes effect twice, however often it was sent',
      source: "Ongaro's dissertation, §6.3",
    },
    (history, kind) => checkExactlyOnce(history, kind),
  ),
  invariantOf(
    {
      id: 'history/serializable',
      title: 'transactions behave as if they had run one at a time',
      source: 'Papadimitriou 1979; Adya 1999 (PL-3)',
    },
    isolation('serializable'),
  ),
  invariantOf(
    {
      id: 'history/strong-snapshot-isolation',
      title: 'a transaction reads what was committed when it began, and loses no update',
      source: 'Berenson et al. 1995; Daudjee and Salem 2006',
    },
    isolation('strong-snapshot-isolation'),
  ),
  invariantOf(
    {
      id: 'history/read-committed',
      title: 'a transaction reads nothing that was not committed',
      source: 'Berenson et al. 1995; Adya 1999 (PL-2)',
    },
    isolation('read-committed'),
  ),
  invariantOf(
    {
      id: 'history/read-uncommitted',
      title: 'the writes of transactions are totally ordered',
      source: 'Adya 1999 (PL-1)',
    },
    isolation('read-uncommitted'),
  ),
];

class HistoryMonitor implements Monitor {
  isVacuous = true;
  private readonly id: string;
  private readonly check: Requirement;
  /** The number of responses at the last check. */
  private seen = 0;
  private isJudged = false;
  private lastFault = NO_FAULT;
  private facts: readonly RunFact[] = [];

  constructor(id: string, check: Requirement) {
    this.id = id;
    this.check = check;
  }

  get judged(): boolean {
    return this.isJudged;
  }

  afterEvent(world: World): Finding | null {
    this.lastFault = lastFaultIn(world, this.lastFault);
    // The answer to a scripted request ends its operation in the node's own event.
    return world.lastScripted < 0 ? null : this.afterClient(world);
  }

  afterClient(world: WorldView): Finding | null {
    const recorder = recorderOf(world);
    if (recorder === null || recorder.answers === this.seen) return null;
    this.seen = recorder.answers;
    return recorder.answers > WINDOW ? null : this.judge(world, recorder, false);
  }

  atStop(world: WorldView): Finding | null {
    const recorder = recorderOf(world);
    return recorder === null ? null : this.judge(world, recorder, acceptsFailures(world));
  }

  tallied(world: WorldView): readonly RunFact[] {
    if (this.facts.length === 0) return [];
    const kind = world.clientsConfig?.workload.kind as OperationsKind;
    const history = historyOf(world);
    if (findMalformedAnswer(history, kind) !== null) return this.facts;
    return [...this.facts, ...writeFacts(toModelOperations(history, kind))];
  }

  fork(): HistoryMonitor {
    const copy = new HistoryMonitor(this.id, this.check);
    copy.lastFault = this.lastFault;
    copy.facts = this.facts;
    copy.isVacuous = this.isVacuous;
    copy.seen = this.seen;
    copy.isJudged = this.isJudged;
    return copy;
  }

  private judge(world: WorldView, recorder: Recorder, withOthers: boolean): Finding | null {
    const kind = world.clientsConfig?.workload.kind as OperationsKind | undefined;
    if (kind === undefined) return null;
    const history = recorder.history();
    const malformed = findMalformedAnswer(history, kind);
    if (malformed !== null) {
      this.isJudged = true;
      return findingOfAnswer(malformed, history);
    }
    const check = (some: ClientHistory, wanted?: CheckOptions) =>
      this.check(some, kind, { settling: settlingOf(world), ...wanted });
    const isInvalid = (some: ClientHistory): boolean =>
      check(some, ONLY_VERDICT).verdict === 'invalid';
    const result = check(history);
    this.isJudged = result.verdict !== 'unknown' && isTelling(world, history, kind);
    this.isVacuous &&= !showsState(history);
    this.facts = [
      ...readFacts(history, this.isJudged, this.lastFault),
      ...undecidedFacts(this.id, result.exhausted),
    ];
    if (result.verdict !== 'invalid') return null;
    const model = modelOf(kind) ?? undefined;
    const operations = toModelOperations(history, kind);
    const anomaly = anomalyOf(result, {
      history: operations,
      model: model ?? 'list-append',
      // Translating the operations again leaves them as they are.
      judge: (some, wanted) => check(some as ClientHistory, wanted),
      isLinearizable: this.check === linearizable,
    });
    const finding = findingOfAnomaly(anomaly, {
      history: operations,
      witness: kind,
      textOf: (one) => describeOperation(one, model),
      withOthers,
    });
    const unclear = findUnclearSwap(history, kind, isInvalid);
    // An entry of `known` may name the anomaly that such an answer feigns.
    if (unclear !== null)
      return { ...findingOfAnswer(unclear, history), aliases: [{ key: anomaly.key }] };
    return this.check === eventual ? finding : dated(finding, history, world, isInvalid);
  }
}

function findingOfAnswer({ because, position }: MalformedAnswer, history: ClientHistory): Finding {
  const event = history[position]?.completeEvent;
  return {
    message: because,
    facts: event === undefined ? [] : [{ text: because, event }],
    witness: 'answer',
  };
}

/** Whatever the nodes do, a history without a success is valid, and unchanged replicas agree. */
function isTelling(world: WorldView, history: ClientHistory, kind: OperationsKind): boolean {
  if (!history.some(({ outcome }) => outcome === 'ok')) return false;
  if (world.clientsConfig?.workload.finalReads === undefined) return true;
  const updates = toModelOperations(history, kind).filter((one) => !isRead(one));
  return updates.length === 0 || updates.some(({ outcome }) => outcome === 'ok');
}

/** Replicas may take the settling time after the last fault, as after the last update. */
function settlingOf(world: WorldView): Settling {
  const { protocol, options, faultsPending, lastFaultAt, clientsConfig } = world;
  const final = clientsConfig?.workload.finalReads;
  const forUs = final?.spreadUs ?? 1000 * (protocol.settlesMs?.(options) ?? 0);
  if (forUs === 0) return { since: 0, forUs };
  if (faultsPending > 0) return { since: Infinity, forUs, isFinal: final !== undefined };
  return { since: lastFaultAt, forUs, isFinal: final !== undefined, isSplit: isSplit(world) };
}

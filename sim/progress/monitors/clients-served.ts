/** Bounded liveness of the common client: once the faults are over, it gets answers again. */
import {
  isEventual,
  ModuleError,
  noteOutcome,
  STALL_EXCUSED,
  stopsAt,
} from '../../engine/index.ts';
import type { Completion, Finding, Invariant, Monitor, World } from '../../engine/index.ts';

/** What the check reads of the options and the state of the client in protocols/common. */
type ClientOptions = {
  readonly requestTimeoutMs: number;
  readonly retry: { readonly maxDelayMs: number };
  readonly avoidMs?: number;
};
type ClientState = {
  readonly target: number;
  readonly request: { readonly sequence: number; readonly attempt: number } | null;
  readonly lastCode: string;
  readonly failures: readonly unknown[];
};

const ID = 'liveness/clients-are-served';

/** The least time that a cluster has to recover, before the attempts of a client count. */
const RECOVERY_MS = 20_000;
const RECOVERY_ROUND_TRIPS = 200;
/** A client may need this many attempts for each node to leave a circle, and some more. */
const ATTEMPTS_EACH = 4;
const SPARE_ATTEMPTS = 10;
/** An operation may begin at a random node, so its first attempt counts only this much. */
const FIRST_ATTEMPT = 0.2;

export const clientsAreServed: Invariant = {
  id: ID,
  kind: 'eventually',
  holdsOnceJudged: true,
  needsOnlyQuorum: true,
  title: 'after the last fault, every client that sends requests gets one of them confirmed',
  source: 'Ongaro, dissertation, §6.1 and §6.2',
  deadlineMs(_cluster, view) {
    const world = view as World | undefined;
    if (!world?.clientsConfig) return RECOVERY_MS;
    const { requestTimeoutMs, retry } = optionsOf(world);
    const attemptMs = Math.max(
      requestTimeoutMs + retry.maxDelayMs,
      requestTimeoutMs / FIRST_ATTEMPT,
    );
    const isTrying = world.clients.some(
      ({ open, state }) => open !== null || commonState(world, state).failures.length > 0,
    );
    return recoveryMs(world) + (isTrying ? mostAttempts(world) * attemptMs : 0);
  },
  create: () => new Served(),
};

const optionsOf = ({ clientsConfig }: World): ClientOptions =>
  clientsConfig?.options as ClientOptions;

/** A module's client may wrap the common one, and keep that one's state inside its own. */
function commonState({ protocol }: World, state: unknown): ClientState {
  if (Array.isArray((state as Partial<ClientState> | null)?.failures)) return state as ClientState;
  const text = 'it cannot read a client that has a state of its own; remove it from `invariants`';
  throw new ModuleError(protocol.name, ID, text);
}

/** The other checks of progress know the timeouts of the protocol. */
function recoveryMs(world: World): number {
  const { config, network } = world;
  const avoidMs = optionsOf(world).avoidMs ?? 0;
  if (config.recoveryUs !== undefined) return config.recoveryUs / 1000 + avoidMs;
  const ofOthers = config.invariants
    .filter((one) => one.id !== ID && isEventual(one))
    .map((one) => one.deadlineMs?.(world, world) ?? 0);
  const usualMs = Math.max(RECOVERY_MS, (RECOVERY_ROUND_TRIPS * network.roundTripUs) / 1000);
  return Math.max(usualMs * network.lossFactor, ...ofOthers) + avoidMs;
}

function mostAttempts({ nodes, network }: World): number {
  return (ATTEMPTS_EACH * nodes.length + SPARE_ATTEMPTS) * network.lossFactor;
}

/** The attempts of a client since the last fault, or since its last answer after that. */
interface Trying {
  readonly attempts: number;
  /** The weight of those that began after the time for recovery, and the nodes that got them. */
  readonly late: number;
  readonly asked: readonly number[];
  /** Whether an attempt that began after the last fault has been confirmed. */
  readonly wasConfirmed: boolean;
}

const UNTRIED: Trying = { attempts: 0, late: 0, asked: [], wasConfirmed: false };

/** O(clients) after an event at a client. Assumes that events happen in order of virtual time. */
class Served implements Monitor {
  judged = false;
  private lastFaultAt = -1;
  /** Since when no fault is in force or to come, in microseconds. */
  private calmSince: number | null = null;
  /** By client: its latest attempt, and how it fares. Replaced, never mutated, for forks. */
  private latest: readonly string[] = [];
  private clients: readonly Trying[] = [];

  afterEvent(world: World): null {
    if (world.faultsPending > 0 || world.lastFaultAt !== this.lastFaultAt) {
      this.lastFaultAt = world.lastFaultAt;
      this.calmSince = null;
      this.judged = false;
      if (this.clients.length > 0) this.clients = [];
    }
    if (world.faultsPending === 0) this.calmSince ??= world.now;
    return null;
  }

  afterClient(world: World): Finding | null {
    this.afterEvent(world);
    const before = this.latest;
    this.latest = world.clients.map(({ state }) => attemptOf(commonState(world, state)));
    if (this.calmSince === null) return null;
    const isLate = world.now - this.calmSince > 1000 * recoveryMs(world);
    const ended = world.clientsConfig?.history?.endedAt?.(world.eventIndex);
    this.clients = world.clients.map(({ state }, i) => {
      const trying = this.clients[i] ?? UNTRIED;
      if (ended?.client === i) return afterEnd(trying, ended.completion);
      const isNew = this.latest[i] !== before[i];
      return isNew ? afterAttempt(trying, state as ClientState, isLate) : trying;
    });
    this.judged = this.areServed(world);
    const stalled = this.clients.findIndex(({ late }) => late > mostAttempts(world));
    return stalled < 0 ? null : this.report(world, stalled);
  }

  /** A search declares its faults after the start, and no client may have had an event since. */
  atStop(world: World): null {
    return this.afterEvent(world);
  }

  fork(): Served {
    return Object.assign(new Served(), this);
  }

  /**
   * Only a protocol knows which of its nodes a request needs. So under a lasting fault, a client is
   * accused only if it passes over the leader. Otherwise its stall is excused, and counts anew.
   */
  private report(world: World, client: number): Finding | null {
    const trying = this.clients[client] as Trying;
    const leader = latestLeader(world);
    const passedOver = leader !== undefined && !trying.asked.includes(leader) ? leader : null;
    const cause = passedOver === null ? lastingFaultIn(world) : null;
    if (cause === null || stopsAt(world.config, STALL_EXCUSED, ID)) {
      return stallOf(world, client, trying, passedOver);
    }
    noteOutcome(world, { invariant: ID, outcome: 'excused', cause });
    this.clients = this.clients.with(client, { ...trying, late: 0, asked: [] });
    return null;
  }

  /** A client that has finished owes nothing, but one that is searching for a node may be stuck. */
  private areServed({ clients, nodes }: World): boolean {
    const isServed = ({ attempts, wasConfirmed }: Trying, i: number): boolean =>
      wasConfirmed ? attempts <= nodes.length + 1 : attempts === 0 && clients[i]?.open === null;
    return this.clients.some(({ wasConfirmed }) => wasConfirmed) && this.clients.every(isServed);
  }
}

function attemptOf({ request }: ClientState): string {
  return request === null ? '' : `${request.sequence} ${request.attempt}`;
}

function afterAttempt(trying: Trying, { request, target }: ClientState, isLate: boolean): Trying {
  if (request === null) return trying;
  const attempts = trying.attempts + 1;
  if (!isLate) return { ...trying, attempts };
  const late = trying.late + (request.attempt === 1 ? FIRST_ATTEMPT : 1);
  return { ...trying, attempts, late, asked: [...new Set([...trying.asked, target])] };
}

/** A request that is refused for good, such as an aborted transaction, has had its answer. */
function afterEnd(trying: Trying, completion: Completion): Trying {
  if (trying.attempts === 0) return trying;
  if (completion.type === 'ok') return { ...UNTRIED, wasConfirmed: true };
  const isAnswered = completion.error === 'PERMANENT_FAILURE';
  return isAnswered ? { ...UNTRIED, wasConfirmed: trying.wasConfirmed } : trying;
}

function stallOf(world: World, client: number, trying: Trying, passedOver: number | null): Finding {
  const { id: name, state } = world.clients[client] as World['clients'][number];
  const { lastCode } = state as ClientState;
  const nodes = trying.asked.map((node) => world.nodeIds[node]).join(', ');
  const facts = [{ text: `${name} keeps asking ${nodes}, and its last error is ${lastCode}` }];
  const stall = `${name} is not served in ${trying.attempts} attempts after the last fault`;
  if (passedOver !== null) {
    const message = `${stall}, and does not ask the leader ${world.nodeIds[passedOver]}`;
    return { message, key: 'a client passes over the leader', facts };
  }
  const message = `${stall}; if the protocol needs longer to recover, set recovery_time`;
  return { message, key: 'a client is not served', facts };
}

/** The running node that leads the highest epoch. */
function latestLeader({ nodes, protocol }: World): number | undefined {
  const leaders = nodes.flatMap(({ state, status, index }) => {
    const seen = state === null || status !== 'up' ? null : protocol.observe(state);
    return seen?.leads === true ? [{ index, epoch: seen.epoch }] : [];
  });
  return leaders.toSorted((a, b) => b.epoch - a.epoch)[0]?.index;
}

/** Null if all nodes run, some are members, and no fault of a link or a disk is in force. */
function lastingFaultIn({ nodes, network, protocol }: World): string | null {
  const away = nodes.find(({ status }) => status !== 'up');
  if (away !== undefined) return `${away.id} is ${away.status}`;
  const isEmpty = nodes.every(({ state }) => state !== null && protocol.seesNoMembers?.(state));
  if (isEmpty) return 'all members have left';
  const slow = nodes.find(({ disk }) => disk.refusal !== null || disk.faults.slowUs > 0);
  if (slow !== undefined) return `the disk of ${slow.id} is faulty`;
  return network.inForce.length === 0 ? null : 'the network is faulty';
}

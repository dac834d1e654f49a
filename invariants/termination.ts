/** Termination, for any protocol that can say whether a node has decided. */
import type { Finding, Invariant, Monitor, NodeView, WorldView } from '../sim/engine/index.ts';
import { areConnected, isSplit } from './history/index.ts';

/** The options of `termination`. */
export interface TerminationOptions {
  /**
   * True if a bare quorum of running nodes must decide. False if the protocol needs all nodes.
   * Default: true if the nodes observe a `quorum`.
   */
  readonly needsOnlyQuorum?: boolean;
  /** The deadline after the last fault. Default: 10,000. At most 15,000. Loss lengthens it. */
  readonly withinMs?: number;
  /** Default: `consensus/termination`. */
  readonly id?: string;
  readonly title?: string;
  /** The paper and section that claim it. */
  readonly source?: string;
}

const USUAL_DEADLINE_MS = 10_000;
/** The deadline must fall within the fault-free phase of a search, or no run could miss it. */
const LATEST_DEADLINE_MS = 15_000;

/** Every correct node that runs and is not cut off has decided, some time after the last fault. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- callers name their state
export function termination<State>(
  hasDecided: (state: State) => boolean,
  options: TerminationOptions = {},
): Invariant {
  const problems = problemsOf(hasDecided, options);
  if (problems.length > 0) throw new TypeError(`termination needs ${problems.join('; and ')}`);
  const { needsOnlyQuorum, withinMs = USUAL_DEADLINE_MS } = options;
  const demand = { hasDecided: hasDecided as Demand['hasDecided'], needsOnlyQuorum, withinMs };
  return {
    id: options.id ?? 'consensus/termination',
    kind: 'eventually',
    needsOnlyQuorum: needsOnlyQuorum ?? true,
    title: options.title ?? 'every correct node eventually decides',
    source: options.source ?? 'the definition of consensus',
    correctOnly: true,
    create: () => new TerminationMonitor(demand, false),
  };
}

function problemsOf(hasDecided: unknown, options: TerminationOptions): string[] {
  const { needsOnlyQuorum = true, withinMs = USUAL_DEADLINE_MS } = options;
  const problems: string[] = [];
  if (typeof hasDecided !== 'function') {
    problems.push('a function first, such as (state) => state.decided !== null');
  }
  if (typeof needsOnlyQuorum !== 'boolean') {
    problems.push(
      '{ needsOnlyQuorum: true } if a bare quorum must decide, or false if all nodes must run',
    );
  }
  if (!(withinMs > 0 && withinMs <= LATEST_DEADLINE_MS)) {
    problems.push(`a withinMs from 1 to ${LATEST_DEADLINE_MS}`);
  }
  return problems;
}

interface Demand {
  readonly hasDecided: (state: object) => unknown;
  readonly needsOnlyQuorum: boolean | undefined;
  readonly withinMs: number;
}

type Running = NodeView & { readonly state: object };

class TerminationMonitor implements Monitor {
  /** Whether all running nodes had decided when no fault was left. */
  judged: boolean;
  private readonly demand: Demand;

  constructor(demand: Demand, judged: boolean) {
    this.demand = demand;
    this.judged = judged;
  }

  afterEvent(world: WorldView): Finding | null {
    if (world.faultsPending > 0) return null;
    const running = world.correctNodes.filter(isRunning);
    if (!this.areEnough(running, world)) return null;
    let undecided = running.filter((node) => !this.hasDecided(node, world));
    if (undecided.length > 0 && isSplit(world)) {
      if (!this.needsOnlyQuorum(running, world)) return null;
      undecided = undecided.filter((node) => this.reachesEnough(node, running, world));
    }
    const waiting = undecided.map(({ id }) => id);
    this.judged ||= waiting.length === 0;
    const withinMs = this.demand.withinMs * (world.network?.lossFactor ?? 1);
    if (waiting.length === 0 || world.now - world.lastFaultAt < 1000 * withinMs) return null;
    return {
      message: `${waiting.join(', ')} did not decide in ${withinMs / 1000} s without faults`,
      facts: waiting.map((node) => ({ text: `${node} is running and has not decided`, node })),
      key: 'undecided',
    };
  }

  fork(): Monitor {
    return new TerminationMonitor(this.demand, this.judged);
  }

  private needsOnlyQuorum(running: readonly Running[], { protocol }: WorldView): boolean {
    const showsQuorum = ({ state }: Running) => protocol.observe(state).quorum !== undefined;
    return this.demand.needsOnlyQuorum ?? running.some(showsQuorum);
  }

  private reachesEnough(node: Running, running: readonly Running[], world: WorldView): boolean {
    const reached = running.filter(({ index }) => areConnected(world, node.index, index));
    return this.areEnough(reached, world);
  }

  private areEnough(running: readonly Running[], world: WorldView): boolean {
    const [first] = running;
    if (first === undefined) return false;
    const areAll = running.length === world.correctNodes.length;
    if (!this.needsOnlyQuorum(running, world)) return areAll;
    const { quorum, log, role } = world.protocol.observe(first.state);
    // A search keeps nodes down only if it knows the quorum. A class shows it once it has started.
    if (quorum === undefined && log === null) {
      if (role === 'starting') return areAll;
      throw new Error('with needsOnlyQuorum, observe must return the size of a `quorum`');
    }
    const majority = Math.floor(world.nodes.length / 2) + 1;
    return areAll || running.length >= (quorum ?? majority);
  }

  private hasDecided({ state }: Running, { protocol }: WorldView): boolean {
    // Until a class has started, its fields are empty.
    if (protocol.isClass === true && 'isBlank' in protocol.observe(state)) return false;
    const answer = this.demand.hasDecided(state);
    if (typeof answer === 'boolean') return answer;
    throw new Error(`its function returned ${JSON.stringify(answer)}; expected true or false`);
  }
}

function isRunning(node: NodeView): node is Running {
  return node.status === 'up' && node.state !== null;
}

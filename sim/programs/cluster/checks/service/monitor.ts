/** The base class of the service checks. It tracks each user process and its open requests. */
import type { Request } from '../../../machine/index.ts';
import { runFact } from '../../../../engine/index.ts';
import type { Finding, Monitor, NodeView, RunFact } from '../../../../engine/index.ts';
import type { ServiceLack, World } from '../../../../engine/index.ts';
import { isApplication } from '../../phases/processes.ts';
import type { ProgramState } from '../../protocol.ts';
import { replierOf } from './wire.ts';

export const seconds = (us: number): string => `${Math.round(us / 1_000_000)} s`;

export const stateOf = (node: NodeView | undefined) => (node?.state ?? null) as ProgramState | null;

export interface Seen extends Request {
  /** When the request arrived, and by which event. */
  readonly at: number;
  readonly event: number;
  /** The servers that have sent data to its process while it was open. */
  readonly repliers: readonly string[];
}

export interface Process {
  readonly life: ProgramState['life'];
  readonly version: number;
  readonly open: readonly Seen[];
  readonly hasListened: boolean;
  /** It is the first process of its node. */
  readonly isFirst: boolean;
}

export abstract class ServiceMonitor implements Monitor {
  /** By node: its latest process. Replaced, never changed: forks share it. */
  protected processes: ReadonlyMap<number, Process> = new Map();
  protected hasRequests = false;
  protected hasAnswers = false;
  private readonly id: string;

  constructor(id: string) {
    this.id = id;
  }

  abstract readonly judged: boolean;

  /** Null if the check had something to judge, even if it could not decide. */
  protected abstract lack(world: World): ServiceLack | null;

  tallied(world: World): RunFact[] {
    const lack = this.lack(world);
    return lack === null ? [] : [runFact('check-lacks', { invariant: this.id, lack })];
  }

  afterEvent(world: World, node: number): Finding | null {
    const before = this.processes.get(node);
    const life = stateOf(world.nodes[node])?.life;
    // The engine takes a node down within the event in which its stopped process exits.
    const tick = life === undefined ? before?.life.finalTick : life.lastTick;
    const current = life ?? before?.life;
    if (current === undefined || !isApplication(current)) return null;
    const same = before?.life.id === current.id ? before : undefined;
    const version = life?.version ?? Infinity;
    if (same?.version === version) return null;
    const requests = (tick?.requests ?? []).map((request): Seen => {
      const known = same?.open.find(({ id }) => id === request.id);
      const [earlier = [], from] = [known?.repliers, tick && replierOf.get(tick)];
      const repliers = from === undefined || earlier.includes(from) ? earlier : [...earlier, from];
      return { at: world.now, event: world.eventIndex, ...known, ...request, repliers };
    });
    this.hasRequests ||= requests.length > 0;
    this.hasAnswers ||= requests.some(({ outcome }) => typeof outcome === 'number');
    const process = {
      life: current,
      version,
      open: requests.filter(({ outcome }) => outcome === 'open' && life !== undefined),
      hasListened: same?.hasListened === true || tick?.hasServer === true,
      isFirst: same?.isFirst ?? before === undefined,
    };
    this.processes = new Map(this.processes).set(node, process);
    const left = same?.open.filter(({ id }) => !requests.some((one) => one.id === id)) ?? [];
    return this.afterTick(world, world.nodes[node] as NodeView, requests, left);
  }

  /** `left`: the requests for which their clients have stopped waiting. */
  protected abstract afterTick(
    world: World,
    node: NodeView,
    requests: readonly Seen[],
    left: readonly Seen[],
  ): Finding | null;

  fork(): this {
    return Object.assign(Object.create(Object.getPrototypeOf(this) as object) as this, this);
  }
}

/** `maelstrom/protocol`: nodes keep running, and write messages that Maelstrom accepts. */
import type { Finding, Monitor, World, WorldView } from '../../engine/index.ts';
import { historyOf } from '../../history/index.ts';
import type { MaelstromConfig } from '../../scenario/index.ts';
import { finalUs, MALFORMED, type ClientState } from './clients.ts';
import type { NodeState } from './protocol.ts';
import { workloads } from './workloads/index.ts';

const clientsOf = (world: WorldView) =>
  (world as World).clients.map(({ state }) => state as ClientState);

const counted = new WeakMap<WorldView, number>();

/** The messages of a run until Maelstrom would have ended it, which is at the last reply. */
export const messagesIn = (world: World): number => counted.get(world) ?? world.counters.sent;

export class WellFormed implements Monitor {
  private sent = 0;
  private isAwaited = false;
  private readonly lastRequestUs: number;

  constructor(lastRequestUs: number) {
    this.lastRequestUs = lastRequestUs;
  }

  static of(config: MaelstromConfig): WellFormed {
    const hasFinal = workloads[config.workload].finalRequest !== undefined;
    return new WellFormed(hasFinal ? finalUs(config) : config.time_limit);
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    if (world.now <= this.lastRequestUs) this.sent = (world as World).counters.sent;
    const state = world.nodes[node]?.state as NodeState | null | undefined;
    if (state?.stdio === undefined) return null;
    const { stdio, ended, isStopping } = state;
    const name = world.nodeIds[node];
    if (stdio.malformed !== null) {
      return { message: `${name} wrote a line that ${stdio.malformed}`, facts: [] };
    }
    // Other exit codes violate programs/no-uncaught-error.
    if (ended?.code !== 0 || isStopping || stdio.phase === 'init') return null;
    return { message: `${name} exited during the test; a node keeps reading its input`, facts: [] };
  }

  afterClient(world: WorldView): Finding | null {
    if (this.isAwaited) this.sent = (world as World).counters.sent;
    this.isAwaited = clientsOf(world).some(({ awaited }) => awaited !== 0);
    const [message] = clientsOf(world).flatMap(({ malformed }) => Object.values(malformed ?? {}));
    if (message === undefined) return null;
    const event = historyOf(world).find(({ error }) => error === MALFORMED)?.completeEvent ?? 0;
    return { message, facts: [{ text: 'the client refused this reply', event }] };
  }

  atStop(world: WorldView): null {
    if (world.now > this.lastRequestUs && !this.isAwaited) counted.set(world, this.sent);
    return null;
  }

  fork(): WellFormed {
    return Object.assign(new WellFormed(this.lastRequestUs), this);
  }
}

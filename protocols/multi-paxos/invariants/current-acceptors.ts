/**
 * Liveness without the old acceptors. `multi-paxos/liveness` asks the nodes which acceptors they
 * need, so it excuses a node that has forgotten or missed a change. This check remembers changes.
 */
import { hasLostSyncedData, ProgressMonitor, type Progress } from '../../../invariants/index.ts';
import { clone, finish, mix } from '../../../sim/engine/index.ts';
import type { Finding, Invariant, Monitor, World, WorldView } from '../../../sim/engine/index.ts';
import type { Configuration } from '../messages.ts';
import { isUp, stateOf } from './cluster.ts';
import { areProposersDown, areQuorums, leaderProgress, liveness } from './liveness.ts';

export const currentAcceptorsSuffice: Invariant = {
  ...liveness,
  id: 'multi-paxos/current-acceptors-suffice',
  kind: 'eventually',
  needsEveryLink: true,
  title: 'after the last fault, a leader decides a slot without acceptors that were replaced',
  source: 'Paxos Made Simple, §2.4; §3, end',
  create: () => new CurrentAcceptors(new ProgressMonitor(alwaysOwed), [], []),
};

const alwaysOwed: Progress = { ...leaderProgress, isServed: () => true };

class CurrentAcceptors implements Monitor {
  private readonly progress: ProgressMonitor;
  /** All configurations that any node has known. Replaced, never mutated. */
  private configurations: readonly Configuration[];
  /** By node: the first slot of the newest acceptors that it has seen in force. */
  private readonly handovers: number[];
  /** The deadline has passed without progress, but also without the nodes for it. */
  private isExcused = false;

  constructor(
    progress: ProgressMonitor,
    configurations: readonly Configuration[],
    handovers: number[],
  ) {
    this.progress = progress;
    this.configurations = configurations;
    this.handovers = handovers;
  }

  get judged(): boolean {
    return this.progress.judged && !this.isExcused;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    this.remember(world, node);
    return this.unlessExcused(world, this.progress.afterEvent(world, node));
  }

  atStop(world: WorldView): Finding | null {
    return this.unlessExcused(world, this.progress.atStop(world));
  }

  fork(): Monitor {
    const progress = this.progress.fork() as ProgressMonitor;
    const copy = new CurrentAcceptors(progress, this.configurations, this.handovers.slice());
    copy.isExcused = this.isExcused;
    return copy;
  }

  hash(place = (node: number) => node): number {
    return this.handovers.reduce(
      (sum, from, node) => (sum + finish(mix(place(node), from))) | 0,
      this.progress.hash(place),
    );
  }

  private remember(world: WorldView, node: number): void {
    const known = stateOf(world, node)?.configurations ?? [];
    for (const one of known) {
      if (this.configurations.some(({ from }) => from === one.from)) continue;
      this.configurations = [...this.configurations, clone(one)];
    }
    const from = known[0]?.from ?? 1;
    if (from <= (this.handovers[node] ?? 1)) return;
    // While a write is pending, a crash may rightly undo what the node has seen.
    if ((world as World).nodes[node]?.disk.writes.length === 0) this.handovers[node] = from;
  }

  private unlessExcused(world: WorldView, stall: Finding | null): Finding | null {
    if (!this.progress.judged) this.isExcused = false;
    if (stall === null) return null;
    const needed = this.neededIn(world);
    this.isExcused =
      !areQuorums(world, needed, (node) => isUp(world, node)) ||
      needed.some((one) => areProposersDown(world, one));
    if (this.isExcused) return null;
    const facts = needed.map(({ from, acceptors }) => ({
      text: `the acceptors from slot ${from} on are ${acceptors.join(' ')}, and a quorum is up`,
    }));
    return { ...stall, facts: [...facts, ...stall.facts] };
  }

  /** The configurations from the last handover on that a node which is up has seen. */
  private neededIn(world: WorldView): Configuration[] {
    const witnesses = world.nodes.filter(({ index }) => isUp(world, index));
    const seen = witnesses.map(({ index }) => this.handovers[index] ?? 1);
    const handover = hasLostSyncedData((world as World).struck) ? 1 : Math.max(1, ...seen);
    return this.configurations.filter(({ from }) => from >= handover);
  }
}

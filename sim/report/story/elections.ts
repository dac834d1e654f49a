/** Records who leads and who tries to. `leader-lines.ts` tells it after the run. */
import { EventKind } from '../../engine/index.ts';
import type { Observation, PendingEvent, World } from '../../engine/index.ts';

interface Moment {
  readonly at: number;
  readonly event: number;
  /** The number of faults before it. */
  readonly period: number;
  readonly name: string;
  readonly epoch: number;
}

/** A leader, at the moment of its election. */
export interface Leader extends Moment {
  readonly node: number;
  readonly role: string;
  /** Empty if the protocol does not show its votes. */
  readonly voters: readonly string[];
  readonly electorate: number;
  /** The nodes that led when it was elected. */
  readonly rivals: readonly Leader[];
  /** When it stepped down, and on whose message. A crash does not count. */
  end?: Moment & { readonly sender: string | undefined };
}

/** A node moves to a later epoch in order to replace the leader. */
export interface Attempt extends Moment {
  readonly isCandidate: boolean;
  readonly isTimeout: boolean;
}

export class Elections {
  readonly won: Leader[] = [];
  readonly attempts: Attempt[] = [];
  private readonly leads = new Map<number, Leader>();
  private period = 0;
  private event: Pick<PendingEvent, 'kind' | 'from'> = { kind: EventKind.fault, from: -1 };
  private votes: readonly string[] = [];
  private voteCount = 0;

  /** Every node that considers itself leader, the highest epoch first. */
  get leaders(): Leader[] {
    return [...this.leads.values()].sort((a, b) => b.epoch - a.epoch || a.node - b.node);
  }

  /** No line may join what happens before this call with what happens after it. */
  endPeriod(): void {
    this.period++;
  }

  /** Saves a candidate's votes before an event, because they are cleared when it becomes leader. */
  before(world: World, event: PendingEvent): void {
    const state: { votesGranted?: unknown } | null = world.nodes[event.actor]?.state ?? null;
    const votes = state?.votesGranted;
    this.event = event;
    this.votes = Array.isArray(votes) ? (votes as string[]) : [];
    // A copy for each vote would take quadratic time.
    this.voteCount = this.votes.length;
  }

  /** Observes a node before and after an event. It is null while it is down. */
  see(world: World, node: number, before: Observation | null, seen: Observation | null): void {
    if (seen === null) return void this.leads.delete(node);
    const { role, epoch, leads } = seen;
    const held = this.leads.get(node);
    const { nodeIds, now: at, eventIndex: event } = world;
    const moment = { at, event, period: this.period, name: nodeIds[node] as string, epoch };
    const isCandidate = role === 'candidate';
    const isNew = epoch !== before?.epoch || role !== before.role;
    if ((isCandidate || role === 'changing view') && isNew) {
      const isTimeout = this.event.kind === EventKind.timer || before?.role === 'pre-candidate';
      this.attempts.push({ ...moment, isCandidate, isTimeout });
    }
    if (leads ? held?.epoch === epoch : held === undefined) return;
    this.leads.delete(node);
    const sender = nodeIds[this.event.from];
    if (leads) this.leads.set(node, this.elect(world, { ...moment, node }, seen));
    else if (held) held.end ??= { ...moment, sender };
  }

  private elect(world: World, moment: Moment & { node: number }, seen: Observation): Leader {
    const { node, name, epoch } = moment;
    // A node that switches between its twins gains and loses the same leadership many times.
    const isCorrect = world.correctNodes.some(({ index }) => index === node);
    const twin = !isCorrect && this.won.find((one) => one.node === node && one.epoch === epoch);
    if (twin) return twin;
    const electorate = new Set(seen.electorates?.flat() ?? world.nodeIds).size;
    const votes = [...this.votes.slice(0, this.voteCount), world.nodeIds[this.event.from] ?? name];
    const voters = this.voteCount === 0 && electorate > 1 ? [] : [...new Set(votes)];
    const role = ['primary', 'head'].includes(seen.role) ? seen.role : 'leader';
    const leader = { ...moment, role, voters, electorate, rivals: this.leaders };
    this.won.push(leader);
    return leader;
  }
}

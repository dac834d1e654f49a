/** Durability across failover: every acknowledged write survives it. */
import { finish, hashPlain, mix } from '../sim/engine/index.ts';
import type { Finding, Invariant, Monitor, WorldView } from '../sim/engine/index.ts';
import type { Log, LogEntry } from '../protocols/common/index.ts';

/** An entry of a replicated log. A no-op has a null request. */
export type LoggedEntry = LogEntry & {
  readonly request: {
    readonly client: string;
    readonly sequence: number;
    readonly command: { readonly type: string };
  } | null;
};

/** The part of a node's state that concerns acknowledgements. */
interface Replica {
  readonly epoch: number;
  /** It counts every position up to here as acknowledged. */
  readonly acknowledged: number;
  /** It answers clients, so it must have every write that was acknowledged earlier. */
  readonly answers: boolean;
  readonly log: Log<LoggedEntry>;
}

/** How to read a protocol's nodes. `replica` is null for a node that is down or has no role. */
export interface Reading {
  /** The role that answers clients: `primary`, `tail`. */
  readonly role: string;
  replica(world: WorldView, node: number): Replica | null;
}

/** Creates the invariant for a protocol. */
export function acknowledgedSurvives(
  about: Pick<Invariant, 'id' | 'title' | 'source'>,
  reading: Reading,
): Invariant {
  return { ...about, create: () => new AcknowledgedSurvives(reading, new Map(), new Map()) };
}

interface Acknowledged {
  readonly entry: LoggedEntry;
  readonly epoch: number;
  readonly node: number;
  readonly event: number;
}

interface Seen {
  readonly epoch: number;
  readonly incarnation: number;
  readonly answers: boolean;
  readonly acknowledged: number;
}

/** O(newly acknowledged) per event, and O(acknowledged) when a node starts to answer clients. */
class AcknowledgedSurvives implements Monitor {
  private readonly reading: Reading;
  /** By position: what was first acknowledged there. */
  private readonly known: Map<number, Acknowledged>;
  private readonly seen: Map<number, Seen>;

  constructor(reading: Reading, known: Map<number, Acknowledged>, seen: Map<number, Seen>) {
    this.reading = reading;
    this.known = known;
    this.seen = seen;
  }

  get isVacuous(): boolean {
    // A new primary acknowledges a no-op of its own, which is no write.
    for (const { entry } of this.known.values()) if (entry.request !== null) return false;
    return true;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const replica = this.reading.replica(world, node);
    if (replica === null) {
      this.seen.delete(node);
      return null;
    }
    const { epoch, acknowledged, answers } = replica;
    const incarnation = world.nodes[node]?.incarnation ?? 0;
    const before = this.seen.get(node);
    this.seen.set(node, { epoch, incarnation, answers, acknowledged });
    const isSame = before?.epoch === epoch && before.incarnation === incarnation;
    if (answers && !(isSame && before.answers)) {
      const lost = this.compare(world, node, replica);
      if (lost !== null) return lost;
    }
    if (isSame && before.acknowledged === acknowledged) return null;
    return this.note(world, node, replica, isSame ? before.acknowledged : 0);
  }

  fork(): AcknowledgedSurvives {
    return new AcknowledgedSurvives(this.reading, new Map(this.known), new Map(this.seen));
  }

  hash(): number {
    let sum = 0;
    for (const [index, { entry, epoch }] of this.known) {
      sum = (sum + finish(hashPlain(mix(index, epoch), entry, 0))) | 0;
    }
    return sum;
  }

  /** Checks a node that starts to answer against all writes acknowledged in earlier epochs. */
  private compare(world: WorldView, node: number, { epoch, log }: Replica): Finding | null {
    const lost = [...this.known].filter(
      ([index, { entry, epoch: of }]) => of < epoch && !isSameEntry(log.at(index), entry),
    );
    const [first] = lost;
    return first === undefined ? null : this.finding(world, node, epoch, first, lost.length);
  }

  /** Records new acknowledgements. Those of a deposed primary may contradict its successor. */
  private note(world: WorldView, node: number, replica: Replica, from: number): Finding | null {
    const { epoch, acknowledged, log } = replica;
    for (let index = from + 1; index <= acknowledged; index++) {
      const entry = log.at(index);
      if (entry === undefined) continue;
      const known = this.known.get(index);
      if (known !== undefined) {
        if (isSameEntry(known.entry, entry)) continue;
        return this.finding(world, node, epoch, [index, known], 1);
      }
      const one: Acknowledged = { entry, epoch, node, event: world.eventIndex };
      this.known.set(index, one);
      const latest = this.latest(world, epoch, replica.answers);
      if (latest === null || isSameEntry(latest.log.at(index), entry)) continue;
      return this.finding(world, latest.node, latest.epoch, [index, one], 1);
    }
    return null;
  }

  /** The node that answers in a later epoch, or in this one if `answers` is false. */
  private latest(world: WorldView, epoch: number, answers: boolean) {
    for (let node = 0; node < world.nodes.length; node++) {
      const replica = this.reading.replica(world, node);
      if (replica?.answers !== true) continue;
      if (replica.epoch > epoch || (replica.epoch === epoch && !answers)) {
        return { ...replica, node };
      }
    }
    return null;
  }

  private finding(
    world: WorldView,
    node: number,
    epoch: number,
    [index, { entry, node: by, event, epoch: of }]: readonly [number, Acknowledged],
    count: number,
  ): Finding {
    const [name = '', who = ''] = [world.nodeIds[node], world.nodeIds[by]];
    const what = describeAt(index, entry);
    const more = count === 1 ? '' : ` and ${count - 1} more acknowledged writes`;
    const does = this.reading.role === 'primary' ? 'leads' : 'answers for';
    return {
      message: `${name}, ${this.reading.role} of epoch ${epoch}, lacks ${what}${more}`,
      facts: [
        { text: `${who} acknowledged ${what} in epoch ${of}`, node: who, event },
        { text: `${name} ${does} epoch ${epoch} without it`, node: name, event: world.eventIndex },
      ],
      witness: { lost: count },
    };
  }
}

/** Entries are shared by reference, so the slow comparison is rarely needed. */
export function isSameEntry(one: LoggedEntry | undefined, other: LoggedEntry | undefined): boolean {
  return one === other || JSON.stringify(one) === JSON.stringify(other);
}

/** `position 3 (c1/2 put of epoch 1)` */
export function describeAt(index: number, entry: LoggedEntry | undefined): string {
  if (entry === undefined) return `position ${index} (nothing)`;
  const { request, term } = entry;
  const what =
    request === null ? 'no-op' : `${request.client}/${request.sequence} ${request.command.type}`;
  return `position ${index} (${what} of epoch ${term})`;
}

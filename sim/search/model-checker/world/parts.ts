/**
 * Interns the nodes and messages of world states, with their hashes under every renaming. This is
 * Spin's COLLAPSE compression (Holzmann, "State Compression in SPIN", 1997).
 */
import { finish, mix, mixString, sharingIn } from '../../../engine/index.ts';
import type { EventKind, NodeId, NodeRuntime, Payload, Write } from '../../../engine/index.ts';
import { Names, RenamedHash, type Lane } from '../renamed-hash.ts';
import { Renamings } from '../symmetry.ts';

const SEEDS = [0x2545f491, 0x6c078965] as const;
const INVARIANT_SEED = 0x1b873593;

/** Two 32-bit lanes for each renaming, computed on first use. */
interface Hashes {
  readonly lows: (number | undefined)[];
  readonly highs: (number | undefined)[];
  /** The same under every renaming, because other nodes are anonymous in it. */
  readonly invariant: number;
  /** See `sharingIn`. */
  readonly sharing: number;
}

export interface NodePart extends Hashes {
  readonly id: number;
  readonly index: number;
  readonly runtime: NodeRuntime;
}

export interface MessagePart extends Hashes {
  readonly id: number;
  readonly kind: EventKind;
  readonly to: number;
  readonly from: number;
  readonly payload: Payload;
}

export class Parts {
  readonly messages: MessagePart[] = [];
  readonly renamings: Renamings;
  private readonly hash: RenamedHash;
  private readonly symmetric: boolean;
  /** Two parts of a state or a message may be one object. */
  private readonly mayShare: boolean;
  /** By renaming. */
  private readonly namesBy: readonly Names[];
  /** By node, and by receiver and sender: names that no renaming changes. */
  private readonly toItself: readonly Names[];
  private readonly between: readonly (readonly Names[])[];
  private readonly nodeKeys = new Map<number, NodePart>();
  private readonly messageKeys = new Map<number, MessagePart>();

  constructor(nodeIds: readonly NodeId[], symmetric: boolean, mayShare: boolean) {
    this.mayShare = mayShare;
    this.hash = new RenamedHash(nodeIds);
    this.symmetric = symmetric;
    this.renamings = new Renamings(symmetric ? nodeIds.length : 0);
    const calling = (name: (node: number) => string) =>
      new Names(new Map(nodeIds.map((id, i) => [id, name(i)])));
    const indices = nodeIds.map((_, i) => i);
    this.namesBy = this.renamings.all.map((renaming) =>
      calling((i) => nodeIds[renaming[i] ?? i] as NodeId),
    );
    this.toItself = indices.map((own) => calling((i) => (i === own ? 'self' : 'other')));
    this.between = indices.map((to) =>
      indices.map((from) => calling((i) => (i === to ? 'to' : i === from ? 'from' : 'other'))),
    );
  }

  /** The part for a node as it is now. The runtime must not change any more. */
  node(runtime: NodeRuntime): NodePart {
    const bare = { runtime, sharing: this.mayShare ? sharingIn(runtime.state) : 0 };
    const low = this.ofNode(bare, 0, 0);
    const high = this.ofNode(bare, 0, 1);
    const key = keyOf(high, low);
    let part = this.nodeKeys.get(key);
    if (part === undefined) {
      const { index } = runtime;
      const invariant = this.symmetric ? this.invariantOfNode(runtime) : 0;
      const id = this.nodeKeys.size;
      part = { id, index, ...bare, lows: [low], highs: [high], invariant };
      this.nodeKeys.set(key, part);
    }
    return part;
  }

  message(kind: EventKind, to: number, from: number, payload: Payload): MessagePart {
    const bare = { kind, to, from, payload, sharing: this.mayShare ? sharingIn(payload) : 0 };
    const low = this.ofMessage(bare, 0, 0);
    const high = this.ofMessage(bare, 0, 1);
    const key = keyOf(high, low);
    let part = this.messageKeys.get(key);
    if (part === undefined) {
      const id = this.messages.length;
      const invariant = this.symmetric ? this.invariantOfMessage(bare) : 0;
      part = { id, ...bare, lows: [low], highs: [high], invariant };
      this.messages.push(part);
      this.messageKeys.set(key, part);
    }
    return part;
  }

  nodeLow(part: NodePart, renaming: number): number {
    return (part.lows[renaming] ??= this.ofNode(part, renaming, 0));
  }

  nodeHigh(part: NodePart, renaming: number): number {
    return (part.highs[renaming] ??= this.ofNode(part, renaming, 1));
  }

  messageLow(part: MessagePart, renaming: number): number {
    return (part.lows[renaming] ??= this.ofMessage(part, renaming, 0));
  }

  messageHigh(part: MessagePart, renaming: number): number {
    return (part.highs[renaming] ??= this.ofMessage(part, renaming, 1));
  }

  /** The place of a node under a renaming. */
  place(node: number, renaming: number): number {
    return this.symmetric ? (this.renamings.all[renaming]?.[node] ?? node) : node;
  }

  private ofNode(
    { runtime, sharing }: Pick<NodePart, 'runtime' | 'sharing'>,
    renaming: number,
    lane: Lane,
  ): number {
    const names = this.namesBy[renaming] as Names;
    const seed = mix(SEEDS[lane], this.place(runtime.index, renaming));
    return finish(
      this.contentOfNode(seed ^ sharing, runtime, names, lane, (node) =>
        this.place(node, renaming),
      ),
    );
  }

  /** Treats all other nodes as one, so that no renaming changes the hash. */
  private invariantOfNode(runtime: NodeRuntime): number {
    const own = runtime.index;
    const names = this.toItself[own] as Names;
    const place = (node: number) => (node === own ? 1 : 0);
    return finish(this.contentOfNode(INVARIANT_SEED, runtime, names, 0, place));
  }

  /** Hashes everything about a node that can affect later events. */
  private contentOfNode(
    seed: number,
    runtime: NodeRuntime,
    names: Names,
    lane: Lane,
    place: (node: number) => number,
  ): number {
    const { hash } = this;
    const { status, incarnation, state, disk, timers } = runtime;
    // Handlers can read the incarnation, and monitors notice a restart by it.
    let h = hash.of(mix(mixString(seed, status), incarnation), state, names, lane);
    h = hash.of(h, disk.durable, names, lane);
    h = hash.of(h, disk.believed, names, lane);
    h = hash.of(h, disk.faults, names, lane);
    h = mix(h, disk.syncing);
    for (const write of disk.writes) h = this.ofWrite(h, write, names, lane, place);
    let armed = 0;
    for (const [timer, record] of timers) {
      if (record.armed) armed = (armed + finish(mixString(seed, timer))) | 0;
    }
    return mix(h, armed);
  }

  private ofWrite(
    hash: number,
    { token, fields, barrier, outbox }: Write,
    names: Names,
    lane: Lane,
    place: (node: number) => number,
  ): number {
    let h = this.hash.of(mix(mix(hash, token), barrier ? 1 : 0), fields, names, lane);
    for (const { kind, to, payload } of outbox ?? []) {
      h = this.hash.of(mix(mix(h, kind), place(to)), payload, names, lane);
    }
    return h;
  }

  private ofMessage(
    { kind, to, from, payload, sharing }: Omit<MessagePart, 'id' | 'lows' | 'highs' | 'invariant'>,
    renaming: number,
    lane: Lane,
  ): number {
    const names = this.namesBy[renaming] as Names;
    const h = mix(mix(SEEDS[lane], this.place(to, renaming)), this.place(from, renaming));
    return finish(this.hash.of(mix(h, kind) ^ sharing, payload, names, lane));
  }

  private invariantOfMessage({
    kind,
    to,
    from,
    payload,
  }: Pick<MessagePart, 'kind' | 'to' | 'from' | 'payload'>): number {
    const names = this.between[to]?.[from] as Names;
    return finish(this.hash.of(mix(INVARIANT_SEED, kind), payload, names, 0));
  }
}

/** 53 of the 64 bits, which is what a number holds exactly. */
function keyOf(high: number, low: number): number {
  return (high >>> 11) * 0x1_0000_0000 + (low >>> 0);
}

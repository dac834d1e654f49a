/** All that is known of one kind of fault, and the parts of which rows are made. */
import type { z } from 'zod';
import type { World } from '../../engine/index.ts';
import { nodeRefs } from '../../values/index.ts';
import type { Fault, FaultKind, HealFault, NodeRef } from '../fault.ts';
import type { Performed } from '../performed.ts';
import { list, verb } from '../format.ts';

export interface Row<F extends Fault = Fault> {
  /** One sentence, for `schism list`. */
  readonly title: string;
  /** How it ends: the last words of "… until …", or null when there is nothing to end. */
  readonly ends: string | null;
  /** Null: it does no harm. */
  readonly family: Family | null;
  /** How a scenario writes it; null: only `for`, a step or a search makes it. */
  readonly form: FaultForm | null;
  /** As a step of a schedule: the inverse of `form`. */
  write(this: void, fault: F): WrittenStep;
  /** Makes it happen. It never fails: what it cannot do (crash a node that is down) it leaves. */
  perform(world: World, fault: F): Performed;
  /** Its sentence in a story, as it was performed in a cluster of so many nodes. */
  text(fault: F, nodes: number): string | null;
  /** Undoes it, where `perform` gives a fault of the kind `end` for that. */
  readonly end?: { perform(world: World, fault: F): void; text(fault: F): string };
  /** The kind that ends it, beside `heal` and `end`; null: nothing of it lasts. */
  readonly endedBy?: FaultKind | null;
  /** What it does that no order of events can: a campaign groups findings by that. */
  readonly need?: Need;
  /** Its place in random plans, and so in searches; `limit` nodes may be stopped at one time. */
  readonly random?: { readonly part: PlanPart; faults(limit: number): readonly Lasting[] };
  /**
   * The names under which a fault model allows it, each with the way it hits one node. Left out: a
   * row with `random` goes by its kind, and one of its random faults is aimed at the node.
   */
  readonly aimed?: Readonly<Record<string, (aim: Aim) => readonly TimedFault[]>>;
}

/** An entry of a timeline with a fixed time. Without `forUs` nothing undoes it. */
export interface TimedFault {
  readonly atUs: number;
  readonly forUs?: number;
  readonly fault: Fault;
}

/** Where and when a drawn fault hits. */
export interface Aim {
  readonly node: string;
  /** All other nodes. */
  readonly others: readonly string[];
  /** Those of the others that this kind of fault may hit too. */
  readonly peers: readonly string[];
  /** A random 16-bit number that selects among the variants of the fault. */
  readonly variant: number;
  readonly atUs: number;
  readonly forUs: number;
}

/** The fault for as long as the aim says. */
export function during({ atUs, forUs }: Aim, fault: Fault): TimedFault[] {
  return [{ atUs, forUs, fault }];
}

export type Rows = { readonly [K in FaultKind]: Row<Extract<Fault, { readonly kind: K }>> };

/** As `heal` has them. */
export type Family = Exclude<HealFault['what'], 'all'>;

/** Words, or the fault as a mapping. */
export type WrittenStep = string | { readonly [field: string]: unknown };

/** In the order in which a finding names them. */
export const needs = [
  'a crash',
  'a lost disk',
  'a faulty disk',
  'a duplicated message',
  'a broken connection',
  'a wrong clock',
  'an upgrade',
  'a Byzantine fault',
] as const;
type Need = (typeof needs)[number];

/** What may go wrong in a random plan, beside partitions and lies. */
export type PlanPart =
  'crashes' | 'pauses' | 'clocks' | 'messages' | 'disks' | 'kills' | 'connections' | 'upgrades';

export interface Lasting {
  readonly fault: Fault;
  /** It lasts this long, in microseconds, drawn evenly; both 0: nothing ends it but a heal. */
  readonly leastUs: number;
  readonly mostUs: number;
}

export function lasting(fault: Fault, leastUs: number, mostUs: number): Lasting {
  return { fault, leastUs, mostUs };
}

export const anyNode = { nodes: ['{any}'] } as const;

/** The parts of an entry that stand beside its fault. */
export interface Beside {
  readonly behaviours?: readonly string[] | undefined;
  readonly probability?: number | undefined;
}

export interface FaultForm {
  readonly schema: z.ZodType;
  /** What the names in the value are names of; links join nodes and clients. */
  readonly names: 'nodes' | 'links' | 'regions';
  make(value: unknown, beside: Beside): Fault;
}

/** A form whose maker knows the type of its value. */
export function form<S extends z.ZodType>(
  schema: S,
  names: FaultForm['names'],
  make: (value: z.output<S>, beside: Beside) => Fault,
) {
  return {
    schema,
    names,
    // The value comes from this same schema.
    make: (value: unknown, beside: Beside) => make(value as z.output<S>, beside),
  };
}

export interface OnNodes<Kind = FaultKind> {
  readonly kind: Kind;
  readonly nodes: readonly NodeRef[];
}

/** The kinds that need nothing but nodes. */
export type NodesKind = { [K in FaultKind]: OnNodes<K> extends Fault ? K : never }[FaultKind];

export function nodesForm(kind: NodesKind, description: string) {
  return form(nodeRefs.describe(description), 'nodes', (nodes) => ({ kind, nodes }));
}

/** `crash n1 n2`: a kind that is written so is a verb of schedules. */
export function asVerb({ kind, nodes }: OnNodes): string {
  return `${kind} ${nodes.join(' ')}`;
}

/** `n1 crashes`, `n1 and n2 crash` */
export function ofNodes(one: string, several: string) {
  return ({ nodes }: OnNodes) => `${list(nodes)} ${verb(nodes.length, one, several)}`;
}

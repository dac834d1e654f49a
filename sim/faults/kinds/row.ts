/** A row defines one kind of fault. This file has its type, and helpers to build rows. */
import type { z } from 'zod';
import type { Mark, World } from '../../engine/index.ts';
import { nodeRefs } from '../../support/values/index.ts';
import type { Fault, FaultKind, HealFault, NodeRef } from '../fault.ts';
import type { Performed } from '../performed.ts';
import type { TargetName } from '../targets.ts';
import { list, verb } from '../format.ts';

export interface Row<F extends Fault = Fault> {
  /** One sentence, for `schism list`. */
  readonly title: string;
  /** How it ends, to complete "… until …". Null if there is nothing to end. */
  readonly ends: string | null;
  /** Null if it is harmless. */
  readonly family: Family | null;
  /** What it acts on, and so which nodes and links it applies to. */
  readonly appliesTo: TargetName | ((fault: never) => TargetName);
  /**
   * The effects of which one has to occur while the performed fault lasts, or it has hit nothing.
   * Absent or null if performing it is its effect.
   */
  awaits?(fault: F): readonly Mark[] | null;
  /** Its syntax in a scenario. Null if only `for`, a step or a search creates it. */
  readonly form: FaultForm | null;
  /** As a step of a schedule: the inverse of `form`. */
  write(this: void, fault: F): WrittenStep;
  /**
   * Performs it. Never throws: it skips what it cannot do, such as crashing a node that is down.
   */
  perform(world: World, fault: F): Performed;
  /** Describes the performed fault for a story. `nodes` is the size of the cluster. */
  text(fault: F, nodes: number): string | null;
  /** Undoes it, if `perform` returns an `undo` of the kind `end`. */
  readonly end?: {
    perform(world: World, fault: F): void;
    text(fault: F): string | null;
    /** The name of its span, if equal faults share one effect. Only the last end stops that. */
    spanOf?(fault: F): string;
  };
  /** The kind that ends it, besides `heal` and `end`. Null if it has no lasting effect. */
  readonly endedBy?: FaultKind | null;
  /** The effect that no reordering of events can produce. A campaign groups findings by it. */
  readonly need?: Need;
  /** Its entries in random plans. At most `limit` nodes may be stopped at once. */
  readonly random?: { readonly part: PlanPart; faults(limit: number): readonly Lasting[] };
  /**
   * Its names in a fault model, each with a function that aims it at one node. Default: a row with
   * `random` is named by its kind, and aims one of its random faults at the node.
   */
  readonly aimed?: Readonly<Record<string, (aim: Aim) => readonly TimedFault[]>>;
}

/** An entry of a timeline with a fixed time. Without `forUs` nothing undoes it. */
export interface TimedFault {
  readonly atUs: number;
  readonly forUs?: number;
  readonly fault: Fault;
}

/** Where and when a random fault hits. */
export interface Aim {
  readonly node: string;
  /** All other nodes. */
  readonly others: readonly string[];
  /** Those of the others that this kind of fault may hit too. */
  readonly peers: readonly string[];
  /** A random 16-bit number that selects among the variants of the fault. */
  readonly variant: number;
  /** It should make the node wait, and cause no error. */
  readonly holds?: boolean | undefined;
  /** It should be as small as on any day in production. */
  readonly isSlight?: boolean | undefined;
  readonly atUs: number;
  readonly forUs: number;
}

/** A timeline with the fault at the aim's time and for its duration. */
export function during({ atUs, forUs }: Aim, fault: Fault): TimedFault[] {
  return [{ atUs, forUs, fault }];
}

/** A timeline with the fault at the aim's time, which nothing undoes. */
export function forGood({ atUs }: Aim, fault: Fault): TimedFault[] {
  return [{ atUs, fault }];
}

export type Rows = { readonly [K in FaultKind]: Row<Extract<Fault, { readonly kind: K }>> };

/** The families that `heal` accepts. */
export type Family = Exclude<HealFault['what'], 'all'>;

/** A schedule step: a string, or a fault as a mapping. */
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

/** The groups of faults in a random plan, besides partitions and Byzantine faults. */
export type PlanPart =
  | 'crashes'
  | 'pauses'
  | 'clocks'
  | 'messages'
  | 'disks'
  | 'kills'
  | 'connections'
  | 'upgrades';

export interface Lasting {
  readonly fault: Fault;
  /** The range of its uniform duration, in microseconds. If both are 0, only a heal ends it. */
  readonly leastUs: number;
  readonly mostUs: number;
}

export function lasting(fault: Fault, leastUs: number, mostUs: number): Lasting {
  return { fault, leastUs, mostUs };
}

/** For `awaits`. */
export function atNodes(effect: Mark['effect'], nodes: readonly string[]): Mark[] {
  return nodes.map((place) => ({ effect, place }));
}

export const anyNode = { nodes: ['{any}'] } as const;

/** The keys of a timeline entry that accompany its fault. */
export interface Beside {
  readonly behaviours?: readonly string[] | undefined;
  readonly probability?: number | undefined;
}

export interface FaultForm {
  readonly schema: z.ZodType;
  /** What the names in the value refer to. With `links`, they may be nodes or clients. */
  readonly names: 'nodes' | 'links' | 'regions';
  make(value: unknown, beside: Beside): Fault;
}

/** Builds a form, with `make` typed by the schema. */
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

/** `crash n1 n2`. Schedules accept every kind that is written this way as a verb. */
export function asVerb({ kind, nodes }: OnNodes): string {
  return `${kind} ${nodes.join(' ')}`;
}

/** `n1 crashes`, `n1 and n2 crash` */
export function ofNodes(one: string, several: string) {
  return ({ nodes }: OnNodes) => `${list(nodes)} ${verb(nodes.length, one, several)}`;
}

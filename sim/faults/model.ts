/** The fault model: which kinds of faults a search may inject, and which nodes each may hit. */
import type { FaultAction } from '../engine/index.ts';
import { kindOfEffect } from './failpoint.ts';
import type { Fault, FaultKind } from './fault.ts';
import type { Aim, Lasting, Row, TimedFault } from './kinds/row.ts';
import { familyOf, faultKinds, rowOf } from './kinds/table.ts';

type Kinds = typeof faultKinds;

/** A kind of fault that a search can inject, such as `'crash'` or `'partition'`. */
export type FaultName = {
  [K in FaultKind]: Kinds[K] extends { readonly aimed: infer Names }
    ? keyof Names
    : Kinds[K] extends { readonly random: object }
      ? K
      : never;
}[FaultKind];

/** A kind that `extra_faults` can name. */
export type ExtraFault = FaultName | 'cut-broadcast' | 'lasting-cut';

/** The nodes that each kind may hit. A kind that is absent is not allowed. */
export type FaultModel = { readonly [Name in FaultName]?: readonly string[] };

interface Modelled {
  readonly row: Row;
  readonly hit: (aim: Aim) => readonly TimedFault[];
}

const modelled = new Map(
  Object.keys(faultKinds).flatMap((kind) => {
    const row = rowOf(kind) as Row;
    const byDefault = row.random === undefined ? {} : { [kind]: (aim: Aim) => aimRandom(row, aim) };
    const named = Object.entries(row.aimed ?? byDefault);
    return named.map(([name, hit]): [string, Modelled] => [name, { row, hit }]);
  }),
);

export const faultNames = [...modelled.keys()] as readonly FaultName[];

function aimRandom(row: Row, { node, variant, atUs, forUs }: Aim): TimedFault[] {
  const choices = row.random?.faults(Infinity) ?? [];
  const { limit: _, ...chosen } = (choices[variant % choices.length] as Lasting)
    .fault as FaultAction;
  const fault = { ...chosen, ['nodes' in chosen ? 'nodes' : 'between']: [node] } as Fault;
  return [row.ends === null ? { atUs, fault } : { atUs, forUs, fault }];
}

/** A random fault, before the number of nodes is known. */
export interface FaultDraft extends Pick<Aim, 'holds' | 'isSlight'> {
  readonly kind: FaultName;
  /** Modulo the number of targets, it selects the node. The quotient selects the variant. */
  readonly who: number;
  readonly atUs: number;
  readonly forUs: number;
}

/** The timeline entries of a draft that hits one of `targets`, in a cluster of `nodes`. */
export function entriesOf(
  { kind, who, ...how }: FaultDraft,
  targets: readonly string[],
  nodes: readonly string[],
): readonly TimedFault[] {
  const node = targets[who % targets.length] as string;
  const variant = Math.floor(who / targets.length);
  const [peers, others] = [targets, nodes].map((all) => all.filter((one) => one !== node));
  const aim = { node, peers: peers ?? [], others: others ?? [], variant, ...how };
  return (modelled.get(kind) as Modelled).hit(aim);
}

/** A fault that a model draws under this name. Those that only prepare it are left out. */
export function typicalFaultOf(kind: FaultName): Fault {
  const draft = { kind, who: 0, atUs: 1_000_000, forUs: 1_000_000 };
  return (entriesOf(draft, ['n1'], ['n1', 'n2'])[0] as TimedFault).fault;
}

/** The names in a fault model under which a search may inject such a fault. */
export function modelNamesOf({ kind, problem }: { kind: string; problem?: unknown }): string[] {
  if (kind === 'clock-step') return ['clock', 'clock-bump', 'clock-strobe'];
  if (kind === 'disk') return problem === 'torn-write' ? ['torn-write', 'disk'] : ['disk'];
  if (kind === 'one-sided-break') return [kind, 'break', 'blackhole'];
  if (kind === 'stall') return ['stall', 'delay'];
  if (kind === 'lose') return ['loss'];
  if (kind === 'repeat') return ['duplicate'];
  if (familyOf(kind) === 'partitions') return ['partition', kind];
  return faultNames.filter((name) => name === kind);
}

/** Whether it acts on the network, and so needs two nodes. */
export function isOnLinks(name: FaultName): boolean {
  const family = modelled.get(name)?.row.family;
  return family === 'partitions' || family === 'messages';
}

/** Whether it does its damage immediately, and not by outlasting timeouts and leases. */
export function endsProcess(name: FaultName): boolean {
  return name === 'torn-write' || modelled.get(name)?.row.endedBy === 'restart';
}

/** A one-sided break is a `break` for one end and a `blackhole` for the other. */
export function withOneSidedBreaks(model: FaultModel): FaultModel {
  const nodes = model.break?.filter((node) => model.blackhole?.includes(node)) ?? [];
  return nodes.length === 0 ? model : { ...model, 'one-sided-break': nodes };
}

/** Between programs, a stall is a delay of one connection. */
export function withStalls(model: FaultModel): FaultModel {
  return model.delay === undefined ? model : { stall: model.delay, ...model };
}

/** Whether the model allows a fault that an untimed strategy or the shrinker has made. */
export function permits(model: FaultModel, fault: Fault): boolean {
  const hits = (name: string, nodes: readonly string[]) =>
    nodes.every((node) => model[name as FaultName]?.includes(node) === true);
  switch (fault.kind) {
    case 'partition':
      return fault.sides.filter((side) => !hits('partition', side)).length <= 1;
    case 'isolate':
      return hits('partition', fault.nodes);
    case 'one-way':
      return hits('one-way', fault.from) || hits('one-way', fault.to);
    case 'break':
      return fault.nodes.some((node) => hits('break', [node]));
    case 'failpoint':
      return hits(kindOfEffect[fault.effect], fault.nodes);
    case 'one-sided-break':
    case 'error-reply':
    case 'crash':
    case 'kill':
    case 'upgrade':
    case 'pause':
    case 'clock-drift':
      return hits(fault.kind, fault.nodes);
    default:
      return true;
  }
}

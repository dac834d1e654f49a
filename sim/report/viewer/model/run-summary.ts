/** Data for the overview, collected in one pass: roles, partitions, marks and operations. */
import type { Panel } from '../../../engine/index.ts';
import { stateAfter } from '../../../trace/index.ts';
import type { Snapshot, TracedNode, TraceEvent, TraceHeader } from '../../../trace/index.ts';
import { projectionOf, type Projection } from './projection.ts';
import { SqlLog } from './sql.ts';

/** A node's role and status from this event until its next span begins. */
export interface Span extends Projection {
  readonly index: number;
  readonly at: number;
}

/** A network partition; `to` is null until it is healed. */
export interface Cut {
  readonly index: number;
  readonly at: number;
  to: { readonly index: number; readonly at: number } | null;
  readonly text: string;
  /** The node names on each side; empty if the partition has no sides. */
  readonly sides: readonly (readonly string[])[];
}

/** An instant to mark in the overview, such as a clock jump, a disk fault or a script's request. */
export interface Mark {
  readonly index: number;
  readonly at: number;
  readonly kind: string;
  readonly nodes: readonly string[];
}

/** A client's operation and its result; `end` is null if it never completed. */
export interface Operation {
  readonly client: number;
  readonly sequence: number;
  readonly command: Readonly<Record<string, unknown>>;
  readonly index: number;
  readonly at: number;
  end: OperationEnd | null;
}

interface OperationEnd {
  readonly index: number;
  readonly at: number;
  readonly type: 'ok' | 'fail' | 'info';
  readonly value: unknown;
}

const CUTS = new Set(
  ['partition', 'isolate', 'one-way', 'bridge', 'majorities-ring', 'random-halves'].concat([
    'lasting-cut',
    'random-partition',
    'region-partition',
    'flapping',
  ]),
);

const BYZANTINE = new Set(['byzantine', 'lie', 'amnesia', 'twin']);

export class RunSummary {
  /** By node, in order. */
  readonly spans: Span[][];
  readonly cuts: Cut[] = [];
  readonly marks: Mark[] = [];
  readonly faults: number[] = [];
  readonly operations: Operation[] = [];
  /** The actors that have had an event, or that a message or a fault was meant for. */
  readonly participants = new Set<number>();
  readonly sql = new SqlLog();
  /** For each Byzantine node, by name, the event from which it may lie. */
  readonly byzantineFrom = new Map<string, number>();
  /** Events in which a node became leader. */
  readonly elections: number[] = [];
  private readonly header: TraceHeader;
  private readonly panel: Panel;
  private nodes: readonly TracedNode[];
  private readonly open = new Map<string, Operation>();

  constructor(header: TraceHeader, panel: Panel, beginning: Snapshot) {
    this.header = header;
    this.panel = panel;
    this.nodes = beginning.nodes;
    const { index } = beginning;
    this.spans = beginning.nodes.map((node) => [{ index, at: 0, ...projectionOf(panel, node) }]);
  }

  add(event: TraceEvent): void {
    this.addParticipants(event);
    if (event.changes !== undefined) this.addChanges(event);
    if (event.logs !== undefined) this.sql.add(event);
    if (event.kind === 'fault') this.addFault(event);
    if (event.invoked !== undefined) this.invoke(event, event.invoked);
    for (const { client, sequence, completion } of event.outcomes ?? []) {
      const name = `${client} ${sequence}`;
      const operation = this.open.get(name);
      this.open.delete(name);
      if (operation === undefined) continue;
      const value = completion.type === 'ok' ? completion.value : completion.error;
      operation.end = { index: event.index, at: event.at, type: completion.type, value };
    }
  }

  private addParticipants({ actor, from = -1, sends, changes }: TraceEvent): void {
    const { participants } = this;
    if (actor >= 0) participants.add(actor);
    if (from >= 0) participants.add(from);
    for (const { to } of sends ?? []) participants.add(to);
    for (const { node } of changes ?? []) participants.add(node);
  }

  private addChanges(event: TraceEvent): void {
    const isProjected = ({ path }: Patch) =>
      path[0] !== 'state' ||
      path.length === 1 ||
      (this.panel.leadFields?.includes(String(path[1])) ?? true);
    const touched = event.changes?.filter(({ patches }) => patches.some(isProjected)) ?? [];
    if (touched.length === 0) return;
    // Apply only the patches to fields that the projection reads.
    const changes = touched.map((change) => ({
      ...change,
      patches: change.patches.filter(isProjected),
    }));
    const next = stateAfter(this.nodes, { ...event, changes });
    if (next === null) return;
    this.nodes = next;
    for (const { node } of touched) this.addSpan(node, event);
  }

  private addSpan(node: number, { index, at }: TraceEvent): void {
    const spans = this.spans[node] as Span[];
    const last = spans.at(-1) as Span;
    const now = projectionOf(this.panel, this.nodes[node] as TracedNode);
    const isSame = last.role === now.role && last.epoch === now.epoch && last.status === now.status;
    if (isSame && last.leads === now.leads) return;
    spans.push({ index, at, ...now });
    if (now.status === 'down') this.sql.stop(node);
    if (now.leads && (!last.leads || last.epoch !== now.epoch)) this.elections.push(index);
  }

  private addFault(event: TraceEvent): void {
    const { index, at, fault } = event;
    this.faults.push(index);
    if (fault === undefined) return;
    const { kind } = fault;
    if (CUTS.has(kind)) {
      const text = event.words === undefined ? kind : `${kind} ${event.words}`;
      this.cuts.push({ index, at, to: null, text, sides: sidesOf(fault) });
      return;
    }
    const ends = typeof fault['what'] === 'string' ? fault['what'] : '';
    const isHeal = kind === 'heal' && (ends === 'all' || ends === 'partitions');
    if (isHeal || (kind === 'end' && CUTS.has(ends))) {
      const open = this.cuts.filter(({ to }) => to === null);
      // An `end` fault ends one fault. Assume that it is the latest of its kind.
      const ended = isHeal ? open : open.filter(({ text }) => text.startsWith(ends)).slice(-1);
      for (const cut of ended) cut.to = { index, at };
      return;
    }
    const nodes = namesIn(fault['nodes'] ?? fault['node']);
    for (const name of byzantineNodesIn(fault))
      if (!this.byzantineFrom.has(name)) this.byzantineFrom.set(name, index);
    // Each lie is a separate fault, and a mark for each would clutter the overview.
    if (kind === 'lie') return;
    this.marks.push({ index, at, kind, nodes });
  }

  private invoke({ index, at, actor }: TraceEvent, invoked: Invoked): void {
    const client = actor - this.header.nodes.length;
    const { sequence, command } = invoked;
    const operation: Operation = { client, sequence, command, index, at, end: null };
    this.operations.push(operation);
    this.open.set(`${client} ${sequence}`, operation);
  }
}

type Invoked = NonNullable<TraceEvent['invoked']>;
type Patch = NonNullable<TraceEvent['changes']>[number]['patches'][number];

function sidesOf(fault: Readonly<Record<string, unknown>>): readonly (readonly string[])[] {
  const { sides } = fault;
  if (Array.isArray(sides)) return sides.map(namesIn);
  const nodes = namesIn(fault['nodes']);
  return nodes.map((node) => [node]);
}

function namesIn(value: unknown): string[] {
  const list = Array.isArray(value) ? (value as unknown[]) : [value];
  return list.filter((name) => typeof name === 'string');
}

/** The nodes that a fault shows to be Byzantine. */
export function byzantineNodesIn(fault: NonNullable<TraceEvent['fault']>): readonly string[] {
  if (!BYZANTINE.has(fault.kind) || 'skipped' in fault) return [];
  if (fault.kind === 'lie') return namesIn(/<-(\S+)/.exec(String(fault['message']))?.[1]);
  return namesIn(fault['nodes'] ?? fault['node']);
}

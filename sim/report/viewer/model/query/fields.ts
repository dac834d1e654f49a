/** What a query reads: the text of each row, and the values of a field throughout the run. */
import { exactText, isMapping } from '../../../../engine/index.ts';
import { withBallots } from '../../../../support/values/index.ts';
import { stateAfter } from '../../../../trace/index.ts';
import type { TracedNode, TraceEvent } from '../../../../trace/index.ts';
import { rowCells } from '../describe-event.ts';
import { ownPayload, ownState } from '../own-terms.ts';
import { projectionOf, valueAt } from '../projection.ts';
import type { Store } from '../store.ts';
import { unquoted } from './grammar.ts';
import { forEachEvent, type Work } from './work.ts';

/** A field's values as text. A row may show a name twice, and a ballot has two spellings. */
export type Values = readonly string[];

/** What a field of a node is from an event on. */
export interface Write {
  readonly index: number;
  readonly node: number;
  readonly values: Values;
}

/** `name=value` in a row. */
const PAIR = /(?<![\w.])([a-z_]\w*)=("[^"]*"|[^\s,)\]}]+)/gi;

/** The panel reads these from any state. */
const PROJECTED = ['status', 'role', 'epoch', 'term'];

/** The values of this many fields are kept, so that each further key of a query is cheap. */
const KEPT = 4;

export class Fields {
  readonly store: Store;
  /** By the index of the event. `read` fills it, and the names. */
  readonly rows: string[] = [];
  readonly ofEvents = new Set<string>();
  readonly ofNodes = new Set(PROJECTED);
  private readonly inPayloads = new Set<string>();
  private readonly eventValues = new Map<string, readonly Values[]>();
  private readonly nodeWrites = new Map<string, readonly Write[]>();
  private unread: number;

  constructor(store: Store) {
    this.store = store;
    this.unread = store.first;
    for (const { state } of store.snapshotAt(store.first - 1).nodes) this.addNodeFields(state);
  }

  /** Continues where an earlier call was dropped. */
  *read(): Work<void> {
    const { store } = this;
    while (!store.scan(() => true)) yield;
    if (this.unread === store.count) return;
    yield* forEachEvent(store, (index) => {
      if (index === this.unread) this.readEvent(store.event(this.unread++));
    });
  }

  /** The values that each row shows under this name, and that of its payload. */
  valuesOf(name: string): Work<readonly Values[]> {
    return kept(this.eventValues, name, this.readValues(name));
  }

  /** The values of a path in the nodes' states, at the start and after each change. */
  writesOf(path: string): Work<readonly Write[]> {
    return kept(this.nodeWrites, path, this.readWrites(path.match(/[^.[\]]+/g) ?? []));
  }

  private readEvent(event: TraceEvent): void {
    const row = rowCells(this.store, event).cells.join(' ');
    this.rows[event.index] = row;
    for (const [, name = ''] of row.matchAll(PAIR)) this.ofEvents.add(name);
    for (const name of Object.keys(payloadFields(event))) {
      this.inPayloads.add(name);
      this.ofEvents.add(name);
    }
    for (const { patches } of event.changes ?? []) {
      for (const { path, value } of patches) {
        // A program observes its first field only after its start.
        if (path.length === 1) this.addNodeFields(value);
        else if (path[1] === 'shown' && path.length === 2) this.addNodeFields(value);
        else if (path[1] === 'shown') this.ofNodes.add(`${path[2]}`);
      }
    }
  }

  private addNodeFields(state: unknown): void {
    for (const name of Object.keys(stateFields(state))) this.ofNodes.add(name);
  }

  private *readValues(name: string): Work<Values[]> {
    const { store, rows } = this;
    const all: Values[] = [];
    const isInPayloads = this.inPayloads.has(name);
    yield* forEachEvent(store, (index) => {
      const row = rows[index] as string;
      const pairs = row.includes(`${name}=`) ? [...row.matchAll(PAIR)] : [];
      const shown = pairs.flatMap(([, one, value = '']) => (one === name ? unquoted(value) : []));
      const own = isInPayloads ? valueAt(payloadFields(store.event(index)), [name]) : undefined;
      all[index] = own === undefined ? shown : [...shown, textOf(own)];
    });
    return all;
  }

  private *readWrites(path: readonly string[]): Work<Write[]> {
    const { store } = this;
    const [root = ''] = path;
    // Applying the patches of other fields would copy whole logs.
    const roots = PROJECTED.includes(root) ? store.panel.leadFields : [];
    const isRead = ({
      path: [, field],
    }: {
      readonly path: readonly (string | number)[];
    }): boolean =>
      field === undefined || !roots || [root, `$${root}`, 'shown', ...roots].includes(`${field}`);
    let cluster: readonly TracedNode[] = store.snapshotAt(store.first - 1).nodes;
    const writeOf = (index: number, node: number): Write => {
      return { index, node, values: valuesIn(store, cluster[node] as TracedNode, path) };
    };
    const writes = cluster.map((_, node) => writeOf(store.first - 1, node));
    yield* forEachEvent(store, (index) => {
      const event = store.event(index);
      const changes = (event.changes ?? [])
        .map(({ node, patches }) => ({ node, patches: patches.filter(isRead) }))
        .filter(({ patches }) => patches.length > 0);
      if (changes.length === 0) return;
      cluster = stateAfter(cluster, { ...event, changes }) ?? cluster;
      for (const { node } of changes) writes.push(writeOf(index, node));
    });
    return writes;
  }
}

function* kept<Value>(cache: Map<string, Value>, key: string, work: Work<Value>): Work<Value> {
  const value = cache.get(key) ?? (yield* work);
  cache.delete(key);
  cache.set(key, value);
  for (const old of [...cache.keys()].slice(0, -KEPT)) cache.delete(old);
  return value;
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : exactText(value));

const fieldsOf = (value: unknown): object => (isMapping(value) ? value : {});

function payloadFields({ payload }: TraceEvent): object {
  const own = ownPayload(payload);
  return { ...fieldsOf(valueAt(own, ['command'])), ...fieldsOf(own) };
}

/** What a program observes is named like a field of its state. */
function stateFields(state: unknown): object {
  const own = ownState(state);
  return { ...fieldsOf(own), ...fieldsOf(valueAt(own, ['shown'])) };
}

function valuesIn({ panel, header }: Store, node: TracedNode, path: readonly string[]): Values {
  const fields = stateFields(node.state);
  const parent = valueAt(fields, path.slice(0, -1));
  const isLength = path.at(-1) === 'length' && Array.isArray(parent);
  const value = isLength ? parent.length : valueAt(fields, path);
  const own = value === undefined ? [] : [textOf(value)];
  const spelled = own.flatMap((text) => [text, withBallots(header.protocol, path, text)]);
  if (!PROJECTED.includes(path.join())) return spelled;
  const { status, role, epoch } = projectionOf(panel, node);
  const epochs = epoch < 0 ? [] : [`${epoch}`, panel.epochText(epoch)];
  const terms = panel.epochText(1).startsWith('t') ? epochs : [];
  const projected = {
    status: [status],
    role: role === '' ? [] : [role],
    epoch: epochs,
    term: terms,
  };
  return [...spelled, ...projected[path.join() as keyof typeof projected]];
}

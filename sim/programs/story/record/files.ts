/** The file operations of one node, in the order of its calls. */
import { filesOf, LONGEST_EXCERPT, MOST_ORDERED_CALLS } from '../../cluster/index.ts';
import type { Excerpt, FileOperation, ShownTick } from '../../cluster/index.ts';
import { textOf } from '../../wire/index.ts';
import { count } from '../../../report/story/index.ts';
import type { Instant, Line, Timeline } from '../timeline.ts';

/** An executable with a larger disk is a database, whose pages would explain nothing. */
const MOST_FILES = 100;
const MOST_BYTES = 100_000;
/** Python caches its compiled modules by itself. */
const NOISE = /\/__pycache__(?:\/|$)/;
/** Two tasks update one file at once. */
const RACE = ['read', 'read', 'write', 'write'];

/** Calls that follow each other directly and share a line, such as those of `writeFileSync`. */
interface Entry {
  operation: FileOperation;
  readonly instant: Instant;
  readonly fileCall: NonNullable<Line['fileCall']>;
  /** The order of its last call. */
  until: number;
  isSynced?: boolean;
}

/** What one event has done to files. */
export interface FileWork {
  readonly lines: readonly Line[];
  /** It has written something, and has synced each write at once. */
  readonly isSave: boolean;
}

export class Files {
  private readonly timeline: Timeline;
  private readonly node: number;
  /** Those of the current event. */
  private entries: Entry[] = [];
  /** The syncs that have not ended, the oldest first; null for one that has been told. */
  private syncs: (Entry | null)[] = [];
  /** By path. Null for a program in the simulated Node.js, whose disk may have any size. */
  private sizes: Map<string, number> | null = null;
  private isLarge = false;
  /** A tick of the current event has made more calls than it could record. */
  private isCut = false;
  /** By path: its latest reads and writes, up to its first race. */
  private readonly uses = new Map<string, { kind: string; line: Line }[]>();

  constructor(timeline: Timeline, node: number) {
    this.timeline = timeline;
    this.node = node;
  }

  beginTick({ life, input, outputs }: ShownTick): void {
    this.isCut ||= outputs.order.length === MOST_ORDERED_CALLS && outputs.fileCalls !== undefined;
    if (input.kind === 'start' && !this.isLarge) {
      this.sizes = life.replay === undefined ? sizesAtStart(life) : null;
      this.syncs = [];
      this.uses.clear();
    }
    const sync = input.kind === 'synced' && this.syncs.shift();
    if (sync) this.entries.push({ ...sync, instant: this.timeline.instant() });
  }

  /** `index`: the number of earlier file operations in this tick. */
  add(operation: FileOperation, { life, input, index: tick }: ShownTick, index: number): void {
    // A simulated service's writes follow from its requests, which have their own lines.
    if (!life.isUserCode || this.isLarge) return;
    const { kind, path } = operation;
    const instant = this.timeline.instant();
    const fileCall = { process: life.id, input: tick, indexes: [index] };
    const entry = { operation, instant, fileCall, until: instant.order };
    if (kind === 'sync') this.syncs.push(operation.isBlocking ? null : entry);
    if (kind === 'sync' && !operation.isBlocking) return;
    // Nothing can race with a read at the start.
    if (NOISE.test(path) || (kind === 'read' && input.kind === 'start')) return;
    this.resize(operation);
    const last = this.entries.at(-1);
    const isNext = last?.until === instant.order - 1 && last.operation.path === path;
    const both = isNext && last.isSynced !== true ? joined(last.operation, operation) : null;
    if (last === undefined || both === null) return void this.entries.push(entry);
    // The line has the place of its writes, and not that of the opening or the sync.
    if (last.operation.kind !== 'write') last.fileCall.indexes.pop();
    if (kind === 'write') last.fileCall.indexes.push(index);
    Object.assign(last, { operation: both, until: entry.until, isSynced: kind === 'sync' });
  }

  /** The lines of the current event, which are not in the timeline yet. */
  endEvent(): FileWork {
    const { sizes, isCut } = this;
    const entries = this.entries.splice(0);
    this.isCut = false;
    this.isLarge ||= entries.length > 0 && sizes !== null && isLarge(sizes);
    if (this.isLarge) return { lines: [], isSave: false };
    const lines = entries.map((entry) => this.lineOf(entry));
    if (isCut) return { lines: [...lines, this.cutLine()], isSave: false };
    const writes = entries.filter(({ operation }) => operation.kind === 'write');
    const endsSynced = entries.at(-1)?.isSynced ?? entries.at(-1)?.operation.kind === 'sync';
    const isSave = writes.length > 0 && endsSynced && writes.every(({ isSynced }) => isSynced);
    return { lines, isSave };
  }

  private cutLine(): Line {
    const { timeline, node } = this;
    const text = `makes over ${MOST_ORDERED_CALLS} calls at once; later file calls are omitted`;
    return timeline.draft('disk', [node], `${timeline.name(node)} ${text}`);
  }

  private resize(operation: FileOperation): void {
    const { sizes } = this;
    if (sizes === null) return;
    const { kind, path } = operation;
    if (kind === 'write') {
      sizes.set(path, Math.max(operation.oldSize, operation.at + operation.data.length));
    }
    if (kind === 'truncate') sizes.set(path, operation.size);
    if (kind === 'rename') sizes.set(operation.to, sizes.get(path) ?? 0);
    if (kind === 'rename' || kind === 'remove') sizes.delete(path);
  }

  private lineOf({ operation, instant, fileCall, isSynced }: Entry): Line {
    const { timeline, node } = this;
    const [verb, object] = wordsOf(operation);
    const quotes = 'data' in operation ? [object, dataText(operation.data)] : [object];
    const fate = operation.kind === 'write' && isSynced !== true ? ' (not synced)' : '';
    const text = `${timeline.name(node)} ${verb} ${quotes.join(': ')}${fate}`;
    const line = timeline.draft('disk', [node], text, {
      ...instant,
      quotes,
      fileCall,
      tag: verb + fate,
    });
    if ('data' in operation) this.use(operation.path, operation.kind, line);
    if (operation.kind === 'rename') this.use(operation.to, 'write', line);
    return line;
  }

  /** Folding would make the steps of a race look like any other round of their loop. */
  private use(path: string, kind: string, line: Line): void {
    const before = this.uses.get(path) ?? [];
    if (before[0]?.line.isMishap === true) return;
    const uses = [...before, { kind, line }].slice(-RACE.length);
    this.uses.set(path, uses);
    if (RACE.some((wanted, i) => uses[i]?.kind !== wanted)) return;
    for (const [i, use] of uses.entries())
      Object.assign(use.line, { isMishap: true, tag: `race ${i}` });
  }
}

function sizesAtStart({ diskAtStart }: ShownTick['life']): Map<string, number> {
  const files = filesOf(diskAtStart).filter(([path]) => !NOISE.test(path));
  return new Map(files.map(([path, { data }]) => [path, data.cached.content.size]));
}

function isLarge(sizes: ReadonlyMap<string, number>): boolean {
  return sizes.size > MOST_FILES || [...sizes.values()].reduce((sum, n) => sum + n, 0) > MOST_BYTES;
}

/** One operation that says the same as two on one file, if there is one. */
function joined(first: FileOperation, next: FileOperation): FileOperation | null {
  if (next.kind === 'sync') return first.kind === 'write' ? first : null;
  const isEmptied = first.kind === 'create' || (first.kind === 'truncate' && first.size === 0);
  if (next.kind !== 'write') return null;
  if (first.kind !== 'write') return isEmptied ? next : null;
  if (next.at !== first.at + first.data.length) return null;
  const heads = [first.data.head, next.data.head];
  const head = heads.includes(null) ? null : heads.join('').slice(0, LONGEST_EXCERPT);
  return { ...first, data: { head, length: first.data.length + next.data.length } };
}

const VERBS = { create: 'creates', remove: 'deletes', read: 'reads', sync: 'syncs' } as const;

function wordsOf(operation: FileOperation): [verb: string, object: string] {
  const { kind, path } = operation;
  if (kind === 'rename') return ['renames', `${path} to ${operation.to}`];
  if (kind === 'truncate') {
    return [
      'truncates',
      operation.size === 0 ? path : `${path} to ${count(operation.size, 'byte')}`,
    ];
  }
  if (kind !== 'write') return [VERBS[kind], path];
  const { at, oldSize, data } = operation;
  if (at === 0 && data.length >= oldSize) return ['writes', path];
  return at === oldSize ? ['appends to', path] : ['writes', `${path} at byte ${at}`];
}

function dataText({ head, length }: Excerpt): string {
  const isWhole = head?.length === length;
  // The excerpt may end inside a character.
  const text = head && textOf(isWhole ? head : head.replace(/[\xc0-\xff][\x80-\xbf]*$/, ''));
  return text ? `${text}${isWhole ? '' : '…'}` : count(length, 'byte');
}

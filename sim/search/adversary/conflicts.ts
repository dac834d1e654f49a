/**
 * How near the correct nodes are to disagreement: which of their durable fields hold values that
 * conflict. A value is any text, such as a digest. It descends from the values in the message on
 * which a node first said it, so a block descends from its parent even if both are hashes. Two
 * values conflict if neither descends from the other, which tells a fork from a node that is
 * behind.
 */
import { finish, isForkable, mix, mixString, type AnyMessage } from '../../engine/index.ts';
import { isSignature } from '../../faults/index.ts';

const LIMITS = {
  values: 50_000,
  /** A longer text is known by its hash. */
  characters: 200,
  depth: 3,
  /** Of one value, and values read from one node. */
  parents: 8,
  paths: 16,
  perNode: 24,
  /** The values that one question of descent may visit. */
  ancestors: 256,
};
/** A shorter key, such as a slot or a node's name, is an entry of a table and not a field. */
const SHORTEST_FIELD = 3;
/** A number is of this epoch, of the one before, or older. */
const OLDEST_AGE = 2;

interface Value {
  /** Parents have lower numbers. */
  readonly number: number;
  readonly parents: readonly Value[];
  /** Hashes of the places in states at which it has been seen. */
  readonly paths: number[];
}

interface Holding {
  readonly path: number;
  readonly value: Value;
}

export interface NodeSummary {
  readonly state: object;
  readonly epoch: number;
  readonly hasDecided: boolean;
}

export class Conflicts {
  private readonly values = new Map<string | number, Value>();
  /** Pairs of paths that have held the same value. Only these are compared. */
  private readonly comparable = new Set<number>();
  private readonly nodeIds: readonly string[];
  private readonly durable: readonly string[];
  private visitsLeft = 0;

  constructor(nodeIds: readonly string[], durable: readonly string[]) {
    this.nodeIds = nodeIds;
    this.durable = durable;
  }

  /** A node has sent `message` while it handled `cause`. */
  learn(message: AnyMessage, cause: AnyMessage | null): void {
    const { values } = this;
    eachText(message, 0, (_path, text) => {
      if (values.has(text) || values.size >= LIMITS.values) return;
      if (this.nodeIds.includes(text as string)) return;
      const parents: Value[] = [];
      eachText(cause, 0, (_otherPath, other) => {
        const parent = values.get(other);
        if (parent !== undefined && parents.length < LIMITS.parents) parents.push(parent);
      });
      values.set(text, { number: values.size, parents, paths: [] });
    });
  }

  /** Two hashes that ignore the names of nodes: of the conflicts, and of these and the ages. */
  cellsOf(nodes: readonly NodeSummary[]): readonly number[] {
    const byNode = nodes.map(({ state }) => this.holdingsIn(state));
    const all = ([] as Holding[]).concat(...byNode);
    let coarse = 0;
    let fine = 0;
    for (const [i, { state, epoch, hasDecided }] of nodes.entries()) {
      let hash = Number(hasDecided);
      for (const holding of byNode[i] ?? [])
        hash = mix(mix(hash, holding.path), this.rivalsOf(holding, all));
      coarse = (coarse + finish(hash)) | 0;
      for (const field of this.fieldsOf(state)) hash = mix(hash, agesIn(at(state, field), epoch));
      fine = (fine + finish(hash)) | 0;
    }
    return [coarse, fine];
  }

  /** A hash of where a message goes back behind what a node keeps, or conflicts with it. */
  departuresOf(message: AnyMessage, state: object): number {
    const holdings = this.holdingsIn(state);
    const departures = new Set<number>();
    eachText(message, 0, (_path, text) => {
      const value = this.values.get(text);
      if (value === undefined) return;
      for (const held of holdings) {
        if (!value.paths.some((path) => this.comparable.has(path ^ held.path))) continue;
        this.visitsLeft = LIMITS.ancestors;
        if (this.descends(value, held.value)) continue;
        departures.add(mix(held.path, Number(this.descends(held.value, value))));
      }
    });
    return [...departures].reduce((hash, one) => hash ^ one, 0);
  }

  /** A model without restarts may declare nothing durable. */
  private fieldsOf(state: object): readonly string[] {
    return this.durable.length > 0 ? this.durable : Object.keys(state);
  }

  private holdingsIn(state: object): Holding[] {
    const holdings: Holding[] = [];
    const add = (path: number, text: string | number): void => {
      const value = this.values.get(text);
      if (value === undefined || holdings.length >= LIMITS.perNode) return;
      holdings.push({ path, value });
      if (value.paths.includes(path) || value.paths.length >= LIMITS.paths) return;
      value.paths.push(path);
      if (this.comparable.size >= LIMITS.values) return;
      for (const other of value.paths) this.comparable.add(path ^ other);
    };
    for (const field of this.fieldsOf(state)) eachText(at(state, field), mixString(0, field), add);
    return holdings;
  }

  /** A hash of the paths at which any node holds a value that conflicts with this one. */
  private rivalsOf({ path, value }: Holding, all: readonly Holding[]): number {
    const rivals: number[] = [];
    for (const other of all) {
      if (other.value === value || rivals.includes(other.path)) continue;
      if (!this.comparable.has(path ^ other.path)) continue;
      this.visitsLeft = LIMITS.ancestors;
      const isRelated = this.descends(value, other.value) || this.descends(other.value, value);
      if (!isRelated) rivals.push(other.path);
    }
    return rivals.reduce((hash, rival) => hash ^ rival, 0);
  }

  /** Descent passes only through values that nodes keep, and not through a phase's name. */
  private descends(value: Value, ancestor: Value): boolean {
    if (value.number <= ancestor.number || this.visitsLeft-- <= 0) return value === ancestor;
    return value.parents.some((one) => one.paths.length > 0 && this.descends(one, ancestor));
  }
}

type Visitor = (path: number, text: string | number) => void;

/** Of a list it reads only the last entry. */
function eachText(value: unknown, path: number, visit: Visitor, depth = 0): void {
  if (typeof value === 'string') {
    return visit(path, value.length > LIMITS.characters ? mixString(0, value) : value);
  }
  if (typeof value !== 'object' || value === null) return;
  if (depth > LIMITS.depth || isSignature(value)) return;
  if (Array.isArray(value)) return eachText(value.at(-1), path, visit, depth + 1);
  if (isForkable(value)) return eachText(value.toPlain(), path, visit, depth);
  for (const key in value) {
    const item = at(value, key);
    if (key === 'type' || typeof item === 'number') continue;
    eachText(item, key.length < SHORTEST_FIELD ? path : mixString(path, key), visit, depth + 1);
  }
}

/** A hash of how old the numbers in a record are, such as the round of a lock. */
function agesIn(record: unknown, epoch: number): number {
  if (typeof record !== 'object' || record === null) return 0;
  if (Array.isArray(record) || isForkable(record) || isSignature(record)) return 0;
  let hash = 0;
  for (const key in record) {
    const item = at(record, key);
    if (typeof item !== 'number') continue;
    hash = mix(hash, 1 + Math.max(0, Math.min(OLDEST_AGE, epoch - item)));
  }
  return hash;
}

function at(record: object, key: string): unknown {
  return (record as Record<string, unknown>)[key];
}

/** Version vectors: how many updates of each writer are known (Parker et al., 1983). Pure. */

/** A writer that is not named counts 0. Keys are sorted, so that equal vectors are equal data. */
export type Vector = { readonly [writer: string]: number };

export const zero: Vector = Object.freeze({});

/** The knowledge of both. */
export function join(one: Vector, other: Vector): Vector {
  if (includes(one, other)) return one;
  if (includes(other, one)) return other;
  const [own, theirs] = [columnsOf(one), columnsOf(other)];
  const [writers, counts]: [string[], number[]] = [[], []];
  for (let i = 0, j = 0; i < own.writers.length || j < theirs.writers.length;) {
    const [a, b] = [own.writers[i], theirs.writers[j]];
    const writer = (isBefore(b, a) || a === undefined ? b : a) as string;
    const ownCount = writer === a ? (own.counts[i++] as number) : 0;
    writers.push(writer);
    counts.push(Math.max(ownCount, writer === b ? (theirs.counts[j++] as number) : 0));
  }
  return vectorOf({ writers, counts });
}

/** Whether everything in the other is in this one. */
export function includes(one: Vector, other: Vector): boolean {
  if (one === other) return true;
  const [own, { writers, counts }] = [columnsOf(one), columnsOf(other)];
  for (let i = 0, j = 0; j < writers.length; j++) {
    const writer = writers[j] as string;
    while (isBefore(own.writers[i], writer)) i++;
    const count = own.writers[i] === writer ? (own.counts[i++] as number) : 0;
    if (count < (counts[j] as number)) return false;
  }
  return true;
}

/** Mostly they are the same, and that is seen without a look at their letters. */
function isBefore(name: string | undefined, other: string | undefined): boolean {
  return name !== other && name !== undefined && other !== undefined && name < other;
}

/** Neither knows all that the other knows. */
export function areConcurrent(one: Vector, other: Vector): boolean {
  return !includes(one, other) && !includes(other, one);
}

export function increment(vector: Vector, writer: string, by = 1): Vector {
  return vectorOf(columnsOf({ ...vector, [writer]: (vector[writer] ?? 0) + by }));
}

/** A vector as two lists, by name: hardly two have the same names, and to look one up is slow. */
interface Columns {
  readonly writers: readonly string[];
  readonly counts: readonly number[];
}

/** Of the vectors that were made here, which are frozen. */
const made = new WeakMap<Vector, Columns>([[zero, { writers: [], counts: [] }]]);

function columnsOf(vector: Vector): Columns {
  const known = made.get(vector);
  if (known !== undefined) return known;
  const entries = Object.entries(vector).sort(byName);
  return { writers: entries.map(([writer]) => writer), counts: entries.map(([, count]) => count) };
}

function vectorOf(columns: Columns): Vector {
  const { writers, counts } = columns;
  const vector: Record<string, number> = {};
  for (let i = 0; i < writers.length; i++) vector[writers[i] as string] = counts[i] as number;
  made.set(vector, columns);
  return Object.freeze(vector);
}

/** Orders entries of records, so that equal contents are equal data. */
export function byName([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

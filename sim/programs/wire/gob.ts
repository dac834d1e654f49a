/** Go's encoding/gob. A stream defines each of its types before the first value of it. */
import { bigEndian, type Cursor } from './cursor.ts';

type Field = { readonly Name: string; readonly Id: bigint };
/** A struct, a map, a list, or with none of the fields a type that encodes itself. */
type Type = { readonly Field?: readonly Field[]; readonly Key?: bigint; readonly Elem?: bigint };

const [BOOL, INT, UINT, FLOAT, BYTES, STRING, COMPLEX, INTERFACE] = [
  1n,
  2n,
  3n,
  4n,
  5n,
  6n,
  7n,
  8n,
];
const [DEFINITION, FIRST_OWN, DEEPEST, MOST_VALUES] = [16n, 64n, 50, 200_000];
/** A struct omits the fields that have these values. A nil pointer to one looks the same. */
const ZERO = new Map<bigint, unknown>([
  [BOOL, false],
  [INT, 0n],
  [UINT, 0n],
  [FLOAT, 0],
  [STRING, ''],
]);

const struct = (fields: Record<string, bigint>): Type => ({
  Field: Object.entries(fields).map(([Name, Id]) => ({ Name, Id })),
});
/** The types of which definitions consist. */
const BUILT_IN: readonly [bigint, Type][] = [
  [
    DEFINITION,
    struct({ array: 17n, slice: 19n, struct: 20n, map: 23n, gob: 24n, binary: 24n, text: 24n }),
  ],
  [17n, struct({ common: 18n, Elem: INT, Len: INT })],
  [18n, struct({ Name: STRING, Id: INT })],
  [19n, struct({ common: 18n, Elem: INT })],
  [20n, struct({ common: 18n, Field: 22n })],
  [22n, { Elem: 18n }],
  [23n, struct({ common: 18n, Key: INT, Elem: INT })],
  [24n, struct({ common: 18n })],
];

function unsigned(input: Cursor): bigint {
  const first = input.byte();
  if (first < 128) return BigInt(first);
  if (first < 248) throw new RangeError('not an integer');
  return bigEndian(input.take(256 - first));
}

function signed(input: Cursor): bigint {
  const bits = unsigned(input);
  return bits & 1n ? ~(bits >> 1n) : bits >> 1n;
}

function float(input: Cursor): number {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64LE(unsigned(input));
  return bytes.readDoubleBE();
}

const counted = (input: Cursor) => input.take(Number(unsigned(input)));

export class GobReader {
  private readonly types = new Map(BUILT_IN);
  private left = 0;

  get hasDefinitions(): boolean {
    return this.types.size > BUILT_IN.length;
  }

  /** The next value. Throws if there is none. */
  read(input: Cursor): unknown {
    this.left = MOST_VALUES;
    unsigned(input);
    return this.whole(input, this.typeId(input), 0);
  }

  private typeId(input: Cursor): bigint {
    for (;;) {
      const id = signed(input);
      if (id >= 0) return id;
      if (-id < FIRST_OWN) throw new RangeError('not a definition');
      const kinds = this.value(input, DEFINITION, 0) as Record<string, Type>;
      const [type] = Object.values(kinds);
      if (type === undefined || !('common' in type)) throw new RangeError('empty definition');
      this.types.set(-id, 'struct' in kinds ? { Field: [], ...type } : type);
      // The length of what follows.
      unsigned(input);
    }
  }

  private whole(input: Cursor, id: bigint, depth: number): unknown {
    if (!this.types.get(id)?.Field && input.byte() !== 0) throw new RangeError('not a value');
    return this.value(input, id, depth);
  }

  private value(input: Cursor, id: bigint, depth: number): unknown {
    if (depth > DEEPEST || this.left-- < 0) throw new RangeError('too large');
    if (id === BOOL) return unsigned(input) !== 0n;
    if (id === INT) return signed(input);
    if (id === UINT) return unsigned(input);
    if (id === FLOAT) return float(input);
    if (id === BYTES) return counted(input);
    if (id === STRING) return counted(input).toString();
    if (id === COMPLEX) return [float(input), float(input)];
    if (id !== INTERFACE) return this.composite(input, id, depth + 1);
    const name = counted(input).toString();
    if (name === '') return null;
    const concrete = this.typeId(input);
    unsigned(input);
    const value = this.whole(input, concrete, depth + 1);
    // Only a declared type has a package in its name. Commands may differ in nothing else.
    const type = /^\*?[\w./-]+\.(\w+)$/.exec(name)?.[1];
    if (this.types.get(concrete)?.Field) return { _type: type ?? name, ...(value as object) };
    return type === undefined ? value : { _type: type, value };
  }

  private composite(input: Cursor, id: bigint, depth: number): unknown {
    const type = this.types.get(id);
    if (type === undefined) throw new RangeError('unknown type');
    const { Field: fields, Key: key, Elem: element } = type;
    if (fields !== undefined) return this.fields(input, fields, depth);
    if (element === undefined) return counted(input);
    const pairs: [unknown, unknown][] = [];
    for (let n = unsigned(input); n > 0; n--) {
      pairs.push([key && this.value(input, key, depth), this.value(input, element, depth)]);
    }
    return key === undefined ? pairs.map(([, one]) => one) : new Map(pairs);
  }

  private fields(input: Cursor, fields: readonly Field[], depth: number): unknown {
    this.left -= fields.length;
    const values = new Map(fields.map(({ Name, Id }) => [Name, ZERO.get(Id)]));
    for (let at = -1, step; (step = Number(unsigned(input))) > 0;) {
      const field = fields[(at += step)];
      if (field === undefined) throw new RangeError('unknown field');
      values.set(field.Name, this.value(input, field.Id, depth));
    }
    return Object.fromEntries([...values].filter(([, one]) => one !== undefined));
  }
}

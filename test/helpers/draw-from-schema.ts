/** Generates values that are valid or nearly valid for a JSON Schema (a subset of draft 7). */
type Schema = { readonly [word: string]: unknown };
type Schemas = Readonly<Record<string, Schema>>;

const DURATIONS = ['0s', '1us', '5ms', '100ms', '300ms', '1s', '2h', '3h'];
const NAMES = ['n1', 'n2', 'n3', 'n1', 'n2', 'leader', 'all', 'c1', 'app', 'eu'];

export class Drawer {
  private readonly definitions: Schemas;
  private state: number;

  constructor(root: Schema, seed: number) {
    this.definitions = root['definitions'] as Schemas;
    this.state = Math.imul(seed, 0x85ebca6b);
  }

  chance(probability: number): boolean {
    return this.random() < probability;
  }
  pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.random() * items.length)] as Item;
  }

  draw(schema: Schema): unknown {
    const { $ref: reference, type } = schema;
    if (typeof reference === 'string') {
      const name = reference.replace('#/definitions/', '');
      if (name.endsWith('Duration')) return this.pick(DURATIONS);
      return this.draw(this.definitions[name] as Schema);
    }
    if ('const' in schema) return schema['const'];
    const words = schema['enum'] ?? schema['examples'];
    if (Array.isArray(words)) return this.pick(words);
    const choices = schema['anyOf'] ?? schema['oneOf'] ?? schema['allOf'];
    if (Array.isArray(choices)) return this.draw(this.pick(choices as Schema[]));
    switch (Array.isArray(type) ? this.pick(type as string[]) : type) {
      case 'object':
        return this.mapping(schema);
      case 'array': {
        const length = Number(schema['minItems'] ?? 0) + this.pick([0, 1, 1, 2]);
        return Array.from({ length }, () => this.draw(schema['items'] as Schema));
      }
      case 'integer':
        return this.number(schema, [1, 2, 3, 5, 50]);
      case 'number':
        return this.number(schema, [0.001, 0.1, 0.5, 1, 20]);
      case 'boolean':
        return this.chance(0.5);
      case 'string':
        return this.pick(NAMES);
      default:
        return null;
    }
  }

  /** The bounds, and usual values between them. */
  private number(schema: Schema, usual: readonly number[]): number {
    const [least, most] = [Number(schema['minimum'] ?? 1e-9), Number(schema['maximum'] ?? 1e9)];
    return this.pick([least, most, ...usual.filter((one) => one > least && one < most)]);
  }

  private mapping(schema: Schema): unknown {
    const { properties, additionalProperties: other, required = [] } = schema;
    if (properties === undefined) {
      return typeof other === 'object' ? { [this.pick(NAMES)]: this.draw(other as Schema) } : {};
    }
    const fields = Object.entries(properties as Schemas);
    // A mapping with many keys is a fault or a step, which has only one of them, plus its time.
    const one = fields.length > 20 ? this.pick(fields)[0] : null;
    const isDrawn = (key: string) =>
      one === null
        ? (required as string[]).includes(key) || this.chance(0.3)
        : key === one || key === 'at' || (key === 'for' && this.chance(0.3));
    return Object.fromEntries(
      fields.filter(([key]) => isDrawn(key)).map(([key, field]) => [key, this.draw(field)]),
    );
  }

  private random(): number {
    let z = (this.state = (this.state + 0x9e3779b9) | 0);
    z = Math.imul(z ^ (z >>> 16), 0x21f0aaad);
    z = Math.imul(z ^ (z >>> 15), 0x735a2d97);
    return ((z ^ (z >>> 15)) >>> 0) / 0x1_0000_0000;
  }
}

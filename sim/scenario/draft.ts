/** A scenario as its author states it: an immutable value, without defaults and not yet checked. */
import { isMapping } from '../engine/index.ts';
import { readSource, readValue, type Source } from './check/source.ts';
import { unwrap } from './check/unwrap.ts';
import { editScenario, type Edit } from './write/edit.ts';
import { plainCopy, writeEscaped, writeYaml } from './write/yaml.ts';

export class Draft {
  readonly data: unknown;
  /** The text or value before `edits`, which keeps the author's comments and layout. */
  private readonly origin: string | object;
  private readonly edits: readonly Edit[];
  private saved: string | undefined;

  private constructor(data: unknown, origin: string | object, edits: readonly Edit[] = []) {
    [this.data, this.origin, this.edits] = [data, origin, edits];
    if (typeof origin === 'string' && edits.length === 0) this.saved = origin;
  }

  static of(given: string | object): Draft {
    if (typeof given === 'string') return new Draft(readSource(given, '').data, given);
    const data = plainCopy(given) as object;
    return new Draft(data, data);
  }

  with(edits: readonly Edit[]): Draft {
    if (edits.length === 0) return this;
    return new Draft(edits.reduce(edited, this.data), this.origin, [...this.edits, ...edits]);
  }

  /** Undefined if the author left it out. */
  at(...path: readonly string[]): unknown {
    return path.reduce(fieldOf, this.data);
  }

  source(file: string): Source {
    const isText = this.saved === this.origin;
    return isText ? readSource(this.text, file) : readValue(this.data, () => this.text, file);
  }

  /** YAML that reads back as this value. It is written on first use. */
  get text(): string {
    return (this.saved ??= this.inOwnLayout() ?? writeEscaped(this.data));
  }

  /** Null if that text would mean something else, as after an edit of a part with an anchor. */
  private inOwnLayout(): string | null {
    const { origin, edits, data } = this;
    try {
      const first = typeof origin === 'string' ? origin : writeYaml(origin);
      const text = edits.length === 0 ? first : editScenario(first, edits);
      const isSame =
        JSON.stringify(readSource(text, '').data) === JSON.stringify(unwrap(data).data);
      return isSame ? text : null;
    } catch {
      return null;
    }
  }
}

function fieldOf(data: unknown, key: string): unknown {
  return isMapping(data) && Object.hasOwn(data, key) ? data[key] : undefined;
}

function edited(data: unknown, { path: [key, ...path], value }: Edit): unknown {
  if (key === undefined) return value === undefined ? value : plainCopy(value);
  const part = edited(fieldOf(data, key), { path, value });
  if (part === fieldOf(data, key)) return data;
  const all = Object.entries({ ...(isMapping(data) && data), [key]: part });
  return Object.fromEntries(all.filter(([, one]) => one !== undefined));
}

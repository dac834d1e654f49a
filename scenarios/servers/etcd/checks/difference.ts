/** Names the field in which a reply departs from the model. */
import { isDefault } from '../codec.ts';

type Fields = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

/** The path of the first one, from its innermost method on: `Range.kvs.version`. */
export function differingField(got: unknown, right: unknown, path: string): string | undefined {
  if (got === right || (isDefault(got) && isDefault(right))) return undefined;
  if (!isObject(got) || !isObject(right)) return path;
  if (got['length'] !== right['length']) return path;
  for (const name of Object.keys({ ...right, ...got })) {
    // The model knows only the revision of a header, and a nested transaction has none.
    if (path.endsWith('.header') && name !== 'revision') continue;
    if (name === 'header' && right[name] === undefined) continue;
    const inner = /^[A-Z]/.test(name) ? `${name} in Txn` : `${path}.${name}`;
    const found = differingField(got[name], right[name], Array.isArray(got) ? path : inner);
    if (found !== undefined) return found;
  }
  return undefined;
}

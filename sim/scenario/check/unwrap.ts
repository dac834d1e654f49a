/** The specification puts its fields under `parameters` and `distributed_context`. */
import { isMapping } from '../../engine/index.ts';
import { show } from '../../support/values/index.ts';
import type { Located, Path } from './issues.ts';

export type Mapping = Record<string, unknown>;

export interface Unwrapped {
  /** The fields of every level in one mapping. */
  readonly data: unknown;
  /** The keys around the innermost fields. Empty if the text has none. */
  readonly wrappers: readonly string[];
  readonly problems: readonly Located[];
  /** Where a path in `data` lies in the text. */
  readonly written: (path: Path) => Path;
}

export function unwrap(whole: unknown): Unwrapped {
  const [wrappers, problems]: [string[], Located[]] = [[], []];
  const depths = new Map<unknown, number>();
  let data = whole;
  for (const wrapper of ['parameters', 'distributed_context']) {
    if (!isMapping(data) || !Object.hasOwn(data, wrapper)) continue;
    const { [wrapper]: inner, ...beside } = data;
    for (const key of Object.keys(beside)) depths.set(key, depths.get(key) ?? wrappers.length);
    wrappers.push(wrapper);
    if (!isMapping(inner)) {
      const message = `expected a mapping (key: value), found ${show(inner)}`;
      problems.push({ path: [...wrappers], at: 'value', message });
      break;
    }
    for (const key of Object.keys(inner).filter((one) => depths.has(one))) {
      const message = `"${key}" is also set next to ${wrapper}: remove one of them`;
      problems.push({ path: [...wrappers, key], at: 'key', message });
    }
    data = { ...inner, ...beside };
  }
  const written = (path: Path) => [...wrappers.slice(0, depths.get(path[0])), ...path];
  return { data, wrappers, problems, written };
}

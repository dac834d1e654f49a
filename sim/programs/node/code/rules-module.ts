/** Copies the rules of a test into a module, so that a saved scenario can evaluate them. */
import { runInNewContext, Script } from 'node:vm';
import { transform } from 'esbuild';

type Rules = Readonly<Record<string, (...given: never[]) => unknown>>;

export interface RulesModule {
  readonly text: string;
  /** The names of the exports that have a function. */
  readonly exported: readonly string[];
  /** The titles of the rules that use variables of their file, and so were not copied. */
  readonly left: readonly string[];
}

/** The module runs in Node, and a function that describes bytes often needs these. */
const FOR_BYTES = ['Buffer', 'TextDecoder'];

/** `groups`: the rules by the name of their export. `describe` is copied if it stands alone. */
export async function rulesModule(
  groups: Readonly<Record<string, Rules>>,
  from: string,
  describe?: Rules[string],
): Promise<RulesModule> {
  const lines = [`// A copy of rules in ${JSON.stringify(from)}, for the scenario beside it.`];
  const [exported, left]: [string[], string[]] = [[], []];
  for (const [name, rules] of Object.entries(groups)) {
    const entries: string[] = [];
    for (const [title, rule] of Object.entries(rules)) {
      const source = await asExpression(String(rule));
      if (source === null || source.free.length > 0) left.push(title);
      else entries.push(`  ${JSON.stringify(title)}: ${source.expression},`);
    }
    if (entries.length === 0) continue;
    exported.push(name);
    lines.push(`export const ${name} = {`, ...entries, '};');
  }
  const describer = describe && (await asExpression(String(describe)));
  if (describer?.free.every((name) => FOR_BYTES.includes(name)) === true) {
    exported.push('describe');
    lines.push(`export const describe = ${describer.expression};`);
  }
  return { text: `${lines.join('\n')}\n`, exported, left };
}

const FREE = '__schism_free_variable__';

interface Standalone {
  readonly expression: string;
  /** The free variables of the function, except JavaScript's built-ins. */
  readonly free: readonly string[];
}

/** The source of a function as an expression; null for native and bound functions. */
export async function asExpression(source: string): Promise<Standalone | null> {
  const builtIn = runInNewContext('Object.getOwnPropertyNames(globalThis)') as string[];
  const words = source.match(/[\p{ID_Start}$_][\p{ID_Continue}$]*/gu) ?? [];
  const isFree = (word: string) => word === 'globalThis' || !builtIn.includes(word);
  const names = [...new Set(words)].filter((word) => isFree(word) && isName(word));
  // esbuild replaces a name only where no declaration binds it.
  const define = Object.fromEntries(names.map((name, i) => [name, `${FREE}${i}_`]));
  // A method, `rule(programs) {}`, is not an expression by itself.
  for (const expression of [source, `Object.values({ ${source} })[0]`]) {
    const result = await transform(`export default (${expression});`, { define }).catch(() => null);
    if (result === null) continue;
    return { expression, free: names.filter((_, i) => result.code.includes(`${FREE}${i}_`)) };
  }
  return null;
}

/** False for reserved words, which esbuild cannot replace. */
function isName(word: string): boolean {
  try {
    return new Script(`var ${word};`) instanceof Script;
  } catch {
    return false;
  }
}

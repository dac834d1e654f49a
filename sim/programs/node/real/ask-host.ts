/** Runs inside a real `node`: gets compiled TypeScript and resolved imports from the host. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { derivedPath, OWN_MODULE, TYPESCRIPT } from './names.ts';

/** Null for a file that the node has written itself. */
export function compiled(file: string, format: 'cjs' | 'esm'): string | null {
  try {
    return readFileSync(derivedPath(file, format), 'utf8');
  } catch {
    return null;
  }
}

/** Node resolves the imports of JavaScript. Those of TypeScript may need its `tsconfig.json`. */
export function imported(name: string, from: string): string | null {
  if (!OWN_MODULE.test(name) && !TYPESCRIPT.test(from)) return null;
  try {
    const path = readFileSync(derivedPath(from, `import=${encodeURIComponent(name)}`), 'utf8');
    return resolve(from, '..', path);
  } catch {
    return null;
  }
}

/** Loads a WebAssembly module from its file. */
import { readFileSync, statSync } from 'node:fs';
import type { ProtocolEntry } from '../scenario/index.ts';
import { coreEntry } from './entry.ts';

const MOST_MB = 128;

/** Cached by name, because a property opens its scenario for each case and compiling is slow. */
const loaded = new Map<string, { bytes: Buffer; entry: ProtocolEntry | string }>();

/** Returns the entry for the module that a scenario calls `name`, or an error message. */
export function loadCore(name: string, path = name): ProtocolEntry | string {
  const bytes = read(path);
  if (typeof bytes === 'string') return `the WebAssembly module ${name} cannot be loaded: ${bytes}`;
  const known = loaded.get(name);
  if (known?.bytes.equals(bytes) === true) return known.entry;
  const entry = coreEntry(name, new Uint8Array(bytes).buffer);
  loaded.set(name, { bytes, entry });
  return entry;
}

function read(path: string): Buffer | string {
  try {
    const stats = statSync(path);
    if (!stats.isFile()) return 'it is not a file';
    if (stats.size > MOST_MB << 20) return `it is larger than the limit of ${MOST_MB} MB`;
    return readFileSync(path);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT') return message;
    return /out.wasm.etcd\.wasm$/.test(path)
      ? 'it is not built yet: run `npm run build:wasm` in a checkout of Schism'
      : `there is no file ${path}: compile it first, or change to the run's folder`;
  }
}

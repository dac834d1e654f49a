/** Adds the states to served traces that have none. */
import { statSync } from 'node:fs';
import { openStore, withStates } from '../../report/viewer/index.ts';
import { readTraceBytes } from '../input/index.ts';
import { isFile, UsageError, type Session } from '../terminal/index.ts';

/** The function returns null if the file is to be served as it is. */
export function restorer(session: Session): (path: string, around?: number) => Uint8Array | null {
  const known = new Map<string, { version: string; bytes: Uint8Array | null }>();
  return (path, around) => {
    if (!isFile(path)) return null;
    const version = `${statSync(path, { throwIfNoEntry: false })?.mtimeMs} ${around}`;
    if (known.get(path)?.version !== version) {
      known.set(path, { version, bytes: restore(path, session, around) });
    }
    return known.get(path)?.bytes ?? null;
  };
}

function restore(path: string, session: Session, around?: number): Uint8Array | null {
  try {
    const { store } = openStore(readTraceBytes(path, session));
    if (store?.header.states !== false) return null;
    session.io.note(`${path}: running its seed again to compute the states of the nodes\n`);
    return withStates(store, around)?.bytes ?? null;
  } catch (error) {
    // The file has been replaced. The page says what is wrong with it.
    if (error instanceof UsageError) return null;
    throw error;
  }
}

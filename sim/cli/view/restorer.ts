/** Adds to served traces what their seeds give: the rest of an abridged run, and missing states. */
import { statSync } from 'node:fs';
import { openStore, withStates } from '../../report/viewer/index.ts';
import { readTraceBytes, wholeTraceOf, type Consent } from '../input/index.ts';
import { isFile, UsageError, type Session } from '../terminal/index.ts';

type Store = NonNullable<ReturnType<typeof openStore>['store']>;

/** Resolves to null if the file is to be served as it is. */
export type Restored = (path: string, around?: number) => Promise<Uint8Array | null>;

export function restorer(consent: Consent, session: Session): Restored {
  const known = new Map<string, { version: string; bytes: Promise<Uint8Array | null> }>();
  return async (path, around) => {
    if (!isFile(path)) return null;
    const version = `${statSync(path, { throwIfNoEntry: false })?.mtimeMs} ${around}`;
    if (known.get(path)?.version !== version) {
      known.set(path, { version, bytes: restore(path, consent, session, around) });
    }
    return known.get(path)?.bytes ?? null;
  };
}

/** The whole run of an abridged trace, if that can be computed. Otherwise `store`. */
export async function wholeStore(
  path: string,
  store: Store,
  consent: Consent,
  session: Session,
): Promise<Store> {
  const whole = await wholeTraceOf(path, store, consent, session);
  return (whole && openStore(whole.subarray(0, whole.length), true).store) ?? store;
}

async function restore(
  path: string,
  consent: Consent,
  session: Session,
  around?: number,
): Promise<Uint8Array | null> {
  try {
    const stored = openStore(readTraceBytes(path, session)).store;
    if (stored === null) return null;
    const store = await wholeStore(path, stored, consent, session);
    const whole = store === stored ? null : store.bytes;
    if (store.header.states !== false) return whole;
    session.io.note(`${path}: running its seed again to compute the states of the nodes\n`);
    return withStates(store, around)?.bytes ?? whole;
  } catch (error) {
    // The file has been replaced. The page says what is wrong with it.
    if (error instanceof UsageError) return null;
    throw error;
  }
}

/** Counts the file calls of a tick, and ends the process at a failpoint. */
import { FileCalls, NO_REQUESTS, type Disk, type Moment, type Outputs } from '../machine/index.ts';
import type { Instance } from './inside/instance.ts';
import { silentWorld } from './realm.ts';

/**
 * A program could catch an exception, so its code runs on after a kill or crash, without any
 * output. The returned function ends the tick, and undoes what that code has done.
 */
export function watchFileCalls(it: Instance, moment: Moment, outputs: Outputs): () => void {
  let atEnd: Disk | null = null;
  it.onFileCall = (call, path) => {
    const hit = (outputs.fileCalls ??= new FileCalls(moment.failpoints)).add(call, path);
    if (hit?.effect !== 'kill' && hit?.effect !== 'crash') return hit;
    atEnd = { ...it.disk };
    it.flush();
    outputs.haltedBy = hit.effect;
    if (hit.effect === 'kill') for (const { link } of it.sockets.values()) link.hangUp();
    it.dispose();
    it.world = silentWorld;
    return hit;
  };
  return () => {
    it.onFileCall = undefined;
    if (atEnd === null) return;
    outputs.diskDigest = Object.assign(it.disk, atEnd).digest;
    outputs.requests = NO_REQUESTS;
  };
}

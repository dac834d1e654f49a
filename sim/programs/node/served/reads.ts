/** Watches which fields of a request's body a program reads. No document has to name them then. */
import { runInContext } from 'node:vm';
import { acceptChanges } from '../patches/watched.ts';
import { cloneableProxy, runtime } from '../runtime.ts';
import { watchBody } from './bodies.ts';

export interface Reads {
  /** Whether a program has parsed the body as JSON. */
  isParsed: boolean;
  /** Each field that was read, as the keys that lead to it. */
  readonly fields: string[][];
}

/** `body`: the text of the request that `work` delivers. The program sees a proxy of its value. */
export function watchReads(body: string, work: () => void): Reads {
  const reads: Reads = { isParsed: false, fields: [] };
  const stop = watchBody({
    proxyOf: cloneableProxy,
    json: runInContext('JSON', runtime.context) as JSON,
    isUser: () => runtime.current?.startOptions.isStandIn !== true,
    isBody: (text) => text === body && runtime.current !== null,
    onParse: () => void (reads.isParsed = true),
    onRead: (keys) => void reads.fields.push(keys),
  });
  acceptChanges();
  try {
    work();
  } finally {
    stop();
    acceptChanges();
  }
  return reads;
}

/** The web APIs. They are large, so they are loaded when a program first uses one. */
import { runtime } from '../../runtime.ts';
import type * as Client from '../web/fetch.ts';
import type * as Streams from '../web/streams.ts';

type Parts = typeof Streams & typeof Client;

/** Returns a bundle, which is evaluated once for all programs. */
export function webPart(name: 'streams' | 'fetch'): Parts {
  return runtime.loadPart(name) as Parts;
}
/** A bundle is null while it is being evaluated. */
export const webStreams = (): Partial<Parts['webStreams']> =>
  (webPart('streams') as Parts | null)?.webStreams ?? {};
export const webClient = (): Partial<Parts['webClient']> =>
  (webPart('fetch') as Parts | null)?.webClient ?? {};

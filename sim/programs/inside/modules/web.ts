/** The web's interfaces, made when a program first asks for one: they are large. */
import { runtime } from '../../runtime.ts';
import type * as Client from '../web/fetch.ts';
import type * as Streams from '../web/streams.ts';

type Parts = typeof Streams & typeof Client;

/** The part of that name, evaluated once for all programs. */
export function webPart(name: 'streams' | 'fetch'): Parts {
  return runtime.loadPart(name) as Parts;
}
/** Null parts are just being evaluated. */
export const webStreams = (): Partial<Parts['webStreams']> =>
  (webPart('streams') as Parts | null)?.webStreams ?? {};
export const webClient = (): Partial<Parts['webClient']> =>
  (webPart('fetch') as Parts | null)?.webClient ?? {};

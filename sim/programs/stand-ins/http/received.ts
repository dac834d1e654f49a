/** Tells the simulator of each request, because the stand-in's own memory ends with a crash. */
import type { IncomingMessage } from 'node:http';
import { bridge, type Bridge } from '../../node/bridge.ts';

interface Head {
  readonly method: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly status: number;
}

/** A body belongs to the latest head with its `id`. Each process counts from the start. */
export type Received =
  | { readonly id: number; readonly head: Head }
  | { readonly id: number; readonly text: string };

/** Does nothing on real Node. */
function note(received: Received): void {
  (bridge() as Bridge | undefined)?.noteReceived(JSON.stringify(received));
}

/** Notes the head at once, because the answer does not wait for the body. Consumes the body. */
export function noteRequest(id: number, request: IncomingMessage, status: number): void {
  const { method = '', url = '' } = request;
  const headers = Object.fromEntries(
    Object.entries(request.headers).map(([name, value]) => [name, String(value)]),
  );
  note({ id, head: { method, url, headers, status } });
  const chunks: Buffer[] = [];
  request.on('data', (chunk: Buffer) => chunks.push(chunk));
  request.on('end', () => note({ id, text: Buffer.concat(chunks).toString() }));
}

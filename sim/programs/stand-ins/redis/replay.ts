/** Applies commands that were already accepted, either by a primary or before a restart. */
import type { Client } from './client.ts';
import { receive } from './execution.ts';
import { Requests } from './requests.ts';
import type { Server } from './server.ts';

/** A client that gets no replies. */
export function silentClient(server: Server, address: string, end = (): void => {}): Client {
  const client = server.connect(address, { write: () => undefined, end });
  client.authenticated = true;
  client.replies = 'off';
  client.kind = 'master';
  return client;
}

export function replay(server: Server, client: Client, args: string[]): void {
  server.isReplaying = true;
  try {
    receive(server, client, args);
  } finally {
    server.isReplaying = false;
  }
}

export function replayAll(server: Server, client: Client, commands: Buffer): void {
  const requests = new Requests();
  requests.add(commands);
  for (let args = requests.next(); args !== undefined; args = requests.next()) {
    replay(server, client, args);
  }
}

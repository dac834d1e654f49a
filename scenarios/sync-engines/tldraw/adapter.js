import { atom } from '@tldraw/state';
import { Store } from '@tldraw/store';
import { ClientWebSocketAdapter, TLSyncClient } from '@tldraw/sync-core';
import { Note, schema } from './schema.js';

const FRAME_MS = 16;

// The client expects a browser. This one stays visible, and never reports that it is offline.
globalThis.window = new EventTarget();
globalThis.document = new EventTarget();
globalThis.navigator ??= {};
globalThis.requestAnimationFrame = (draw) => setTimeout(draw, FRAME_MS);
globalThis.cancelAnimationFrame = clearTimeout;

export default async function open(host) {
  const store = new Store({ schema, props: {} });
  const socket = new ClientWebSocketAdapter(() => `ws://${host}:8080`);
  const presence = atom('presence', null);
  await new Promise(
    (onLoad, onSyncError) => new TLSyncClient({ store, socket, presence, onLoad, onSyncError }),
  );
  return {
    add: ({ element }) => store.put([Note.create({ id: Note.createId(element) })]),
    remove: ({ element }) => store.remove([Note.createId(element)]),
    read: () => store.allRecords().map(({ id }) => Note.parseId(id)),
  };
}

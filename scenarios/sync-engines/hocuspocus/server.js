import { readFile, rename, writeFile } from 'node:fs/promises';
import { Server } from '@hocuspocus/server';
import { applyUpdate, encodeStateAsUpdate } from 'yjs';

let writes = 0;

await new Server({
  port: Number(process.env.PORT ?? 8080),
  quiet: true,
  async onLoadDocument({ document }) {
    const stored = await readFile('/notes').catch(() => null);
    if (stored !== null) applyUpdate(document, stored);
  },
  async onStoreDocument({ document }) {
    // A reader must never see half a file.
    const draft = `/notes.${++writes}`;
    await writeFile(draft, encodeStateAsUpdate(document));
    await rename(draft, '/notes');
  },
}).listen();

import * as Y from 'yjs';
import { share } from './share.js';

const document = new Y.Doc();
await share({
  save: () => Y.encodeStateAsUpdate(document),
  merge: (bytes) => Y.applyUpdate(document, bytes),
  read: (key) => document.getMap().get(key),
  write: (key, value) => document.getMap().set(key, value),
});

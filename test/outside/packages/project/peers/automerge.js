import * as Automerge from '@automerge/automerge';
import { share } from './share.js';

let document = Automerge.init();
await share({
  save: () => Automerge.save(document),
  merge: (bytes) => (document = Automerge.merge(document, Automerge.load(bytes))),
  read: (key) => document[key],
  write: (key, value) => (document = Automerge.change(document, (draft) => (draft[key] = value))),
});

// Registers on majorities of three servers (ABD), which also ping each other.
import { mistake } from '../../../bugs/switch.ts';

const PING_MS = 150;
const EMPTY = { version: 0, writer: '', value: null };

const isNewer = (a, b) => a.version > b.version || (a.version === b.version && a.writer > b.writer);

export class Quorum {
  cells = new Map();
  calls = new Map();
  count = 0;

  constructor(id, peers, send) {
    Object.assign(this, { id, peers, send });
    setInterval(() => peers.forEach((peer) => send(peer, { type: 'ping' })), PING_MS);
  }

  request({ key, value }, answer) {
    this.ask({ type: 'query', key }, (theirs) => {
      const own = this.cells.get(key) ?? EMPTY;
      let cell = mistake('own-copy-ignored') || isNewer(theirs, own) ? theirs : own;
      if (value !== undefined) {
        const { version } = mistake('own-version-raised') ? own : cell;
        cell = { version: version + 1, writer: this.id, value };
      }
      this.keep(key, cell);
      this.ask({ type: 'store', key, ...cell }, () => answer(cell.value));
    });
  }

  /** The first reply makes a majority. */
  ask(message, next) {
    const call = ++this.count;
    this.calls.set(call, next);
    for (const peer of this.peers) this.send(peer, { ...message, call });
  }

  keep(key, cell) {
    if (isNewer(cell, this.cells.get(key) ?? EMPTY)) this.cells.set(key, cell);
  }

  receive(from, { type, call, key, version, writer, value }) {
    if (type === 'query') {
      this.send(from, { type: 'found', call, ...(this.cells.get(key) ?? EMPTY) });
    } else if (type === 'store') {
      this.keep(key, { version, writer, value });
      this.send(from, { type: 'done', call });
    } else if (type !== 'ping') {
      this.calls.get(call)?.({ version, writer, value });
      this.calls.delete(call);
    }
  }
}

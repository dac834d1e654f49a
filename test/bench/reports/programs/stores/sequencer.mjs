// The first server numbers all operations. Each server applies them in order, and fetches gaps.
import { mistake } from '../../../bugs/switch.ts';

const STATUS_MS = 100;

export class Sequencer {
  log = [];
  applied = 0;
  values = new Map();
  waiting = new Map();

  constructor(id, peers, send) {
    const first = peers.reduce((a, b) => (a < b ? a : b), id);
    Object.assign(this, { id, peers, send, first });
    if (id !== first) {
      setInterval(() => send(first, { type: 'status', applied: this.applied }), STATUS_MS);
    }
  }

  request(operation, answer) {
    const tag = `${this.id}/${this.waiting.size}`;
    this.waiting.set(tag, answer);
    const message = { type: 'submit', command: { ...operation, tag } };
    if (this.id === this.first) this.submit(this.id, message);
    else this.send(this.first, message);
  }

  receive(from, message) {
    this[message.type](from, message);
  }

  submit(_from, { command }) {
    const message = { type: 'ordered', upTo: this.log.push(command), commands: [command] };
    for (const peer of this.peers) this.send(peer, message);
    this.ordered(this.id, message);
  }

  status(from, { applied }) {
    const missing = this.log.slice(applied);
    const commands = mistake('repair-reversed') ? missing.toReversed() : missing;
    this.send(from, { type: 'ordered', upTo: this.log.length, commands });
  }

  ordered(_from, { upTo, commands }) {
    const fresh = upTo - this.applied;
    if (fresh <= 0) return;
    if (!mistake('gap-skipped') && fresh > commands.length) return;
    for (const { key, value, tag } of commands.slice(-fresh)) {
      if (value !== undefined) this.values.set(key, value);
      this.waiting.get(tag)?.(this.values.get(key) ?? null);
      if (this.waiting.has(tag)) this.waiting.set(tag, null);
    }
    this.applied = upTo;
  }
}

/** CLIENT PAUSE, and the pause of writes before a shutdown. */
import type { Client } from './client.ts';
import type { Timeout, Timing } from './timing.ts';

export class Pause {
  /** The clients whose next command waits for the end of the pause. */
  private readonly waiting = new Set<Client>();
  private scope: 'write' | 'all' | undefined;
  private endsAt = -Infinity;
  private timeout: Timeout | undefined;
  private readonly timing: Timing;

  constructor(timing: Timing) {
    this.timing = timing;
  }

  get isOn(): boolean {
    return this.scope !== undefined;
  }

  /** A second pause can extend the first one or make it stricter, but never the reverse. */
  begin(scope: 'write' | 'all', ms: number, onTimeout: () => void): void {
    if (this.scope !== 'all') this.scope = scope;
    const endsAt = performance.now() + ms;
    if (endsAt <= this.endsAt) return;
    this.endsAt = endsAt;
    this.timeout?.cancel();
    this.timeout = this.timing.after(ms, onTimeout);
  }

  /** Returns the clients that have waited, in order. */
  end(): Client[] {
    this.timeout?.cancel();
    this.scope = undefined;
    this.endsAt = -Infinity;
    const clients = [...this.waiting];
    this.waiting.clear();
    return clients;
  }

  /** Whether the client's command has to wait. If so, the client is added to `waiting`. */
  postpones(client: Client, mayWrite: boolean): boolean {
    if (client.kind !== 'normal' || !(this.scope === 'all' || mayWrite)) return false;
    this.waiting.add(client);
    return true;
  }

  holds(client: Client): boolean {
    return this.isOn && this.waiting.has(client);
  }
}

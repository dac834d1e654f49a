/** Tells a transaction of Redis in one line: that of its EXEC, where it takes effect. */
import type { Access, DecodedMessage } from '../wire/index.ts';
import type { Exchange } from './exchange.ts';

/** The transactions of one connection. */
export class RedisTransactions {
  /** The requests from MULTI on; null outside a transaction. */
  private open: Exchange[] | null = null;

  /** Call it with each new request. */
  add(request: Exchange): void {
    const { name } = request.decoded;
    if (name === 'MULTI') this.open ??= [];
    if (name === 'EXEC' && this.open !== null) join(this.open, request);
    if (name === 'EXEC' || name === 'DISCARD' || name === 'RESET') this.open = null;
    this.open?.push(request);
  }
}

function join(earlier: readonly Exchange[], exec: Exchange): void {
  const all = [...earlier, exec].map(({ decoded }) => decoded);
  const queued = all.slice(1, -1);
  for (const request of earlier) request.isInTransaction = true;
  exec.queued = queued;
  exec.decoded = {
    ...exec.decoded,
    text: () => all.map(({ text }) => text()).join('; '),
    access: () => accessOf(queued),
  };
}

function accessOf(commands: readonly DecodedMessage[]): Access {
  const all = commands.flatMap(({ access }) => access?.() ?? []);
  const places = [...new Set(all.flatMap((one) => one.places))];
  return { places, keys: [], isWrite: all.some((one) => one.isWrite) };
}

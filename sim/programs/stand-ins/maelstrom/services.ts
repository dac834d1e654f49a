/** lin-kv, seq-kv, lww-kv and lin-tso. Each is as inconsistent as its guarantee allows. */
import { canonical } from '../../../engine/equal.ts';

export type Body = Readonly<Record<string, unknown>>;
export type Service = (request: Body, client: string) => Body;
type Random = (bound: number) => number;

/** What a request does to a key: its reply, and the new value if it writes one. */
interface Outcome {
  readonly reply: Body;
  readonly written?: { readonly value: unknown };
}

export function serviceNamed(name: string, random: Random): Service {
  if (name === 'lin-tso') return timestamps();
  if (name === 'lww-kv') return lastWriteWins(random);
  return versioned(name === 'seq-kv' ? SEQUENTIAL_LAG : 0, random);
}

/** seq-kv may serve a client from a state this many updates old. */
const SEQUENTIAL_LAG = 31;
const REPLICAS = 5;

const error = (code: number, text: string): Body => ({ type: 'error', code, text });
const unsupported = ({ type }: Body) => error(10, `unsupported request type ${String(type)}`);

function perform(request: Body, held: { readonly value: unknown } | undefined): Outcome {
  const { type, value = null, from = null, to = null } = request;
  if (type === 'write') return { reply: { type: 'write_ok' }, written: { value } };
  if (type !== 'read' && type !== 'cas') return { reply: unsupported(request) };
  const swapped = { reply: { type: 'cas_ok' }, written: { value: to } };
  if (held === undefined) {
    const creates = type === 'cas' && request['create_if_not_exists'] === true;
    return creates ? swapped : { reply: error(20, 'key does not exist') };
  }
  if (type === 'read') return { reply: { type: 'read_ok', value: held.value } };
  if (canonical(held.value) === canonical(from)) return swapped;
  return { reply: error(22, `current value ${canonical(held.value)} is not ${canonical(from)}`) };
}

/**
 * A request that changes nothing may see a stale state, but none older than its client last saw.
 */
function versioned(lag: number, random: Random): Service {
  const versions = new Map<string, { readonly version: number; readonly value: unknown }[]>();
  const seen = new Map<string, number>();
  let latest = 0;
  return (request, client) => {
    const key = canonical(request['key'] ?? null);
    const past = versions.get(key) ?? [];
    const oldest = Math.max(seen.get(client) ?? 0, latest - lag);
    const chosen = oldest + random(latest - oldest + 1);
    const held = past.findLast(({ version }) => version <= chosen);
    const early = perform(request, held);
    const isUnchanged = held && canonical(held.value) === canonical(early.written?.value);
    if (early.written === undefined || isUnchanged) {
      seen.set(client, chosen);
      return early.reply;
    }
    const { reply, written } = perform(request, past.at(-1));
    if (written) versions.set(key, [...past, { ...written, version: ++latest }].slice(-lag - 1));
    seen.set(client, latest);
    return reply;
  };
}

/**
 * Before each request, one random replica merges the state of another. A random replica replies.
 */
function lastWriteWins(random: Random): Service {
  const replicas = Array.from({ length: REPLICAS }, () => ({
    clock: 0,
    values: new Map<string, { readonly stamp: number; readonly value: unknown }>(),
  }));
  const replicaAt = (index: number) => replicas[index] as (typeof replicas)[number];
  return (request) => {
    const [source, target] = [replicaAt(random(REPLICAS)), replicaAt(random(REPLICAS))];
    target.clock = Math.max(target.clock, source.clock);
    for (const [key, entry] of source.values) {
      if (entry.stamp > (target.values.get(key)?.stamp ?? -1)) target.values.set(key, entry);
    }
    const index = random(REPLICAS);
    const [replica, key] = [replicaAt(index), canonical(request['key'] ?? null)];
    const { reply, written } = perform(request, replica.values.get(key));
    // The replica's number breaks ties, so that replicas converge.
    if (written) replica.values.set(key, { ...written, stamp: replica.clock++ * REPLICAS + index });
    return reply;
  };
}

function timestamps(): Service {
  let next = 0;
  return (request) =>
    request['type'] === 'ts' ? { type: 'ts_ok', ts: next++ } : unsupported(request);
}

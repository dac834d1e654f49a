/** Takes the snapshot of a real server after the setup, so that no run repeats its migrations. */
import type { Outcome, State, Step } from '../../../node/bridge.ts';
import type { ServerSettings } from '../server/start.ts';
import { decode } from '../messages.ts';
import { hash, ServerError } from './cache.ts';
import { PostgresServer, type Setup } from './postgres.ts';
import { register, takeStep, type Server } from './states.ts';

/** By `ServerSettings.setup`. */
export const setups = new Map<string, Setup>();

interface Node {
  readonly id: string;
  readonly args: readonly string[];
  /** The steps of a real primary; other nodes have none. */
  readonly steps: readonly string[] | null | undefined;
}

/**
 * New arguments for the servers that have a snapshot, and for their replicas. Any other server
 * keeps the steps on its disk, which is slower and has the same effect.
 */
export function afterSteps(nodes: readonly Node[]): Map<string, readonly string[]> {
  const changed = new Map<string, readonly string[]>();
  for (const { id, args, steps } of nodes) {
    const setup = steps?.length ? snapshotAfter(id, settingsIn(args).setup ?? '', steps) : null;
    if (setup === null) continue;
    for (const node of nodes) {
      const settings = settingsIn(node.args);
      if (node.id !== id && settings.primary?.host !== id) continue;
      changed.set(node.id, node.args.with(0, JSON.stringify({ ...settings, setup })));
    }
  }
  return changed;
}

/** A digest of what the real servers reply to their steps. */
export function repliesTo(nodes: readonly Node[]): string {
  const served = nodes.filter(({ steps }) => steps?.length);
  return hash(
    served.map(({ id, args, steps }) => repliesOf(id, settingsIn(args).setup ?? '', steps ?? [])),
  );
}

function repliesOf(host: string, setup: string, steps: readonly string[]): string {
  let state: State | null = null;
  return repliesIn(steps.map((step) => (state = takeStep(setup, host, state, step)).data.outcome));
}

function settingsIn([first = '']: readonly string[]): Partial<ServerSettings> {
  try {
    return Object(JSON.parse(first)) as Partial<ServerSettings>;
  } catch {
    return {};
  }
}

function snapshotAfter(host: string, before: string, steps: readonly string[]): string | null {
  const expected = repliesOf(host, before, steps);
  const replay = (server: Server) => {
    const replies = repliesIn(steps.map((step) => server.take(JSON.parse(step) as Step)));
    if (replies !== expected) throw new ServerError('the setup gets other replies');
  };
  const setup = hash([before, steps]);
  try {
    const given = { ...(setups.get(before) as Setup), replay };
    register(setup, host, () => new PostgresServer(given));
    setups.set(setup, given);
    return setup;
  } catch (error) {
    if (error instanceof ServerError) return null;
    throw error;
  }
}

/** A digest of what each connection has received, apart from its process id and cancel key. */
function repliesIn(outcomes: readonly Outcome[]): string {
  const received: string[] = [];
  for (const output of outcomes.flatMap(({ outputs }) => outputs)) {
    const bytes = output.kind === 'data' ? output.bytes : '';
    received[output.connection] = (received[output.connection] ?? '') + bytes;
  }
  const messages = received.map((text) => decode(Buffer.from(text, 'latin1')).messages);
  return hash(
    messages.map((all) =>
      all.flatMap(({ type, body }) => (type === 'K' ? [] : [type, body.toString('latin1')])),
    ),
  );
}

/** Maelstrom's clients: each talks to one node, waits for a reply or a timeout, never retries. */
import type { ZodType } from 'zod';
import { clientName, hashPlain } from '../../engine/index.ts';
import type { ClientProtocol, Completion, Workload as Load } from '../../engine/index.ts';
import { CLIENT_TIMEOUT_US, RECOVERY_US, type MaelstromConfig } from '../../scenario/index.ts';
import { checkedReply } from './messages.ts';
import { latencyUs, plannedOperations } from './plan.ts';
import { nodeOf } from './topology.ts';
import { workloads } from './workloads/index.ts';
import type { Body, Memory, Workload } from './workloads/workload.ts';

/** These errors mean that the request had no effect. After any other, the outcome is unknown. */
const definiteErrors: Readonly<Record<number, string>> = {
  1: 'node-not-found',
  10: 'not-supported',
  11: 'temporarily-unavailable',
  12: 'malformed-request',
  14: 'abort',
  20: 'key-does-not-exist',
  21: 'key-already-exists',
  22: 'precondition-failed',
  30: 'txn-conflict',
};

export type ClientState = {
  /** The msg_id and the type of the pending request; 0 if there is none. */
  awaited: number;
  type: string;
  received: number;
  /** By the type of the request, the error message for the first malformed reply. */
  malformed: Record<string, string> | null;
};

export const MALFORMED = 'malformed reply';
export const TIMEOUT = 'timeout';

export function clientProtocol(config: MaelstromConfig): ClientProtocol<ClientState> {
  const workload = workloads[config.workload];
  // As in Maelstrom: a store is expected to fail fast under partitions.
  const timeoutMs =
    config.workload === 'lin-kv'
      ? Math.max(1000, latencyUs(config) / 100)
      : CLIENT_TIMEOUT_US / 1000;
  return {
    start: () => ({ awaited: 0, type: '', received: 0, malformed: null }),
    onOperation(state, request, effects) {
      state.awaited = request.sequence;
      state.type = request.command.type;
      effects.send(`n${nodeOf(effects.self, config)}`, request);
      effects.setTimer('timeout', timeoutMs, timeoutMs);
    },
    onResponse(state, from, sequence, response, effects) {
      state.received++;
      if (sequence !== state.awaited || sequence === 0 || response.type !== 'ok') return;
      const { type } = state;
      const reply = checkedReply(response.value as Body, type, workload.replies[type] as ZodType);
      state.awaited = 0;
      effects.cancelTimer('timeout');
      if (typeof reply !== 'string') return effects.complete(completionOf(reply, type, workload));
      state.malformed = { [type]: `${from}'s reply to ${type} ${reply}`, ...state.malformed };
      effects.complete({ type: 'info', error: MALFORMED });
    },
    onTimer(state, _timer, effects) {
      state.awaited = 0;
      effects.complete({ type: 'info', error: TIMEOUT });
    },
  };
}

export function completionOf(reply: Body, asked: string, { answers }: Workload): Completion {
  const code = typeof reply['code'] === 'number' ? reply['code'] : NaN;
  if (reply.type !== 'error' || answers?.[asked]?.includes(code)) {
    return { type: 'ok', value: reply };
  }
  const name = definiteErrors[code];
  if (name !== undefined) return { type: 'fail', error: `error ${code}, ${name}` };
  return { type: 'info', error: Number.isNaN(code) ? 'error without a code' : `error ${code}` };
}

interface Planned {
  readonly at: number;
  readonly body: Body;
}

/** When the final reads begin. */
export const finalUs = ({ time_limit: limitUs }: MaelstromConfig): number => limitUs + RECOVERY_US;

export function loadOf(config: MaelstromConfig, clients: number, seed: string): Load {
  const workload = workloads[config.workload];
  const all = plannedOperations(config, seed) as (Planned & { readonly client: string })[];
  const body = workload.finalRequest?.(all.map((one) => one.body));
  const queues = Array.from({ length: clients }, (_, i) => [
    ...all.filter(({ client }) => client === clientName(i)),
    ...(body !== undefined && i < config.node_count ? [{ at: finalUs(config), body }] : []),
  ]);
  const cursors = queues.map(() => ({ index: -1, memory: {} }));
  return new PlannedLoad({ queues, limitUs: config.time_limit, workload }, cursors);
}

interface Plan {
  readonly queues: readonly (readonly Planned[])[];
  readonly limitUs: number;
  readonly workload: Workload;
}

/** The index of a client's next or pending request, and the client's session state. */
type ClientCursor = { readonly index: number; readonly memory: Memory };

class PlannedLoad implements Load {
  private readonly plan: Plan;
  private readonly cursors: ClientCursor[];

  constructor(plan: Plan, cursors: ClientCursor[]) {
    this.plan = plan;
    this.cursors = cursors;
  }

  pauseUs(client: number, _sequence: number, _choose: unknown, nowUs: number): number {
    const { queues, limitUs } = this.plan;
    const queue = queues[client] ?? [];
    const cursor = this.cursors[client] as ClientCursor;
    let index = cursor.index + 1;
    // A client that has fallen behind does not catch up after the time limit.
    if (nowUs > limitUs) while ((queue[index]?.at ?? Infinity) <= limitUs) index++;
    this.cursors[client] = { ...cursor, index };
    return Math.max(0, (queue[index]?.at ?? 0) - nowUs);
  }

  next(client: number): Body | null {
    const { index, memory } = this.cursors[client] as ClientCursor;
    const body = this.plan.queues[client]?.[index]?.body;
    return body === undefined ? null : (this.plan.workload.session?.fill(memory, body) ?? body);
  }

  ended(client: number, request: Body, completion: Completion): void {
    const cursor = this.cursors[client] as ClientCursor;
    const memory = this.plan.workload.session?.learn(cursor.memory, request, completion);
    if (memory !== undefined) this.cursors[client] = { ...cursor, memory };
  }

  hash(lane: number): number {
    return hashPlain(lane, this.cursors, lane);
  }

  fork(): PlannedLoad {
    return new PlannedLoad(this.plan, [...this.cursors]);
  }
}

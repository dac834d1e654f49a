/** §2: updates go to the head and queries to the tail. The tail answers both. */
import type { NodeId, Request } from '../../sim/engine/index.ts';
import { append } from './forward.ts';
import type { ChainEffects, Confirmed } from './messages.ts';
import type { ChainRules } from './rules.ts';
import { isHead, isMaster, isTail, masterOf, tailOf, type ChainState } from './state.ts';

export function onRequest(
  rules: ChainRules,
  state: ChainState,
  request: Request,
  effects: ChainEffects,
): void {
  const { client, sequence, command } = request;
  const { configuration } = state;
  if (command.type === 'get') {
    const key = typeof command['key'] === 'string' ? command['key'] : '';
    if (!isTail(state)) refuse(state, request, tailOf(configuration), effects);
    else if (!rules.confirmsReads(state.options) || isMaster(state)) {
      effects.note?.(
        'local-read',
        'answers a read without asking the master: it takes itself for the tail',
      );
      effects.respond(request, { type: 'ok', value: state.machine.read(key) });
    } else {
      state.reads = state.reads.filter((other) => other.client !== client);
      state.reads.push({ client, sequence, key });
      const { epoch } = configuration;
      effects.send(masterOf(state.nodes), { type: 'Confirm', epoch, client, sequence });
    }
    return;
  }
  if (!isHead(state)) {
    refuse(state, request, configuration.chain[0] ?? null, effects);
    return;
  }
  const stamp = effects.now();
  const entry = { term: configuration.epoch, request: { client, sequence, command, stamp } };
  append(rules, state, [entry], effects);
}

/** This node was still the tail after the read arrived, so its state is recent enough. */
export function onConfirmed(
  state: ChainState,
  { epoch, client, sequence }: Confirmed,
  effects: ChainEffects,
): void {
  if (epoch !== state.configuration.epoch || !isTail(state)) return;
  const reading = state.reads.find((one) => one.client === client && one.sequence === sequence);
  if (reading === undefined) return;
  effects.note?.('confirmed-read', 'answers a read: the master has confirmed that it is the tail');
  state.reads = state.reads.filter((one) => one !== reading);
  effects.respond(reading, { type: 'ok', value: state.machine.read(reading.key) });
}

/** Redirects a request. A node that knows it is out of date gives no hint instead of itself. */
function refuse(
  { self }: ChainState,
  request: Request,
  node: NodeId | null,
  effects: ChainEffects,
): void {
  const hint = node === null || node === self ? {} : { hint: node };
  effects.respond(request, { type: 'error', code: 'LEADER_NOT_FOUND', ...hint });
}

/** Adapts a module to the engine's protocol interface. Each event is one call of an export. */
import { Log } from '../../protocols/common/index.ts';
import type { Protocol } from '../engine/index.ts';
import { fromText, toLine, type Bytes } from './bytes.ts';
import type { Core } from './core.ts';
import type { Export } from './interface.ts';
import { Journal } from './journal.ts';
import { Process, type CoreState } from './process.ts';
import { missingEntries } from './raft-log.ts';
import type { CoreEffects, CoreMessage, CoreOptions } from './state.ts';

type CoreProtocol = Protocol<CoreState, CoreMessage, string, CoreOptions>;

export function coreProtocol(core: Core): CoreProtocol {
  const { messages, timers } = core.declaration;
  return {
    name: core.name,
    paper: 'a WebAssembly module',
    durable: ['disk'],
    strictFifo: true,
    takesPuts: core.has('schism_request'),
    start(durable, options, effects) {
      const index = effects.nodes.indexOf(effects.self);
      const state = firstState(core, index, options, durable?.disk ?? new Journal());
      if (core.isRaft) Object.assign(state, { log: new Log(), lastIndex: 0 });
      // Runs after every restart, because a runtime seeds its random generator here.
      call(state, effects, '_initialize', '', 0);
      if (state.failure !== null) return state;
      call(state, effects, 'schism_start', '', index + 1, effects.nodes.length);
      state.process.startBytes = state.process.bytes;
      return state;
    },
    onMessage: Object.fromEntries(messages.map((name, kind) => [name, onMessage(kind)])),
    onTimer: Object.fromEntries(timers.map((name, timer) => [name, onTimer(timer)])),
    onRequest(state, { client, sequence, command }, effects) {
      // A scenario's own requests have the client number 0.
      const number = Number(client.slice(1)) || 0;
      call(state, effects, 'schism_request', fromText(JSON.stringify(command)), number, sequence);
    },
    onPersisted(state, _token, effects) {
      const write = ++state.process.context.persisted;
      // The module may have failed in this event, and the invariant must still see the process.
      if (state.failure === null) call(state, effects, 'schism_persisted', '', write);
    },
    tear: (_state, syncing, choose) => syncing?.disk && { disk: syncing.disk.torn(choose) },
    observe({ role, epoch, leads, leader, commitIndex, decided: highest, log = null }) {
      const decided = commitIndex ?? highest;
      return { role, epoch, leads, leader, decided, applied: decided, log };
    },
    ...(core.isRaft && { epochName: 'term' }),
    describe: (message) => core.describe(message),
  };
}

function onMessage(kind: number) {
  return (state: CoreState, from: string, { bytes }: CoreMessage, effects: CoreEffects) =>
    call(state, effects, 'schism_receive', bytes, effects.nodes.indexOf(from) + 1, kind);
}

function onTimer(timer: number) {
  return (state: CoreState, effects: CoreEffects) => {
    const { context } = state.process;
    context.leastMs = Math.max(context.leastMs, context.dueMs[timer] ?? 0);
    call(state, effects, 'schism_timeout', '', timer);
  };
}

function firstState(core: Core, index: number, options: CoreOptions, disk: Journal): CoreState {
  const { declaration } = core;
  const process = new Process(core, {
    declaration,
    options,
    index,
    records: disk.records(),
    random: null,
    writes: 0,
    persisted: 0,
    dueMs: declaration.timers.map(() => 0),
    leastMs: 0,
    decisions: null,
  });
  const role = 'node';
  return { role, epoch: 0, leads: false, leader: null, decided: 0, failure: null, disk, process };
}

function call(
  state: CoreState,
  effects: CoreEffects,
  name: Export,
  input: Bytes,
  a: number,
  b = 0,
) {
  // Only reached if `core/does-not-trap` is not checked. The node exits, as after a real abort.
  if (state.failure !== null) return effects.exit?.();
  const { process } = state;
  const { context } = process;
  // A write may complete in the event that made it, before any monitor has seen the decisions.
  if (name !== 'schism_persisted') context.decisions = null;
  const instance = process.enter();
  const { host, memory } = instance;
  host.begin(state, effects, input, context.options.max_steps);
  state.failure = instance.call(name, a, b, input.length) ?? missingEntries(state);
  process.bytes = memory.size;
  if (state.failure !== null) process.end();
  if (host.printed === '') return;
  for (const line of host.printed.trimEnd().split('\n')) {
    effects.log({ event: 'printed', context: { text: toLine(line) } });
  }
}

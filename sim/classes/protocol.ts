/** Makes a protocol of the user's function. Each event is one step of a node. */
import type { ServerObservation } from '../../invariants/index.ts';
import { finish, mix, mixString, runFact } from '../engine/index.ts';
import type { Effects, Plain, Protocol, WithWork, WorkEffects } from '../engine/index.ts';
import type { WithClassDetails } from '../engine/index.ts';
import { cautiousClient } from './client.ts';
import { packageSizesOf, type ClassCode } from './code.ts';
import { messageTexts } from './deciding-fields.ts';
import { detailsSince, pendingTimers, timerTitle } from './details.ts';
import { mistake } from './errors.ts';
import { stopAfterWrite } from './failed-writes.ts';
import { Inputs } from './inputs.ts';
import { messageText } from './message-text.ts';
import { describeEnvelope, describeFields, type Envelope } from './messages.ts';
import { blankLike, observationOf, shapeOf } from './observation.ts';
import type { Probed } from './probe.ts';
import { hasReacted, reactsAlike } from './reaction.ts';
import { decisionFacts } from './slips.ts';
import type { Input, Output, Start } from './step.ts';
import { takeInput, takeSteps } from './supervise.ts';
import { TICKS, timeoutOf } from './timers.ts';
import type { Fields } from './values.ts';

/** The fields that `observe` has returned, for the user's invariants, and two of Schism's. */
export interface ClassState extends Record<string, unknown> {
  $disk: Plain;
  readonly $inputs: Inputs;
}

type Actions = Effects<Envelope, string> & Partial<WorkEffects>;
type ClassProtocol = Protocol<ClassState, Envelope, string, Plain, ServerObservation> &
  WithWork<ClassState, Actions> &
  WithClassDetails<ClassState>;

const SEEDS = 1 << 30;
/** A supervisor starts a node again this long after a failed write has ended it. */
const RESTART_US = 250_000;

export function classProtocol(
  code: ClassCode,
  probed: Probed,
  signsOnlyWithHost?: boolean,
): ClassProtocol {
  const shape = shapeOf(probed.seen);
  const blank = blankLike(probed.seen, shape);
  const { decided: decidedAtStart } = read(probed.seen);
  const decides = shape === 'raft' || 'decisions' in blank;
  // The role cannot mark this observation, because a class may report 'starting' itself.
  const starting = { ...read(blank), isBlank: true };

  function read(seen: Fields): ServerObservation {
    const observation = observationOf(seen, shape);
    if (typeof observation === 'string') throw mistake(code, 'observe', observation);
    // Otherwise the invariants of these fields would be off in silence.
    if (
      seen !== blank &&
      (shapeOf(seen) !== shape || 'decisions' in seen !== 'decisions' in blank)
    ) {
      const fields = [probed.seen, seen].map((one) => `{ ${Object.keys(one).join(', ')} }`);
      throw mistake(code, 'observe', `it returned ${fields.join(' at first, and later ')}`);
    }
    return observation;
  }

  let hasUsedKey = false;

  function take(state: ClassState, input: Input, effects: Actions): void {
    const { $inputs: inputs } = state;
    // The run has gone on after an exception, as it does at a Byzantine node.
    if (inputs.failure !== null) return effects.exit?.();
    const before = inputs.last?.seen ?? blank;
    const wall = effects.now();
    const steady = effects.monotonic?.() ?? wall;
    const outputs = takeInput({ inputs, input, wall, steady, signer: effects });
    for (const output of outputs) perform(output, state, effects, steady);
    const { failure, live } = state.$inputs;
    hasUsedKey ||= live?.process.instance.own.hasUsedKey === true;
    const stop = failure && live && stopAfterWrite(live, failure);
    if (stop !== null) {
      effects.log({ event: 'printed', context: { text: stop.text } });
      effects.noteExit?.(stop);
      return effects.exitAndRestart?.(RESTART_US);
    }
    if (failure !== null) throw failure;
    const seen = inputs.last?.seen ?? blank;
    const observation = seen === before ? null : read(seen);
    inputs.synced.afterStep(input, outputs, observation);
    if (observation === null) return;
    inputs.observation = observation;
    for (const name of probed.emptyFields) {
      const isNew = name in seen && (before === blank || !(name in before));
      if (isNew) effects.noteFact?.(runFact('field-filled', name));
    }
    for (const name in before) if (seen[name] === undefined) delete state[name];
    for (const name in seen) if (!Object.is(seen[name], before[name])) state[name] = seen[name];
  }

  function onMessage(state: ClassState, from: string, envelope: Envelope, effects: Actions): void {
    take(state, { kind: 'message', from, envelope }, effects);
  }

  return {
    name: code.name,
    paper: 'a class',
    durable: ['$disk'],
    isClass: true,
    isCostlyToCopy: true,
    takesPuts: probed.takesCommands,
    epochName: ['term', 'view'].find((name) => name in blank) ?? 'epoch',
    ...(!probed.deduplicates && {
      takesRequestsOnce: true,
      client: cautiousClient(shape !== 'other' || 'role' in probed.seen),
    }),
    start(durable, options, effects) {
      const { self: id, nodes, incarnation = 0 } = effects;
      if (incarnation === 0 && id === nodes[0]) code.heap.beginRun();
      const disk = durable?.$disk ?? null;
      // Random ids stay unique even if a shrink makes all draws equal.
      const seed = finish(mixString(mix(effects.choose(SEEDS), incarnation), id));
      const start: Start = { kind: 'start', id, nodes, options, disk, incarnation, seed };
      const state = Object.assign({}, blank, { $disk: disk, $inputs: new Inputs(code, start) });
      take(state, start, effects);
      return state;
    },
    onMessage: tableOf(() => onMessage),
    onTimer: tableOf((name) => (state, effects, key) => {
      take(state, { kind: 'timer', name, key }, effects);
    }),
    onRequest: (state, request, effects) => take(state, { kind: 'request', request }, effects),
    onPersisted: (state, _token, effects) => take(state, { kind: 'written' }, effects),
    onWork: (state, name, key, effects) => take(state, { kind: 'work', name, key }, effects),
    observe: ({ $inputs }) => $inputs.observation ?? starting,
    describe: describeEnvelope,
    describeInStory: (message) => messageText(message as Envelope),
    // The story of a Raft tells what each message does to a log.
    ...(shape !== 'raft' && { describeTogether: messageTexts }),
    ...(shape === 'other' &&
      Object.keys(probed.seen).length > 0 && {
        summary: ({ $inputs }) => describeFields($inputs.last?.seen ?? {}),
      }),
    takeSteps,
    lacksVotes: decides && shape !== 'raft' && !('promised' in blank && 'accepted' in blank),
    packages: { evaluated: packageSizesOf(probed.files), shared: code.shared.packages },
    ignoredHook: probed.ignoredHook,
    hasUsedKey: () => hasUsedKey,
    signsOnlyWithHost,
    isRoutineTimer: ({ $inputs }, name, key) =>
      name === TICKS || $inputs.routineTimers.some((one) => one.name === name && one.key === key),
    hasDistantTimeout: ({ $inputs }) => $inputs.hasDistantTimeout,
    timeoutOf,
    isRaft: shape === 'raft',
    factsAtEnd: (states) => [
      ...probed.emptyFields.map((name) => runFact('field-empty', name)),
      ...decisionFacts(
        states.map(({ $inputs }) => $inputs.last?.seen ?? blank),
        probed.seen['decisions'],
      ),
    ],
    hasReacted: ({ $inputs }) => hasReacted($inputs),
    reactsAlike: ({ $inputs }, other) => reactsAlike($inputs, other as Envelope),
    timerInStory: ({ $inputs }, name, key) => timerTitle($inputs, name, key),
    pendingTimers: ({ $inputs }) => pendingTimers($inputs),
    detailsSince: ({ $inputs }, steps) => detailsSince($inputs, steps),
    ...(decides && { decidedAtStart: probed.takesCommands ? decidedAtStart : 0 }),
  };
}

function perform(output: Output, state: ClassState, effects: Actions, steady: number): void {
  switch (output.kind) {
    case 'send':
      return effects.send(output.to, output.envelope);
    case 'respond':
      return effects.respond(output.request, output.response);
    case 'print':
      return effects.log({ event: 'printed', context: { text: output.text } });
    case 'fact':
      return effects.noteFact?.(output.fact);
    case 'write':
      state.$disk = output.value;
      effects.persist(output);
      return;
    case 'work':
      return effects.beginWork?.(output.name, output.key);
    case 'timer': {
      if (output.at === null) return effects.cancelTimer(output.name, output.key);
      const ms = Math.max(0, output.at - steady);
      return effects.setTimer(output.name, ms, ms, output.key);
    }
  }
}

/** A table that has a handler for every name. */
function tableOf<Handler>(handlerFor: (name: string) => Handler): Record<string, Handler> {
  const known = new Map<string, Handler>();
  const get = (_: object, name: string | symbol) =>
    typeof name === 'string' ? known.getOrInsertComputed(name, handlerFor) : undefined;
  return new Proxy(
    {},
    {
      get,
      getOwnPropertyDescriptor: (table, name) => ({ value: get(table, name), configurable: true }),
    },
  );
}

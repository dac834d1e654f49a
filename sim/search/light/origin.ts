/** The engine's world in which light worlds begin, and what follows from it. */
import { copierOf, EventKind, isEventual, isForkable, leftOf } from '../../engine/index.ts';
import { stateCopyOf, type Copy } from '../../engine/index.ts';
import type { AnyMessage, Copier, NodeRuntime, PendingEvent } from '../../engine/index.ts';
import type { Watcher, World } from '../../engine/index.ts';
import { isLeaderless } from '../../faults/index.ts';
import type { Scope } from '../scope.ts';
import { clientsOf } from './clients.ts';
import { LightNode } from './node.ts';
import { completeWrites, pendingIn } from './pending.ts';
import type { Envelope, ScriptedCommand, Timer } from './plan.ts';

/**
 * Whether light worlds can stand for this one. They delay any message, which a fault model or
 * synchrony forbids. They copy states, and have neither a kernel nor a supervisor for foreign code.
 */
export function hasLightWorld({ protocol, config, nodes }: World, scope: Scope): boolean {
  const isAsynchronous = protocol.assumesSynchrony !== true && scope.faults === undefined;
  if (protocol.isCostlyToCopy === true || nodes.some(hasOwnMemory)) return false;
  const isBare = protocol.kernel === undefined && protocol.isClass !== true;
  return isAsynchronous && isBare && config.pausable === undefined && config.startup === undefined;
}

/**
 * A compiled node's memory shows only as a text, so nothing tells its size. Its handlers and copies
 * cost far more than the engine, and a light world would save nothing.
 */
function hasOwnMemory({ state }: NodeRuntime): boolean {
  return Object.values(state ?? {}).some(
    (field) => field instanceof Object && isForkable(field) && typeof field.toPlain() === 'string',
  );
}

export class Origin {
  readonly world: World;
  readonly scope: Scope;
  /** The Byzantine nodes. */
  readonly liars: readonly number[];
  /** The requests that a search may send. The sender gives each `put` a value of its own. */
  readonly commands: readonly ScriptedCommand[];
  readonly isLeaderless: boolean;
  readonly lastEpoch: number;
  readonly copier: Copier;
  readonly nodes: readonly LightNode[];
  readonly messages: readonly Envelope[];
  readonly clients: World | null;
  /** Those of safety. Liveness needs a fault-free phase in timed order. */
  readonly watchers: readonly Watcher[];

  /** It keeps the world and changes it, so pass a copy. */
  constructor(world: World, scope: Scope) {
    const { protocol, config } = world;
    this.world = world;
    this.scope = scope;
    this.isLeaderless = isLeaderless(world);
    completeWrites(world);
    this.liars = [...world.nodes.keys()].filter((node) => world.isByzantine(node));
    const hasPut = world.clients.length === 0 && (protocol.takesPuts ?? !this.isLeaderless);
    this.commands = hasPut ? [{ type: 'put', key: 'x' }, ...scope.requests] : scope.requests;
    this.lastEpoch = config.bounds?.epochs ?? Infinity;
    this.copier = copierOf(protocol.durable);
    const copyState = stateCopyOf(protocol);
    this.nodes = world.nodes.map(
      (one) => new LightNode(one, timersOf(one), one.disk.nextToken, copyState),
    );
    const pending = pendingIn(world, ({ kind }) => kind === EventKind.message);
    this.messages = pending.map((event) => envelopeOf(event, copyState));
    this.clients = world.clients.length === 0 ? null : clientsOf(world);
    const eventual = new Set(config.invariants.filter(isEventual).map(({ id }) => id));
    this.watchers = world.watchers.filter(({ id }) => !eventual.has(id));
  }

  /** What the scope and the scenario's bounds allow in one run. */
  budgets(): Budgets {
    const { world, scope } = this;
    const requests = this.commands.length === 0 && this.clients === null ? 0 : scope.operations;
    return {
      crashes: Math.min(scope.crashes, leftOf(world, 'crashes')),
      restarts: Math.min(scope.crashes + world.nodes.length, leftOf(world, 'restarts')),
      requests: Math.min(requests, leftOf(world, 'requests')),
    };
  }
}

export type Budgets = Record<'crashes' | 'restarts' | 'requests', number>;

function timersOf({ timers, index: node }: NodeRuntime): Timer[] {
  return [...timers.values()]
    .filter(({ armed }) => armed)
    .map(({ name, key, deadline: at, cause }) => {
      return { kind: 'timer', node, name, key, at, cause, armed: true };
    });
}

/** A handler may change the message, which the engine's other worlds share. */
function envelopeOf({ from, actor: to, payload, at, cause }: PendingEvent, copy: Copy): Envelope {
  return { kind: 'message', from, to, message: copy(payload as AnyMessage), at, cause };
}

/** The requests of a run of reigns, from its clients or else from the search. */
import { EventKind, type PendingEvent } from '../../engine/index.ts';
import type { Stage } from '../attack/stage.ts';
import type { Scope } from '../scope.ts';
import { observationOf } from '../observation.ts';
import { deliverLate } from './held.ts';
import { COUNTS, MOST, PERCENT } from './odds.ts';
import type { Setting } from './setting.ts';

type Command = Scope['requests'][number];

/** A client's try takes up to this many steps: a timeout, a retry and its request. */
const STEPS_PER_TRY = 3;

export class Requests {
  private readonly setting: Setting;
  private left: number;

  constructor(setting: Setting) {
    this.setting = setting;
    this.left = MOST.operations * setting.scope.operations;
  }

  /** The leader gets one request or several. Their messages are not delivered yet. */
  round(stage: Stage, leader: number): void {
    const { driver, cluster, style } = this.setting;
    const usual = cluster.rotatesLeaders ? COUNTS.rotatingRequests : COUNTS.requests;
    const isBurst = !cluster.rotatesLeaders && driver.percent(style.burst);
    const wanted = driver.oneOf(isBurst ? COUNTS.burst : usual);
    const { length: clients } = driver.world.clients;
    const count = clients === 0 ? wanted : Math.min(wanted, clients);
    for (let i = 0; i < count; i++) this.ask(stage, leader);
    if (driver.percent(style.lateMessage)) deliverLate(driver, leader);
  }

  /** These nodes all get the same request. */
  share(stage: Stage, nodes: readonly number[]): void {
    if (this.left-- > 0) stage.ask(nodes);
  }

  private ask(stage: Stage, node: number): void {
    const { driver, scope, style } = this.setting;
    const { clients, nodeIds } = driver.world;
    if (this.left-- <= 0) return;
    if (scope.requests.length > 0 && driver.percent(style.listedCommand)) {
      driver.inject({ kind: 'request', node: nodeIds[node], command: this.commandFor(node) });
    } else if (clients.length === 0) stage.ask([node]);
    else this.callUntil(node);
  }

  /** A listed command. Changes of members that would change nothing at this node come last. */
  private commandFor(node: number): Command {
    const { driver, scope } = this.setting;
    const voters = observationOf(driver.world, node)?.electorates?.flat();
    const changes = (command: Command): boolean =>
      voters === undefined ||
      (namesIn(command, 'add').every((name) => !voters.includes(name)) &&
        namesIn(command, 'remove').every((name) => voters.includes(name)));
    const fitting = scope.requests.filter(changes);
    const additions = fitting.filter((command) => namesIn(command, 'add').length > 0);
    if (additions.length > 0 && driver.percent(PERCENT.addition)) return driver.oneOf(additions);
    return driver.oneOf(fitting.length > 0 ? fitting : scope.requests);
  }

  /** A client goes from node to node. Each gets its request, so that few operations stay open. */
  private callUntil(node: number): void {
    const { driver } = this.setting;
    const { clients, nodes } = driver.world;
    const idle = clients.filter(({ open }) => open === null);
    const client = nodes.length + driver.oneOf(idle.length > 0 ? idle : clients).index;
    const isCall = ({ kind, actor }: PendingEvent): boolean =>
      kind === EventKind.invoke && actor === client;
    const isRequest = ({ kind, from }: PendingEvent): boolean =>
      kind === EventKind.request && from === client;
    for (let left = STEPS_PER_TRY * nodes.length; left > 0 && !driver.isOver; left--) {
      const place = driver.fresh.findIndex(isRequest);
      const [request] = place < 0 ? [] : driver.fresh.splice(place, 1);
      driver.perform(request ?? driver.pending(isCall)[0] ?? driver.timersOf(client)[0]);
      if (request?.actor === node) return;
    }
  }
}

/** The nodes that a command of `membershipChanges` or `jointMembershipChanges` names. */
function namesIn(command: Command, field: 'add' | 'remove'): string[] {
  const names = (command as Readonly<Record<string, unknown>>)[field];
  return typeof names === 'string' && names !== '' ? names.split(',') : [];
}

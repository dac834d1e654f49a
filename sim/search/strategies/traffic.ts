/** What a usual run shows about where and when a long run should strike. */
import { EventKind } from '../../engine/index.ts';
import type { AnyMessage, PendingEvent, World } from '../../engine/index.ts';
import { programOf } from '../../faults/index.ts';
import type { Setting } from './setting.ts';

export class Traffic {
  /** The nodes that have sent a request. */
  private readonly callers = new Set<string>();
  /** The nodes that have got one. */
  private readonly called = new Set<string>();
  /** Pairs of programs, of which the first has sent the first datagram. */
  private readonly askers = new Set<string>();
  /** The writes before the first fault, which every run with this seed has at the same times. */
  readonly writes: { readonly atUs: number; readonly between: readonly string[] }[] = [];

  watch(world: World, { isWrite }: Setting): void {
    let isUndisturbed = true;
    const beforeEvent = ({ kind, at, from, actor, payload }: PendingEvent) => {
      isUndisturbed &&= kind !== EventKind.fault;
      const message = kind === EventKind.message ? (payload as AnyMessage) : null;
      if (message === null) return;
      const caller = world.nodeIds[from] ?? '';
      const server = world.nodeIds[actor] ?? '';
      if ('datagram' in message) this.noteDatagram(caller, server);
      if (message.stream?.up !== true) return;
      this.callers.add(caller);
      this.called.add(server);
      if (isUndisturbed && !world.isStarting && isWrite?.(message) === true)
        this.writes.push({ atUs: at - world.readyAt, between: [caller, server] });
    };
    world.observer = { beforeEvent, afterEvent() {} };
  }

  /** The program that sends first is the caller. Instances of one program are peers. */
  private noteDatagram(from: string, to: string): void {
    const [sender, receiver] = [programOf(from), programOf(to)];
    if (sender === receiver || this.askers.has(`${receiver} ${sender}`)) return;
    this.askers.add(`${sender} ${receiver}`);
    this.callers.add(from);
  }

  calledAmong(nodes: readonly string[]): string[] {
    return nodes.filter((node) => this.called.has(node));
  }

  /** Those that only answer, as a database does. */
  serversAmong(nodes: readonly string[] = []): string[] {
    return nodes.filter((node) => !this.callers.has(node));
  }
}

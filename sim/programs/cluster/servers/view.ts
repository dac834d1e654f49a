/** Lets `finally` query an executable. The whole cluster keeps running while it waits. */
import { NotSimulatedError, type World } from '../../../engine/index.ts';
import type { ViewTools } from '../../stand-ins/index.ts';
import { QuestionError } from '../phases/ask.ts';
import { arm, runWhile } from '../phases/startup.ts';
import type { ProgramState } from '../protocol.ts';
import { asked, opened, type Local } from './local.ts';
import { logText, type RunningServer } from './running.ts';

const PATIENCE_US = 30_000_000;

/** What `finally` gets for an executable that has no view of its own. */
export interface ExecutableView {
  /**
   * Sends text to a port on a new connection. The reply is complete when it matches `until`, or
   * else when the executable closes the connection.
   */
  readonly request: (port: number, text: string, until?: RegExp) => Promise<string>;
}

const usualView = ({ connect, refuse }: ViewTools): ExecutableView => ({
  async request(port, text, until) {
    if (!Number.isInteger(port) || typeof text !== 'string')
      refuse("request takes a port and a text: request(7000, 'get x\\n', /\\n/)");
    return String(connect(port)(text, until && ((reply) => String(reply).search(until) >= 0)));
  },
});

/** `world` must be a fork that no trace records. */
export function executableView(world: World, index: number, server?: RunningServer): object {
  const host = world.nodeIds[index];
  const name = server === undefined ? host : `${host}, ${server.title},`;
  const state = () => world.own(index).state as ProgramState;
  const local = () => state().local as Local;
  const failure = (what: string) =>
    new NotSimulatedError(`${name} ${what}${logText(state(), state().ended)}`);
  const send = (next: Local, isDone: () => boolean) => {
    state().local = next;
    world.watchers = [];
    arm(world, index, 'probe', 0);
    const isWaiting = () => local().outbox.length > 0 || (local().status !== 'closed' && !isDone());
    runWhile(world, world.now + PATIENCE_US, isWaiting);
    if (!isDone()) throw failure('does not answer a query of finally');
  };
  const reply = () => Buffer.from(local().reply, 'latin1');
  const tools: ViewTools = {
    connect(port) {
      send(opened(state().local, port), () => local().status === 'open');
      return (request, isComplete) => {
        const isDone = () =>
          local().reply !== '' && (isComplete?.(reply()) ?? local().status === 'closed');
        send(asked(local(), request), isDone);
        const bytes = reply();
        state().local = { ...local(), reply: '' };
        return bytes;
      };
    },
    refuse(why) {
      throw new QuestionError(`${host}: ${why}`);
    },
  };
  return server?.definition.view?.(tools, server.node) ?? usualView(tools);
}

/** Lets `finally` query a real server. The whole cluster keeps running while it waits. */
import { NotSimulatedError, type World } from '../../../engine/index.ts';
import type { ViewTools } from '../../stand-ins/index.ts';
import { QuestionError } from '../phases/ask.ts';
import { arm, runWhile } from '../phases/startup.ts';
import type { ProgramState } from '../protocol.ts';
import { asked, opened, type Local } from './local.ts';
import { logText, type RunningServer } from './running.ts';

const PATIENCE_US = 30_000_000;

/** `world` must be a fork that no trace records. Null if the server has no view. */
export function serverView(
  world: World,
  { definition, node, title }: RunningServer,
): object | null {
  const index = world.nodeIds.indexOf(node.host);
  const state = () => world.own(index).state as ProgramState;
  const local = () => state().local as Local;
  const failure = (what: string) =>
    new NotSimulatedError(`${node.host}, ${title}, ${what}${logText(state(), state().ended)}`);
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
      throw new QuestionError(`${node.host}: ${why}`);
    },
  };
  return definition.view?.(tools, node) ?? null;
}

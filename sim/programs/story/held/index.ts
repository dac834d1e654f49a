/** The last lines of a failure's story: what is still held, by whom, and who waits for it. */
import type { SendRecord, World } from '../../../engine/index.ts';
import { findHoldings, programOn, type Holdings, type ProgramState } from '../../cluster/index.ts';
import type { Connection } from '../connection.ts';
import { survivalTexts } from '../places.ts';
import type { SqlLines } from '../sql/lines.ts';
import type { Ending, HeldLines } from './ending.ts';
import { emitterTexts, poolTexts, unreadTexts } from './process-texts.ts';
import { redisLockTexts } from './redis-locks.ts';
import { Sessions } from './sessions.ts';
import { sqlHeld } from './sql-texts.ts';

export class Held {
  private readonly sessions = new Sessions();
  /** By node: its latest process that ended with an uncaught error. */
  private readonly failed = new Map<number, Pick<ProgramState, 'life' | 'ended'>>();

  send(send: SendRecord): void {
    this.sessions.send(send);
  }

  /** After each event of a node. */
  see(node: number, { life, ended }: ProgramState): void {
    if (life.isUserCode && ended?.error !== undefined) this.failed.set(node, { life, ended });
  }

  /** For a run with a violation. */
  find(
    world: World,
    connections: ReadonlyMap<string, Connection>,
    sql: SqlLines,
    isHang: boolean,
  ): HeldLines {
    const labels = sql.labels([...connections.values()]);
    // A replay takes time, and outside a hang only the pools of SQL connections matter.
    const relevant = isHang ? connections.values() : labels.keys();
    const clients = new Set([...relevant].map(({ exchanges }) => exchanges[0]?.from));
    const holdings = new Map<number, Holdings>();
    world.nodes.map(programOn).forEach((state, node) => {
      if (state?.life.isUserCode !== true || state.ended !== null || !clients.has(node)) return;
      holdings.set(node, findHoldings(state.life));
    });
    const ending: Ending = { world, connections, labels, holdings, isHang };
    const inDatabases = sqlHeld(ending, this.sessions, sql.lockWaits());
    const errors = [...this.failed].flatMap(([node, { life, ended }]) => {
      const id = world.nodeIds[node] ?? '';
      // A supervisor may have replaced a process long ago, which says nothing about this failure.
      const isCurrent = programOn(world.nodes[node])?.life.id === life.id;
      const isNamed = world.violation?.facts.some(({ text }) => text === ended?.error) === true;
      return isCurrent || isNamed ? emitterTexts(id, ended?.error ?? '', findHoldings(life)) : [];
    });
    const others = [...redisLockTexts(ending), ...poolTexts(ending), ...unreadTexts(ending)];
    return {
      lines: inDatabases.lines,
      texts: () => [...survivalTexts(world), ...errors, ...inDatabases.texts(), ...others],
    };
  }
}

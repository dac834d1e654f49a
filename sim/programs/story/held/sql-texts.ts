/** Open transactions, advisory locks, and the statements that wait for a lock. */
import { list, ms } from '../../../faults/index.ts';
import type { Connection } from '../connection.ts';
import { STUCK_US, type Exchange } from '../exchange.ts';
import { count } from '../../../report/story/index.ts';
import type { LockWait } from '../sql/lines.ts';
import { cut, fewOf, isOld, placed, type Ending, type HeldLines } from './ending.ts';
import type { Session, Sessions } from './sessions.ts';

export function sqlHeld(ending: Ending, told: Sessions, allWaits: readonly LockWait[]): HeldLines {
  const sessions = told.all(ending.world, ending.connections);
  const alive = new Map(sessions.filter((one) => one.isAlive).map((one) => [one.connection, one]));
  const waits = allWaits.filter((one) => alive.has(one.connection) && isOld(ending, one.since));
  /** The server names the holders when a wait begins, and they may have finished since. */
  const stillHolds = (holder: Connection, { namedAt }: LockWait) => {
    const { transaction = [], advisoryLocks = [] } = alive.get(holder) ?? {};
    const waiting = allWaits.filter((one) => one.connection === holder && alive.has(holder));
    const reasons = [transaction[0], ...advisoryLocks, ...waiting.map((one) => one.statement)];
    return reasons.some((one) => one !== undefined && one.sentAt <= namedAt);
  };
  const blockers = (wait: LockWait) => wait.holders.filter((one) => stillHolds(one, wait));
  const blocking = new Set(waits.flatMap(blockers));
  const open = sessions.filter(
    (one) => blocksBy(one, blocking) || isLeftOpen(ending, one) || isLost(ending, one),
  );
  const locks = sessions.flatMap((session) =>
    session.advisoryLocks
      .filter(({ sentAt }) => isOld(ending, sentAt))
      .filter(() => ending.isHang || blocking.has(session.connection))
      .map((statement) => ({ session, statement })),
  );
  // Those that others wait for come first, because only a few are shown.
  open.sort((a, b) => Number(blocking.has(b.connection)) - Number(blocking.has(a.connection)));
  const waitText = (wait: LockWait) => {
    const names = blockers(wait).map((one) => ending.labels.get(one) ?? 'another connection');
    const behind = names.length === 0 ? '' : ` behind ${list(names)}`;
    const who = ending.labels.get(wait.connection);
    const since = ms(wait.since);
    return `${who} has waited for a lock${behind} since ${since}: ${quote(wait.statement)}`;
  };
  const lockText = ({ session, statement }: (typeof locks)[number]) =>
    `${ending.labels.get(session.connection)} has held an advisory lock since ` +
    `${ms(statement.line.at)}: ${quote(statement)}${orphanText(ending, session)}`;
  const begins = open.flatMap(({ transaction }) => transaction.slice(0, 1));
  for (const { line } of begins) line.remark = 'no COMMIT or ROLLBACK follows';
  const shown = [begins, locks.map((one) => one.statement), waits.map((one) => one.statement)];
  return {
    lines: shown.flatMap((statements) => statements.slice(0, 1).map(({ line }) => line)),
    texts: () => [
      ...fewOf(
        open.map((session) => transactionText(ending, session)),
        'transactions',
      ),
      ...fewOf(locks.map(lockText), 'advisory locks'),
      ...fewOf(waits.map(waitText), 'waits for locks'),
    ],
  };
}

const blocksBy = ({ connection, transaction }: Session, blocking: ReadonlySet<Connection>) =>
  blocking.has(connection) && transaction.length > 0;

function isLeftOpen(ending: Ending, session: Session): boolean {
  const [begin] = session.transaction;
  if (begin === undefined || !session.isAlive) return false;
  return isOld(ending, begin.sentAt) || returnOf(ending, session) !== undefined;
}

/** A pool closes an idle connection, and the server rolls back what was left open in it. */
function isLost(ending: Ending, session: Session): boolean {
  const { isAlive, transaction, connection } = session;
  const last = transaction.at(-1);
  if (isAlive || last === undefined || writesOf(session).length === 0) return false;
  // A crash in the middle of a transaction is what transactions are for.
  return connection.endedAt - last.sentAt >= STUCK_US || returnOf(ending, session) !== undefined;
}

/** The first time that the connection went back to its pool inside the transaction. */
function returnOf({ holdings }: Ending, { key, transaction: [begin], connection }: Session) {
  if (begin === undefined) return undefined;
  const returns = holdings.get(begin.from)?.pools.flatMap((pool) => pool.returns) ?? [];
  // The program's clock is rounded differently, and no reply comes within 10 µs.
  const isInside = (us: number) => us > begin.sentAt + 10 && us < connection.endedAt - 10;
  return returns.find((one) => one.key === key && isInside(one.at * 1000));
}

const writesOf = ({ transaction }: Session) =>
  transaction.filter(({ reply }) =>
    /\b(?:INSERT 0|UPDATE|DELETE|MERGE) [1-9]/.test(reply?.text() ?? ''),
  );

const quote = ({ decoded, line }: Exchange) => `${cut(decoded.text())}${placed(line.place)}`;

function transactionText(ending: Ending, session: Session): string {
  const { connection, transaction, isAlive, hasFailed } = session;
  const begin = transaction[0] as Exchange;
  const who = ending.labels.get(connection);
  const writes = writesOf(session).length;
  const began = `${ms(begin.line.at)}${placed(begin.line.place)}`;
  const back = returnOf(ending, session);
  const pool =
    back === undefined
      ? ''
      : '; the connection went back to its pool with it ' +
        `at ${ms(back.at * 1000)}${placed(back.place())}`;
  if (!isAlive) {
    const lost = `${count(writes, 'write')} ${writes === 1 ? 'was' : 'were'} rolled back`;
    return (
      `${who} never committed the transaction that it began at ${began}: ` +
      `${lost} when the connection ended${pool}`
    );
  }
  const uncommitted = writes === 0 ? '' : `, with ${count(writes, 'uncommitted write')}`;
  const state = hasFailed ? ', which has failed and was not rolled back' : uncommitted;
  const orphan = orphanText(ending, session);
  return `${who} has an open transaction, begun at ${began}${state}${pool}${orphan}`;
}

function orphanText({ world }: Ending, { connection, server }: Session): string {
  if (connection.endedAt === Infinity) return '';
  const name = world.nodeIds[server];
  return `; ${name} does not know that the connection ended at ${ms(connection.endedAt)}`;
}

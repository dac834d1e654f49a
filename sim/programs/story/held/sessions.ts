/** The sessions of Postgres servers, from what each server tells its clients. */
import type { SendRecord, World } from '../../../engine/index.ts';
import { programOn } from '../../cluster/index.ts';
import type { Chunk, Connection } from '../connection.ts';
import type { Exchange } from '../exchange.ts';
import { statementsOf } from '../sql/lines.ts';

export interface Session {
  readonly key: string;
  readonly connection: Connection;
  readonly server: number;
  /** The server still has the connection, whatever became of the client. */
  readonly isAlive: boolean;
  /** The statements of the transaction block that never ended. Empty if there is none. */
  readonly transaction: readonly Exchange[];
  /** A statement of that block has failed, so the server accepts only a rollback. */
  readonly hasFailed: boolean;
  /** The statements that took the advisory locks that the session still has. */
  readonly advisoryLocks: readonly Exchange[];
}

/** ReadyForQuery, without its last byte: `I` idle, `T` in a transaction, `E` in a failed one. */
const READY = 'Z\0\0\0\x05';
const BEGINS_ANEW = /\b(?:commit|rollback|end|abort)\b(?:\s*;\s*(?:begin|start)\b|.*\band chain)/i;

export class Sessions {
  /** By connection key: the server's last status, and whether it has closed the connection. */
  private readonly told = new Map<string, { status: string; isClosed: boolean }>();

  send({ payload }: SendRecord): void {
    const { stream, items = [] } = payload as Partial<Chunk>;
    if (stream === undefined || stream.up) return;
    for (const item of items) {
      const known = this.told.get(stream.key);
      if (item === null && known !== undefined) known.isClosed = true;
      const at = typeof item === 'string' ? item.lastIndexOf(READY) : -1;
      if (typeof item !== 'string' || at < 0) continue;
      this.told.set(stream.key, { status: item.charAt(at + READY.length), isClosed: false });
    }
  }

  all({ nodes }: World, connections: ReadonlyMap<string, Connection>): Session[] {
    const open = new Map<number, Set<string>>();
    const keysOf = (server: number) => {
      const state = programOn(nodes[server]);
      const streams = () => (state?.ended === null ? state.life.streams() : []);
      if (!open.has(server)) open.set(server, new Set(streams().map(({ key }) => key)));
      return open.get(server);
    };
    return [...connections].flatMap(([key, connection]) => {
      const statements = statementsOf(connection);
      const [server, told] = [statements[0]?.to, this.told.get(key)];
      if (server === undefined || told === undefined) return [];
      const isAlive = !told.isClosed && keysOf(server)?.has(key) === true;
      const transaction = openBlock(statements, told.status);
      const advisoryLocks = isAlive ? advisoryLocksOf(statements) : [];
      const hasFailed = told.status === 'E';
      return [{ key, connection, server, isAlive, transaction, hasFailed, advisoryLocks }];
    });
  }
}

/** The text and the server must agree: a COMMIT may be on its way, and a BEGIN may not have run. */
function openBlock(statements: readonly Exchange[], status: string): Exchange[] {
  const block = statements.slice(
    statements.findLastIndex(({ decoded }) => decoded.statement?.keepsOpen !== true) + 1,
  );
  const anew = block.findLastIndex(({ decoded }) =>
    BEGINS_ANEW.test(decoded.statement?.text ?? ''),
  );
  const own = block.slice(Math.max(anew, 0));
  // `BEGIN; LOCK t` has no status while it waits, but its wait is reported.
  return status === 'I' || own[0]?.reply === null ? [] : own;
}

/** An unlock whose key is written differently is taken to free the latest lock. */
function advisoryLocksOf(statements: readonly Exchange[]): Exchange[] {
  let held: { readonly key: string; readonly statement: Exchange }[] = [];
  for (const statement of statements) {
    const { text = '', parameters = [] } = statement.decoded.statement ?? {};
    const { reply } = statement;
    if (reply === null || reply.isError === true) continue;
    if (/pg_advisory_unlock_all|^\s*discard\s+all/i.test(text)) held = [];
    const calls = text.matchAll(/pg_(try_)?advisory_(un)?lock(?:_shared)?\s*\(([^)]*)\)/gi);
    for (const [, isTry, isUnlock, given = ''] of calls) {
      const key = given.replaceAll(/\$(\d+)/g, (_, n: string) => parameters[Number(n) - 1] ?? '');
      const result = reply.text();
      if (isUnlock === undefined) {
        const isTaken = result.startsWith('1 row') && (!isTry || result.endsWith('(t)'));
        if (isTaken) held.push({ key, statement });
      } else if (!result.endsWith('(f)')) {
        held.splice(
          held.findLastIndex((one) => one.key === key),
          1,
        );
      }
    }
  }
  return held.map(({ statement }) => statement);
}

/** The commands that Redis refuses under the fault `error-reply`. */
import { failsWith } from '../error-reply.ts';
import type { Client } from './client.ts';
import { ReplyError } from './reply.ts';
import type { Command } from './server.ts';

const BUSY =
  'BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.';
const OOM = "OOM command not allowed when used memory > 'maxmemory'.";

/** The commands of the stand-in that have the flag `denyoom` in Redis. */
// prettier-ignore
export const NEED_MEMORY: ReadonlySet<string> = new Set([
  'append', 'bitop', 'blmove', 'brpoplpush', 'copy', 'decr', 'decrby', 'getset',
  'hincrby', 'hincrbyfloat', 'hmset', 'hset', 'hsetnx', 'incr', 'incrby', 'incrbyfloat', 'linsert',
  'lmove', 'lpush', 'lpushx', 'lset', 'mset', 'msetnx', 'psetex', 'rpoplpush', 'rpush', 'rpushx',
  'sadd', 'sdiffstore', 'set', 'setbit', 'setex', 'setnx', 'setrange', 'sinterstore', 'sort',
  'sunionstore', 'xadd', 'xsetid', 'zadd', 'zdiffstore', 'zincrby', 'zinterstore', 'zrangestore',
  'zunionstore',
]);

/** Client libraries send the other commands by themselves, where no program could handle errors. */
const DATA_FLAGS: ReadonlySet<string> = new Set(['readonly', 'write', 'may_replicate']);

function refuse(needsMemory: boolean): void {
  if (needsMemory && failsWith('OOM')) throw new ReplyError(OOM);
  if (failsWith('BUSY')) throw new ReplyError(BUSY);
}

/** Throws if the fault hits a client's command. In a transaction, its queue needs memory too. */
export function refuseCommand({ queue }: Client, name: string, { flags }: Command): void {
  if (!flags.some((flag) => DATA_FLAGS.has(flag))) return;
  refuse(queue !== undefined || NEED_MEMORY.has(name));
}

/** Throws if the fault hits the EXEC of these commands. */
export function refuseTransaction(queue: readonly (readonly string[])[]): void {
  refuse(queue.some(([name = '']) => NEED_MEMORY.has(name.toLowerCase())));
}

/** Redis never stops a script for lack of memory once it has written. */
export class ScriptMemory {
  private isFull: boolean | undefined;

  /** For a script with flags, Redis decides before it begins. The fault spares it. */
  constructor(source: string) {
    if (source.startsWith('#!')) this.isFull = false;
  }

  /** Throws if the fault hits this write of the script. */
  admit(name: string): void {
    if (!NEED_MEMORY.has(name)) this.isFull = false;
    this.isFull ??= failsWith('OOM');
    if (this.isFull) throw new ReplyError(OOM);
  }
}

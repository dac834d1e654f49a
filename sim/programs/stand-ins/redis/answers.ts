/** Tells the simulator how Redis has answered each command. */
import { bridge, type Answer, type Bridge, type Refusal } from '../../node/bridge.ts';
import type { Client } from './client.ts';
import { sha1 } from './lua/redis-functions.ts';
import { isError, type Reply } from './reply.ts';
import type { Command, Server } from './server.ts';

/** Client libraries send these to learn what the server has, or whether it needs a password. */
const PROBES = /^(?:AUTH|CLIENT|CLUSTER|COMMAND|CONFIG|HELLO|INFO|MODULE|READONLY|SENTINEL|XINFO)$/;
/** The group or key exists already, or an earlier refusal has ended the transaction. */
const BY_DESIGN = /^(?:BUSYGROUP|BUSYKEY|EXECABORT|UNBLOCKED) /;
/** The server takes no commands now, or has lost what they need. */
const OF_SERVER = /^(?:BUSY|LOADING|MISCONF|NOGROUP|NOREPLICAS|NOSCRIPT|OOM|READONLY) /;
/** Programs rename a key in order to take it if it exists. */
const OF_CONDITION = /^ERR no such key/;
/** Redis has stopped or refused the script. Any other error is the script's own answer. */
const SCRIPT_FAILED = / script: \w{40}|^NOAUTH|^ERR (?:Error compiling|Number of|value is|wrong n)/;

const RUNS_SCRIPT = /^EVAL(?:SHA)?(?:_RO)?$/;
/** These store no value, so they cannot replace a write that does. */
const REMOVES = /^(?:DEL|UNLINK|P?EXPIRE(?:AT)?)$/;
const SHOWN_OF_HASH = 8;
const LONGEST_KEY = 200;
/** A part of a key with a digit, or a long one, is an id. A word before the id stays. */
const KEY_PART = /[^:/{}]+/g;
const ID = /\d|^.{20}/;
const WORD_BEFORE_ID = /^(?:[a-z]+[-_.])+|^[a-z]+(?=\d+$)/;

/** Does nothing on real Node, and for commands of the test, of a primary or of a stored file. */
export function noteCommand(
  { commands, isReplaying }: Server,
  { address, kind }: Client,
  args: readonly string[],
  reply: Reply,
): void {
  if (isReplaying || kind !== 'normal' || address === 'test') return;
  const name = (args[0] ?? '').toLowerCase();
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  const client = address.slice(0, address.lastIndexOf(':'));
  (bridge() as Bridge | undefined)?.noteAnswer(answerTo(client, command, args, reply));
}

export function answerTo(
  client: string,
  command: Command | undefined,
  args: readonly string[],
  reply: Reply,
): Answer {
  const name = (args[0] ?? '').toUpperCase();
  const refusal = isError(reply)
    ? { error: reply.text, cause: causeOf(name, reply.text), isProbe: PROBES.test(name) }
    : null;
  if (RUNS_SCRIPT.test(name)) {
    // Both ways to run a script are one statement, because a client tries its hash first.
    const [, script = '', keyCount, key = ''] = args;
    const hash = name.includes('SHA') ? script.toLowerCase() : sha1(script);
    const target = keyCount === '0' ? '' : formOf(key);
    const statement = `EVAL ${hash.slice(0, SHOWN_OF_HASH)}… ${target}`.trim();
    return { client, statement, target, action: 'script', refusal };
  }
  const keyAt = command?.keys[0] ?? 1;
  const target = keyAt === 0 ? '' : formOf(args[keyAt] ?? '');
  // The options of SET tell its uses apart. Other commands take lists of any length.
  const values = name === 'SET' ? ' ?'.repeat(Math.max(0, args.length - 2)) : '';
  const statement = `${name} ${target}${values}`.trim();
  return { client, statement, target, action: actionOf(name, command), refusal };
}

/** `job:*:result` for `job:17:result`. */
function formOf(key: string): string {
  return key
    .slice(0, LONGEST_KEY)
    .replaceAll(KEY_PART, (part) =>
      ID.test(part) ? `${WORD_BEFORE_ID.exec(part)?.[0] ?? ''}*` : part,
    );
}

function actionOf(name: string, command: Command | undefined): string | null {
  if (command === undefined) return null;
  if (REMOVES.test(name)) return 'remove';
  return command.flags.includes('write') ? 'write' : 'read';
}

function causeOf(name: string, error: string): Refusal['cause'] {
  if (PROBES.test(name) || BY_DESIGN.test(error)) return 'design';
  if (OF_SERVER.test(error)) return 'server';
  if (OF_CONDITION.test(error)) return 'condition';
  return RUNS_SCRIPT.test(name) && !SCRIPT_FAILED.test(error) ? 'design' : 'statement';
}

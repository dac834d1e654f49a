/**
 * Administrative requests: membership changes (dissertation §4) and leadership transfer (§3.10).
 * They arrive like client commands, are recognized by type, and never reach the state machine.
 */
import type { Command, NodeId } from '../../../sim/engine/index.ts';
import type { Change } from './configuration.ts';

/** `add`, `learn` and `remove` hold server names separated by spaces or commas. */
export type ChangeCommand =
  | {
      readonly type: 'change-membership';
      readonly add?: string;
      readonly learn?: string;
      readonly remove?: string;
      /** Forces a joint configuration. `auto` leaves it automatically; `explicit` waits. */
      readonly joint?: 'auto' | 'explicit';
    }
  | { readonly type: 'leave-joint'; readonly joint?: never };

export type TransferCommand = { readonly type: 'transfer-leadership'; readonly to: NodeId };

/** The administrative request types and their fields. */
export const administration: Readonly<Record<string, readonly string[]>> = {
  'change-membership': ['add', 'learn', 'remove', 'joint'],
  'leave-joint': [],
  'transfer-leadership': ['to'],
};

/** A user's command may have any type, such as `toString`. */
export function isAdministrative(type: string): boolean {
  return Object.hasOwn(administration, type);
}

const changeTypes: readonly Change['type'][] = ['add', 'learn', 'remove'];

/** The changes in a command, in this order: new voters, new learners, removals. */
export function changesOf(command: ChangeCommand): Change[] {
  const fields = command as Command;
  return changeTypes.flatMap((type) =>
    namesIn(fields[type]).map((server): Change => ({ type, server })),
  );
}

/** Validates an administrative request. Returns an error message, or null if it is valid. */
export function administrationProblem(command: Command, nodes: readonly NodeId[]): string | null {
  if (!isAdministrative(command.type)) return null;
  const fields = administration[command.type] ?? [];
  const unknown = Object.keys(command).find((name) => name !== 'type' && !fields.includes(name));
  if (unknown !== undefined) {
    const known = fields.length === 0 ? 'none' : fields.join(', ');
    return `${command.type} has no field "${unknown}" (fields: ${known})`;
  }
  const servers = [...changeTypes, 'to'].flatMap((field) => namesIn(command[field]));
  const stranger = servers.find((server) => !nodes.includes(server));
  if (stranger !== undefined) return `there is no node ${stranger}`;
  if (servers.length === 0 && command.type !== 'leave-joint') {
    return command.type === 'transfer-leadership'
      ? 'expected a target node, as in to: n3'
      : 'expected add, learn or remove with a node, as in add: n4';
  }
  const { joint } = command;
  if (joint === undefined || joint === 'auto' || joint === 'explicit') return null;
  return 'expected joint: auto or explicit';
}

function namesIn(words: unknown): NodeId[] {
  return typeof words === 'string' ? words.split(/[\s,]+/).filter((name) => name !== '') : [];
}

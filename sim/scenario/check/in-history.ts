/** Validates the scripted requests that count in the clients' history. */
import { SCRIPTED_COMMANDS } from '../../engine/index.ts';
import type { ProtocolEntry } from '../catalogue.ts';
import type { Scenario } from '../schema/scenario.ts';
import { inFull } from '../schema/clients.ts';
import type { Located } from './issues.ts';

const REGISTER_KEY = 'k1';
const NEEDS_QUORUM =
  'a client of this protocol needs equal answers of several nodes: remove in_history';

type Request = Readonly<Record<string, unknown>>;
type Items = readonly (object | string | null)[];

/** The check of a history would misread any other request, and accuse a correct protocol. */
export function checkInHistory(
  parts: { readonly faults: Items; readonly schedule: Items },
  workload: Scenario['workload'],
  entry: ProtocolEntry | undefined,
): Located[] {
  if (workload === undefined) return [];
  const { kind } = inFull(workload.operations);
  return (['faults', 'schedule'] as const).flatMap((section) =>
    parts[section].flatMap((item, i): Located[] => {
      const { request } = (item ?? {}) as { readonly request?: Request };
      if (request?.['in_history'] !== true) return [];
      const message = trustsNoNode(entry) ? NEEDS_QUORUM : problemOf(request, kind);
      return message === null ? [] : [{ path: [section, i, 'request'], at: 'value', message }];
    }),
  );
}

/** Clients sign their requests if nodes may lie. One node's answer then promises nothing. */
function trustsNoNode(entry: ProtocolEntry | undefined): boolean {
  return entry?.create([]).signsRequests === true;
}

function problemOf({ type, key }: Request, kind: string): string | null {
  const known = SCRIPTED_COMMANDS[kind];
  if (known === undefined)
    return `a history of the kind ${kind} takes no request: remove in_history`;
  if (!known.includes(type as string)) {
    return `a history of the kind ${kind} takes only these requests: ${known.join(', ')}`;
  }
  const isOtherRegister = kind === 'register' && key !== REGISTER_KEY;
  return isOtherRegister ? `the clients' register has the key ${REGISTER_KEY}: use that key` : null;
}

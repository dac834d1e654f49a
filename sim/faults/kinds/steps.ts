/** Steps of schedules and searches: heal, request, drop or duplicate a message, expire a timer. */
import { z } from 'zod';
import { describeCommand, type FaultAction } from '../../engine/index.ts';
import { requestField, nodeRef } from '../../support/values/index.ts';
import { byzantineFaultsEnd } from '../byzantine/format.ts';
import type { RequestFault } from '../fault.ts';
import { performExpire } from '../effects/clocks.ts';
import { performHeal } from '../effects/heal.ts';
import { performLose, performRepeat } from '../effects/one-message.ts';
import { performRequest } from '../effects/request.ts';
import { linkFaultsEnd, list, networkHeals, verb } from '../format.ts';
import { form, type Rows, type WrittenStep } from './row.ts';

export const stepKinds = {
  heal: {
    title: 'ends one family of faults, or all faults',
    ends: null,
    family: null,
    appliesTo: 'node',
    form: form(
      z
        .enum(['all', 'partitions', 'messages', 'nodes', 'clocks', 'disks', 'byzantine', 'liars'])
        .describe('Ends all faults of a kind; nodes that are down restart, paused ones resume.'),
      'nodes',
      (value) => ({ kind: 'heal', what: value === 'byzantine' ? 'liars' : value }),
    ),
    write: ({ what, keepsOffsets }) =>
      `heal ${what === 'liars' ? 'byzantine' : what}${keepsOffsets ? ' keep-offsets' : ''}`,
    perform: performHeal,
    text: healText,
    endedBy: null,
  },
  request: {
    title: 'a node receives a scripted client request',
    ends: null,
    family: null,
    appliesTo: 'node',
    form: form(
      z
        .object({
          node: nodeRef,
          type: z.string().min(1).describe('The command: put, get, append, cas, delete, …'),
          in_history: z
            .literal(true)
            .optional()
            .describe(
              "The request and its answer count in the clients' history, as a further client.",
            ),
          request_number: z
            .int()
            .min(0)
            .optional()
            .describe(
              'Its sequence number, if a lie quotes it. Default: the index of its event. ' +
                'It is raised to exceed that of the request before.',
            ),
          in_flight: z
            .literal(true)
            .optional()
            .describe('In a schedule: it arrives only by a step such as `deliver n1<-script put`.'),
        })
        .catchall(requestField)
        .describe(
          "A scripted request: { node: n1, type: put, key: x, value: '1' }. " +
            'It may be administrative: ' +
            "{ node: '{leader}', type: change-membership, add: n4, remove: n1 }.",
        ),
      'nodes',
      ({
        node,
        in_history: isInHistory,
        request_number: sequence,
        in_flight: isInFlight,
        ...command
      }) => ({
        kind: 'request',
        node,
        command: command as { type: string },
        ...(isInHistory && { isInHistory }),
        ...(sequence !== undefined && { sequence }),
        ...(isInFlight && { isInFlight }),
      }),
    ),
    write: writeRequest,
    perform: performRequest,
    text: (fault) => `client → ${fault.node}: ${describeCommand(fault.command)}`,
    endedBy: null,
  },
  lose: {
    title: 'one message in flight is lost',
    ends: null,
    family: 'messages',
    appliesTo: 'link',
    form: null,
    write: (fault) => `drop ${fault.message}`,
    perform: performLose,
    text: (fault) => `${messageText(fault.message)} is lost`,
  },
  repeat: {
    title: 'one message in flight is duplicated',
    ends: null,
    family: 'messages',
    appliesTo: 'message in flight',
    awaits: () => [{ effect: 'copy', place: '' }],
    form: null,
    write: (fault) => `duplicate ${fault.message}`,
    perform: performRepeat,
    text: (fault) => `${messageText(fault.message)} is duplicated`,
    need: 'a duplicated message',
  },
  expire: {
    title: 'one timer runs out early',
    ends: null,
    family: 'clocks',
    appliesTo: 'timer',
    form: null,
    write: ({ node, timer }) => `expire ${node} ${timer}`,
    perform: performExpire,
    text: ({ node, timer }) => `the ${timer} timer of ${node} runs out`,
    endedBy: null,
    need: 'a wrong clock',
  },
} satisfies Partial<Rows>;

/** `healed` lists, by family, what has ended. */
function healText(done: FaultAction): string | null {
  const classes = (done as { healed?: Readonly<Record<string, readonly string[]>> }).healed ?? {};
  const { partitions, messages, liars, clocks: set, disks, nodes } = classes;
  const clocksAfterHeal = done['keepsOffsets'] === true ? 'run normally' : 'are correct';
  const parts = [
    partitions === undefined ? null : networkHeals,
    messages === undefined ? null : linkFaultsEnd,
    liars === undefined ? null : byzantineFaultsEnd,
    set === undefined ? null : `the clocks ${clocksAfterHeal} again`,
    disks === undefined ? null : 'the disks are healthy again',
    nodes === undefined ? null : `${list(nodes)} ${verb(nodes.length, 'runs', 'run')} again`,
  ].filter((part) => part !== null);
  return parts.length === 0 ? null : parts.join('; ');
}

/** `the Vote from n1 to n2` */
function messageText(identity: string): string {
  const [, to, from, type] = /^(.+?)<-(.+?) ([^#]+)/.exec(identity) ?? [];
  return `the ${type} from ${from} to ${to}`;
}

/** Uses a mapping if a value would be misread in a string, such as digits or several words. */
function writeRequest(request: RequestFault): WrittenStep {
  const { node, command, isInHistory, sequence, isInFlight } = request;
  const { type, ...fields } = command;
  const marks = {
    ...(isInHistory && { in_history: true }),
    ...(sequence !== undefined && { request_number: sequence }),
    ...(isInFlight && { in_flight: true }),
  };
  if (Object.keys(marks).length > 0) return { request: { node, type, ...fields, ...marks } };
  const values = Object.values(fields);
  const isPlain = values.every(
    (value) =>
      typeof value === 'number' || (typeof value === 'string' && /^[a-z_][\w.-]*$/i.test(value)),
  );
  if (!isPlain) return { request: { node, type, ...fields } };
  const words = Object.entries(fields).map(([field, value]) => `${field}=${String(value)}`);
  return ['request', node, type, ...words].join(' ');
}

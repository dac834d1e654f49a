/** The kinds that a search injects only if `extra_faults` names them. */
import { z } from 'zod';
import { nodeRefs } from '../../support/values/index.ts';
import { performCutBroadcast } from '../effects/cut-broadcast.ts';
import { performPartition } from '../effects/partitions.ts';
import { list } from '../format.ts';
import { partitionKinds } from './partitions.ts';
import { form, type Rows } from './row.ts';

const oneWay = partitionKinds['one-way'];

export const extraKinds = {
  'cut-broadcast': {
    title: 'a node crashes between two sends of one step',
    ends: 'it restarts',
    family: 'nodes',
    appliesTo: 'broadcast',
    form: null,
    write: ({ node, sent }) => `cut-broadcast ${node} ${sent}`,
    perform: performCutBroadcast,
    text: ({ node, missed = [] }) => `${node} crashes before it has sent to ${list(missed)}`,
    endedBy: 'restart',
    need: 'a crash',
  },
  'lasting-cut': {
    title: 'messages are lost in one direction, and a quorum with sound links still owes progress',
    ends: oneWay.ends,
    family: 'partitions',
    appliesTo: 'link beside a quorum',
    awaits: (fault) => oneWay.awaits({ ...fault, kind: 'one-way' }),
    form: form(
      z
        .strictObject({
          from: nodeRefs.describe('The senders whose messages are lost.'),
          to: nodeRefs.describe('The receivers.'),
        })
        .describe(
          'Like `one-way`, but it does not excuse `liveness/core-makes-progress` while the links ' +
            'within some quorum are sound.',
        ),
      'links',
      (value) => ({ kind: 'lasting-cut', ...value }),
    ),
    write: ({ kind, ...value }) => ({ [kind]: value }),
    perform(world, fault) {
      const { done, undo } = performPartition(world, { ...fault, kind: 'one-way' });
      return { done: { ...done, kind: fault.kind }, undo };
    },
    text: ({ from, to }) => `from now on, messages from ${list(from)} to ${list(to)} are lost`,
  },
} satisfies Partial<Rows>;

/** Faults of machines and processes. */
import { z } from 'zod';
import { LONGEST_US } from '../../engine/index.ts';
import { duration, formatDuration, nodeRefs } from '../../support/values/index.ts';
import {
  performCrash,
  performDestroy,
  performKill,
  performPause,
  performRestart,
  performResume,
  performStop,
  performUpgrade,
  performWipe,
} from '../effects/nodes.ts';
import { placeText } from '../failpoint.ts';
import {
  anyNode,
  asVerb,
  atNodes,
  during,
  forGood,
  form,
  lasting,
  nodesForm,
  ofNodes,
  type Rows,
} from './row.ts';

/** The default grace period after SIGTERM, as for containers. */
const GRACE_MS = 10_000;

export const nodeKinds = {
  crash: {
    title: 'nodes lose power, and with it all data that is not synced to disk',
    ends: 'they restart',
    family: 'nodes',
    appliesTo: 'node',
    form: nodesForm('crash', 'These nodes lose power, and with it their unsynced writes.'),
    write: asVerb,
    perform: performCrash,
    text: (fault) => ofNodes('crashes', 'crash')(fault) + placeText(fault),
    endedBy: 'restart',
    need: 'a crash',
    random: {
      part: 'crashes',
      faults: (limit) => [lasting({ kind: 'crash', ...anyNode, limit }, 10_000, 5_000_000)],
    },
  },
  kill: {
    title: 'processes get SIGKILL; their machines keep written data and reset connections',
    ends: 'they restart',
    family: 'nodes',
    appliesTo: 'node',
    form: nodesForm(
      'kill',
      'Sends SIGKILL to these processes. Their machines keep written data and reset connections.',
    ),
    write: asVerb,
    perform: performKill,
    text: (fault) => ofNodes('is killed', 'are killed')(fault) + placeText(fault),
    endedBy: 'restart',
    need: 'a crash',
    random: {
      part: 'kills',
      faults: (limit) => [lasting({ kind: 'kill', ...anyNode, limit }, 10_000, 5_000_000)],
    },
  },
  stop: {
    title: 'processes get SIGTERM, and SIGKILL after the grace period',
    ends: 'they restart',
    family: 'nodes',
    appliesTo: 'node',
    form: form(
      z
        .union([
          nodeRefs.describe('These processes, with a grace period of 10 seconds.'),
          z.strictObject({
            nodes: nodeRefs,
            grace_ms: z
              .int()
              .min(0)
              .max(LONGEST_US / 1000)
              .default(GRACE_MS)
              .describe('Milliseconds between SIGTERM and SIGKILL. Default 10000.'),
            restart_after: duration
              .optional()
              .describe(
                'They restart after this time, or later once they have exited. Unlike `for`, ' +
                  'this does not shorten the grace period.',
              ),
          }),
        ])
        .describe('Sends SIGTERM to these processes: n1, or { nodes: n1, grace_ms: 500 }.'),
      'nodes',
      (value) => {
        if (!('nodes' in value)) return { kind: 'stop', nodes: value, graceUs: GRACE_MS * 1000 };
        const { nodes, grace_ms: graceMs, restart_after: restartUs } = value;
        return { kind: 'stop', nodes, graceUs: graceMs * 1000, ...(restartUs && { restartUs }) };
      },
    ),
    write: ({ nodes, graceUs, restartUs }) => {
      const restart = restartUs === undefined ? {} : { restart_after: formatDuration(restartUs) };
      return { stop: { nodes, grace_ms: graceUs / 1000, ...restart } };
    },
    aimed: {
      // With `for`, an early restart would kill the process, which the model may not allow.
      stop: ({ node, atUs, forUs: restartUs }) => [
        { atUs, fault: { kind: 'stop', nodes: [node], graceUs: GRACE_MS * 1000, restartUs } },
      ],
    },
    perform: performStop,
    text: ofNodes('receives SIGTERM', 'receive SIGTERM'),
    endedBy: 'restart',
    need: 'a crash',
  },
  upgrade: {
    title: 'processes are killed and start at once with the next version of their program',
    ends: null,
    family: 'nodes',
    appliesTo: 'version',
    form: nodesForm(
      'upgrade',
      'These processes are killed and start at once with the next version of their program.',
    ),
    write: asVerb,
    perform: performUpgrade,
    text: ofNodes('restarts with the next version', 'restart with the next version'),
    endedBy: null,
    need: 'an upgrade',
    random: { part: 'upgrades', faults: () => [lasting({ kind: 'upgrade', ...anyNode }, 0, 0)] },
  },
  restart: {
    title: 'nodes that are down start from their disks',
    ends: null,
    family: 'nodes',
    appliesTo: 'node',
    form: nodesForm('restart', 'Restarts these nodes from their disks, if they are down.'),
    write: asVerb,
    perform: performRestart,
    text: ofNodes('restarts', 'restart'),
    endedBy: null,
  },
  wipe: {
    title: 'nodes crash and lose their disks (amnesia)',
    ends: 'they restart with empty disks',
    family: 'nodes',
    appliesTo: 'node',
    form: nodesForm('wipe', 'These nodes stop, and their disks are empty afterwards (amnesia).'),
    write: asVerb,
    perform: performWipe,
    text: ofNodes('loses its disk', 'lose their disks'),
    endedBy: 'restart',
    need: 'a lost disk',
    aimed: { wipe: (aim) => during(aim, { kind: 'wipe', nodes: [aim.node] }) },
  },
  destroy: {
    title: 'machines are lost with their disks, and do not return',
    ends: 'empty machines replace them',
    family: 'nodes',
    appliesTo: 'node',
    form: nodesForm('destroy', 'These machines never return. With `for`, empty ones replace them.'),
    write: asVerb,
    perform: performDestroy,
    text: ofNodes('is destroyed, and does not return', 'are destroyed, and do not return'),
    endedBy: null,
    need: 'a lost disk',
    aimed: { destroy: (aim) => forGood(aim, { kind: 'destroy', nodes: [aim.node] }) },
  },
  pause: {
    title: 'nodes are paused; their messages and timers wait',
    ends: 'they resume and handle the waiting events in order',
    family: 'nodes',
    appliesTo: 'event',
    awaits: ({ nodes }) => atNodes('wait', nodes),
    form: nodesForm('pause', 'Pauses these nodes. Their messages and timers wait.'),
    write: asVerb,
    perform: performPause,
    text: ofNodes('is paused', 'are paused'),
    endedBy: 'resume',
    random: {
      part: 'pauses',
      faults: (limit) => [lasting({ kind: 'pause', ...anyNode, limit }, 10_000, 2_000_000)],
    },
  },
  resume: {
    title: 'paused nodes resume and handle the waiting events in order',
    ends: null,
    family: 'nodes',
    appliesTo: 'node',
    form: nodesForm('resume', 'Resumes these nodes, if they are paused.'),
    write: asVerb,
    perform: performResume,
    text: ofNodes('resumes', 'resume'),
    endedBy: null,
  },
} satisfies Partial<Rows>;

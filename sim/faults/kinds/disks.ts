/** Disk faults: one kind with several problems, and the corruption of a file. */
import { z } from 'zod';
import { duration, formatDuration, nodeRefs } from '../../support/values/index.ts';
import { endDiskFault, performCorrupt, performDisk } from '../effects/disks.ts';
import type { DiskFault } from '../fault.ts';
import { list, ms } from '../format.ts';
import { anyNode, atNodes, during, form, lasting, nodesForm, ofNodes } from './row.ts';
import type { Aim, Rows, TimedFault } from './row.ts';

/** What each problem acts on, and the effect by which it hits. */
const PROBLEMS = {
  'lying-fsync': { appliesTo: 'synced write', effect: 'lying-fsync' },
  'torn-write': { appliesTo: 'divisible write', effect: 'torn-write' },
  'lose-unsynced': { appliesTo: 'node', effect: null },
  'corrupt-entry': { appliesTo: 'stored bytes', effect: 'damage' },
  slow: { appliesTo: 'write', effect: 'slow' },
  full: { appliesTo: 'write', effect: 'full' },
  failing: { appliesTo: 'write', effect: 'failing' },
} as const;

export const diskProblems = Object.keys(PROBLEMS) as DiskFault['problem'][];

export const diskKinds = {
  disk: {
    title: 'disks fake fsync, tear or lose writes, corrupt an entry, slow down, fill up or fail',
    ends: 'the disk is healthy again; damaged or lost data is not restored',
    family: 'disks',
    appliesTo: ({ problem }: DiskFault) => PROBLEMS[problem].appliesTo,
    awaits({ problem, nodes }) {
      const { effect } = PROBLEMS[problem];
      return effect === null ? null : atNodes(effect, nodes);
    },
    form: form(
      z
        .strictObject({
          nodes: nodeRefs,
          problem: z
            .enum(diskProblems)
            .describe(
              'lying-fsync: fsync succeeds, but a crash loses the data; torn-write: the next ' +
                'crash leaves the last unsynced write half done; lose-unsynced: crash now, with ' +
                'unsynced writes lost; corrupt-entry: the stored log loses or corrupts an entry; ' +
                'slow: every sync takes longer; full: no sync completes, or programs get ENOSPC ' +
                'for new blocks; failing: no sync completes, and programs and classes get EIO.',
            ),
          by: duration.optional().describe('For slow: the time added to every sync.'),
        })
        .describe('Injects a fault into the disks of these nodes.'),
      'nodes',
      ({ by, ...value }) => ({ kind: 'disk', ...value, ...(by === undefined ? {} : { byUs: by }) }),
    ),
    write: (fault) => {
      const { nodes, problem, byUs } = fault;
      const by = byUs === undefined ? {} : { by: formatDuration(byUs) };
      return { disk: { nodes, problem, ...by } };
    },
    perform: performDisk,
    text: (fault) => diskText(fault.problem, list(fault.nodes), fault.byUs ?? 0),
    end: { perform: endDiskFault, text: () => 'the disk is healthy again' },
    need: 'a faulty disk',
    aimed: {
      disk: (aim) => {
        if (aim.holds)
          return during(aim, { kind: 'disk', nodes: [aim.node], problem: 'slow', byUs: aim.forUs });
        const problem = aim.variant & 1 ? 'full' : 'failing';
        return during(aim, { kind: 'disk', nodes: [aim.node], problem });
      },
      'torn-write': tornWrite,
    },
    random: {
      part: 'disks',
      faults: (limit) => [
        lasting({ kind: 'disk', ...anyNode, problem: 'slow', byUs: 20_000 }, 100_000, 3_000_000),
        lasting({ kind: 'disk', ...anyNode, problem: 'full' }, 100_000, 2_000_000),
        lasting({ kind: 'disk', ...anyNode, problem: 'lose-unsynced', limit }, 10_000, 5_000_000),
      ],
    },
  },
  corrupt: {
    title: 'processes are killed, and one of their files gets a flipped bit or is cut short',
    ends: 'they restart with the damaged file',
    family: 'nodes',
    appliesTo: 'stored bytes',
    awaits: ({ nodes }) => atNodes('damage', nodes),
    form: nodesForm('corrupt', 'Kills these processes, and damages one file of each.'),
    write: ({ nodes }) => ({ corrupt: nodes }),
    perform: performCorrupt,
    text: ofNodes('is killed, and its disk is damaged', 'are killed, and their disks are damaged'),
    endedBy: 'restart',
    need: 'a faulty disk',
    aimed: { corrupt: (aim) => during(aim, { kind: 'corrupt', nodes: [aim.node] }) },
  },
} satisfies Partial<Rows>;

/** A random crash rarely hits a short sync, so half of these faults slow the disk first. */
function tornWrite(aim: Aim): TimedFault[] {
  const { atUs, variant } = aim;
  const nodes = [aim.node];
  const byUs = variant & 1 ? Math.min(atUs, 500_000) : 0;
  const slow = { kind: 'disk', nodes, problem: 'slow', byUs } as const;
  return [
    ...(byUs === 0 ? [] : [{ atUs: atUs - byUs, forUs: byUs, fault: slow }]),
    { atUs, fault: { kind: 'disk', nodes, problem: 'torn-write' } },
    ...during(aim, { kind: 'crash', nodes }),
  ];
}

function diskText(problem: string, nodes: string, byUs: number): string {
  switch (problem) {
    case 'lying-fsync':
      return `the disk of ${nodes} acknowledges writes without storing them`;
    case 'torn-write':
      return `the next crash of ${nodes} will leave its last write half done`;
    case 'lose-unsynced':
      return `${nodes} crashes in the middle of its writes`;
    case 'corrupt-entry':
      return `the next crash of ${nodes} will damage its log`;
    case 'slow':
      return `the disk of ${nodes} takes ${ms(byUs)} longer for every write`;
    case 'failing':
      return `the disk of ${nodes} fails with I/O errors`;
    default:
      return `the disk of ${nodes} is full`;
  }
}

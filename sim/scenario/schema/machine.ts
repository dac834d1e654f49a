/** `machine`: the harsh behaviours of a real machine that programs meet without any fault. */
import { z } from 'zod';

/** `share`: the share of runs that have the behaviour, unless the scenario decides. */
export const machineBehaviours = {
  split_writes: {
    share: 0.5,
    description: 'One write to a TCP connection may arrive in several chunks.',
  },
  joined_writes: {
    share: 1,
    description: 'Several writes to a TCP connection may arrive as one chunk.',
  },
  late_chunks: {
    share: 0.25,
    description: 'The rest of a split write may be late, and a write may wait for the next one.',
  },
  // A search turns it on in the scenario of a run, so a stored run without the key stays the same.
  cut_writes: {
    share: 0,
    description: 'A crash or a partition may fall between two TCP segments of one write.',
  },
  retransmit_backoff: {
    share: 1,
    description:
      'After a partition, a stall or a crash, TCP retransmits only when its timer fires.',
  },
  proxied_ports: {
    share: 0.33,
    description:
      'While a process is down, its ports accept connections and close them, as behind a proxy.',
  },
  // A search turns it on, as it does `cut_writes`.
  new_pids: {
    share: 0,
    description:
      'A restarted process of the simulated Node.js has another pid, as under systemd or pm2. ' +
      'Otherwise it has pid 1 again, as in a container. A search tries both, except for Compose.',
  },
  // A search turns it on, as it does `cut_writes`.
  new_ports: {
    share: 0,
    description: 'A restarted process that binds port 0 gets another port than before.',
  },
  async_delays: {
    share: 0.5,
    description: 'Asynchronous calls of fs, crypto, zlib and dns take time and overlap.',
  },
  // Only the workload `replicas` draws it, so other tests keep their results.
  slow_storage: {
    share: 0,
    description:
      'From the end of the start-up until the duration is over, asynchronous calls of fs and ' +
      'requests to simulated services take hundreds of milliseconds.',
  },
  strict_sync: {
    share: 1,
    description:
      'A sync covers only its own file or directory, the end of a process syncs nothing, and a ' +
      'failed sync drops its pages.',
  },
  partial_write_back: {
    share: 0.75,
    description: 'A crash may keep any part of what was not synced.',
  },
  blocking_syncs: {
    share: 1,
    description: 'A sync of an executable blocks its own thread, while the others go on.',
  },
  // A start that runs share has these two, so with a smaller share it would be repeated more often.
  folder_order: {
    share: 1,
    description: 'An executable gets the names of a folder in the order of a hash.',
  },
  boot_clocks: {
    share: 1,
    description: 'The monotonic clock of an executable counts from the boot of its own machine.',
  },
  short_writes: {
    share: 0.5,
    description: "A socket or a disk that fills up takes only a part of an executable's write.",
  },
  interrupted_waits: {
    share: 0.5,
    description: 'After a pause, epoll_wait and some other calls of an executable fail with EINTR.',
  },
  interruptions: {
    share: 1,
    description:
      'A thread of an executable may pause for up to 2 ms at a lock, a channel, an access to ' +
      'memory or a system call.',
  },
} as const;

export type MachineBehaviour = keyof typeof machineBehaviours;

export const behaviourNames = Object.keys(machineBehaviours) as MachineBehaviour[];

/** Only a restarted process meets these, and only when it asks for the number. */
export const restartBehaviours: readonly MachineBehaviour[] = ['new_pids', 'new_ports'];

/** Only a user's Linux executables meet these. Real servers meet the first too. */
export const kernelBehaviours: readonly MachineBehaviour[] = [
  'blocking_syncs',
  'folder_order',
  'boot_clocks',
  'short_writes',
  'interrupted_waits',
  'interruptions',
];

/** An occurrence of `interruptions` is a site. With this added, it pauses at every visit. */
export const EVERY_VISIT = 2_000_000_000;
/** Among the sites of a host, it makes each pause stop all threads, which only shifts timing. */
export const ALL_THREADS = 4_000_000_000;

/** No single run draws these, and no shrink turns them off. */
export const fixedSettings = ['host_details', 'staggered_starts'] as const;

const setting = z.union(
  [
    z.boolean().describe('true: in every run. false: in none.'),
    z
      .record(
        z.string().describe('The name of a host.'),
        z.array(z.int().min(1).describe('The number of an occurrence, counted per process.')),
      )
      .describe('Only these occurrences. A shrink writes this form.'),
  ],
  { error: 'expected true or false' },
);

const settings = Object.fromEntries(
  behaviourNames.map((name) => [
    name,
    setting.optional().describe(machineBehaviours[name].description),
  ]),
) as Record<MachineBehaviour, z.ZodOptional<typeof setting>>;

const mapping = z.strictObject({
  ...settings,
  linux: z
    .boolean()
    .optional()
    .describe(
      'true: the behaviours have only the forms that Linux shows with ext4 and Ethernet. A ' +
        'shrink writes false if its failure does not occur with true.',
    ),
  staggered_starts: z
    .boolean()
    .optional()
    .describe(
      'true: the instances of a program start 3 ms apart, also after a fault. false: they ' +
        'start at the same time. A search tries both. Clients, services and Maelstrom nodes are ' +
        'never delayed.',
    ),
  spares_servers: z
    .boolean()
    .optional()
    .describe(
      'true: servers under test run like other servers, and only their exits are checked. ' +
        'Default: false, unless this mapping states every behaviour.',
    ),
  host_details: z
    .boolean()
    .optional()
    .describe("true: programs get the host's Math, whose last digit may differ between hosts."),
});

export const machineNames = ['harsh', 'linux', 'mild'] as const;

export type MachineName = (typeof machineNames)[number];

export const machineConfig = z
  .union([z.enum(machineNames), mapping], {
    error: `expected harsh, linux, mild, or true or false for each of ${behaviourNames.join(', ')}`,
  })
  .describe(
    'How harsh the machines of programs are. harsh (default): the seed decides which behaviours ' +
      'a run has. linux: the same, but only what Linux does with ext4 and Ethernet. mild: none. ' +
      'A mapping sets individual behaviours.',
  )
  .transform((value) => (value === 'linux' ? { linux: true } : value));

export type MachineConfig = z.output<typeof machineConfig>;

/** The behaviours of one run. */
export type MachinePlan = Readonly<Record<MachineBehaviour, z.output<typeof setting>>> & {
  readonly linux?: boolean;
  readonly staggered_starts?: boolean;
  readonly spares_servers?: boolean;
  readonly host_details?: boolean;
};

/** What the contracts allow and `machine: linux` leaves out. A run logs each occurrence. */
export type RareBehaviour =
  | {
      readonly code: 'split-segment';
      readonly from: string;
      readonly bytes: number;
      readonly cutAfter: number;
    }
  | { readonly code: 'proxied-port' }
  | {
      readonly code: 'lost-name' | 'reordered-names';
      /** As stories name it: `creation of /data/log`. */
      readonly change: string;
    }
  | { readonly code: 'rename-before-data'; readonly path: string };

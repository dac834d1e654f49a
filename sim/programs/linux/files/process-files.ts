/**
 * The texts in a process's folder of /proc, as in proc(5). It uses no memory and no processor
 * time there, because the real amounts would differ between runs. Its I/O is not counted.
 */
import { MILLISECOND, PAGE, SIG, USER } from '../abi.ts';
import { STACK_SIZE, STACK_TOP } from '../address-space.ts';
import { PROCESSORS, threadsOf, type Process, type Thread } from '../kernel.ts';
import { decodeText } from '../text.ts';

/** What a folder describes, and the thread that looks at it. */
export interface Subject {
  readonly reader: Thread;
  readonly process: Process;
  /** The id of the process, or of one of its threads. */
  readonly id: number;
}

const TICK = 10 * MILLISECOND;
const STAT_FIELDS = 52;
const DEFAULT_PRIORITY = 20;
const IO_COUNTERS = [
  'rchar',
  'wchar',
  'syscr',
  'syscw',
  'read_bytes',
  'write_bytes',
  'cancelled_write_bytes',
];

const threadOf = ({ reader, id }: Subject): Thread | undefined =>
  reader.kernel.threads.find((thread) => thread.id === id);

const nameOf = (subject: Subject): string => (threadOf(subject) ?? subject.process).name;

/** The first thread counts until the process is waited for. */
export const threadIdsOf = ({ reader, process }: Subject): number[] => [
  ...new Set([process.pid, ...threadsOf(reader.kernel, process).map(({ id }) => id)]),
];

function stateOf(subject: Subject): string {
  const waitsFor = threadOf(subject)?.waitsFor;
  if (waitsFor === undefined) return 'Z (zombie)';
  if (waitsFor === null) return 'R (running)';
  return waitsFor === 'disk' || waitsFor === 'vfork' ? 'D (disk sleep)' : 'S (sleeping)';
}

function stat(subject: Subject): string {
  const { parent, group, session, niceness, startedAt, status: end } = subject.process;
  const byNumber: Record<number, string | number> = {
    1: subject.id,
    2: `(${nameOf(subject)})`,
    3: stateOf(subject).charAt(0),
    4: parent?.pid ?? 1,
    5: group,
    6: session,
    // It has no terminal.
    8: -1,
    18: DEFAULT_PRIORITY + niceness,
    19: niceness,
    20: threadIdsOf(subject).length,
    22: Math.floor(startedAt / TICK),
    // Java finds the start of its stack here.
    28: STACK_TOP - PAGE,
    38: SIG.CHLD,
    52: end ?? 0,
  };
  return `${Array.from({ length: STAT_FIELDS }, (_, i) => byNumber[i + 1] ?? 0).join(' ')}\n`;
}

function status(subject: Subject): string {
  const { pid, parent, umask } = subject.process;
  const ids = `${USER}\t`.repeat(4).trim();
  const none = '0 kB'.padStart(11);
  const fields = {
    Name: nameOf(subject),
    Umask: umask.toString(8).padStart(4, '0'),
    State: stateOf(subject),
    Tgid: pid,
    Pid: subject.id,
    PPid: parent?.pid ?? 1,
    TracerPid: 0,
    Uid: ids,
    Gid: ids,
    VmPeak: none,
    VmSize: none,
    VmHWM: none,
    VmRSS: none,
    Threads: threadIdsOf(subject).length,
    Cpus_allowed_list: `0-${PROCESSORS - 1}`,
    voluntary_ctxt_switches: 0,
    nonvoluntary_ctxt_switches: 0,
  };
  return Object.entries(fields)
    .map(([name, value]) => `${name}:\t${value}\n`)
    .join('');
}

const textBetween = (process: Process, from: number, to: number): string =>
  process.status === null ? decodeText(process.memory.read(from, to - from)) : '';

/** A program sets its title by writing over its arguments, and on into its variables. */
function cmdline({ process }: Subject): string {
  const { args, env, end } = process.strings;
  const text = textBetween(process, args, env);
  return text.endsWith('\0') ? text : textBetween(process, args, end).replace(/\0.*/s, '\0');
}

const hex = (value: number): string => value.toString(16);

export const processFiles = new Map<string, (subject: Subject) => string>([
  ['cmdline', cmdline],
  ['comm', (subject) => `${nameOf(subject)}\n`],
  ['environ', ({ process }) => textBetween(process, process.strings.env, process.strings.end)],
  ['io', () => IO_COUNTERS.map((name) => `${name}: 0\n`).join('')],
  // The C library finds the main thread's stack here.
  [
    'maps',
    () => `${hex(STACK_TOP - STACK_SIZE)}-${hex(STACK_TOP)} rw-p 00000000 00:00 0 [stack]\n`,
  ],
  ['stat', stat],
  ['statm', () => '0 0 0 0 0 0 0\n'],
  ['status', status],
]);

/** What a program can ask about its machine, and the settings of a process. */
import { E, ints, SECOND, SIG, wordAt, words } from '../abi.ts';
import { uptimeOf } from '../choices.ts';
import { fail, refuse } from '../errors.ts';
import { MEMORY_KB } from '../files/made-up.ts';
import { expectFlags } from '../files/open-file.ts';
import { give, PROCESSORS, randomBytes, type Calls, type Thread } from '../kernel.ts';
import { decodeText, encodeText } from '../text.ts';
import { processOf } from './children.ts';

const PR = {
  SET_PDEATHSIG: 1,
  GET_PDEATHSIG: 2,
  GET_DUMPABLE: 3,
  SET_DUMPABLE: 4,
  SET_NAME: 15,
  GET_NAME: 16,
  CAPBSET_READ: 23,
  SET_NO_NEW_PRIVS: 38,
  GET_NO_NEW_PRIVS: 39,
  SET_THP_DISABLE: 41,
  GET_THP_DISABLE: 42,
  SET_VMA: 0x5356_4d41,
};
const [UTS_FIELD, NAME_SIZE, MOST_RANDOM_BYTES, ROBUST_LIST_SIZE] = [65, 16, 32 * 1024 * 1024, 24];
const [LAST_RESOURCE, UNLIMITED, ALL_PROCESSORS] = [15, -1, (1 << PROCESSORS) - 1];
const [SCHED_FIFO, SCHED_RR, PRIO_PROCESS, PRIO_USER] = [1, 2, 0, 2];
const [POLICIES, RESET_ON_FORK] = [[0, SCHED_FIFO, SCHED_RR, 3, 5], 1 << 30];
/** Registering for the expedited private barrier, with and without a sync of the cores, and it. */
const BARRIERS = 0b111_1000;
/** `ioprio_get` counts its kinds from here, in the order of `getpriority`. */
const IOPRIO_WHO_PROCESS = 1;
const LAST_CAPABILITY = 40;
const CAPABILITY_VERSIONS = [0x1998_0330, 0x2007_1026, 0x2008_0522];

export function setName(thread: Thread, name: string): void {
  thread.name = decodeText(encodeText(name).subarray(0, NAME_SIZE - 1));
  if (thread.id === thread.process.pid) thread.process.name = thread.name;
}

const amount = (limit: number) => (limit < 0 ? Infinity : limit);

/** Only the limit on descriptors is enforced. */
function limit(thread: Thread, pid: number, resource: number, wanted: number, old: number): number {
  const process = processOf(thread, pid);
  if (resource >>> 0 > LAST_RESOURCE) return E.INVAL;
  const before = process.limits[resource | 0] ?? [UNLIMITED, UNLIMITED];
  if (wanted !== 0) {
    const bytes = thread.process.memory.read(wanted, 16);
    const [soft, hard] = [wordAt(bytes), wordAt(bytes, 8)];
    if (amount(soft) > amount(hard)) return E.INVAL;
    if (amount(hard) > amount(before[1])) return E.PERM;
    process.limits = { ...process.limits, [resource | 0]: [soft, hard] };
  }
  return give(thread, old, words(...before));
}

function scheduled(thread: Thread, kind: number, id: number) {
  if (kind >>> 0 > PRIO_USER) fail(E.INVAL);
  return (kind | 0) === PRIO_PROCESS
    ? processOf(thread, id)
    : refuse('the priority of a group or a user', E.INVAL);
}

const isRealTime = (policy: number) =>
  POLICIES.includes(policy | 0)
    ? [SCHED_FIFO, SCHED_RR].includes(policy | 0)
    : refuse(`the scheduling policy ${policy | 0}`, E.INVAL);

export const systemCalls = {
  sched_getscheduler: () => 0,
  /** A node has no capabilities. The header begins with the version, and the first has one set. */
  capget(thread, header, to) {
    const version = thread.process.memory.readInt(header);
    if (CAPABILITY_VERSIONS.includes(version))
      return give(thread, to, Buffer.alloc(version === CAPABILITY_VERSIONS[0] ? 12 : 24));
    return give(thread, header, ints(CAPABILITY_VERSIONS[2] as number), to === 0 ? 0 : E.INVAL);
  },
  set_robust_list: (_thread, _list, size) => (size === ROBUST_LIST_SIZE ? 0 : E.INVAL),
  /** One thread runs at a time, so there is nothing to order. */
  membarrier: ({ call }, command) => {
    expectFlags(command, BARRIERS);
    expectFlags(call[2] as number, 0);
    return (command | 0) === 0 ? BARRIERS : 0;
  },
  getrandom(thread, to, length, flags) {
    expectFlags(flags, 7);
    const count = Math.min(length, MOST_RANDOM_BYTES);
    return give(thread, to, randomBytes(thread.kernel, count), count);
  },
  sched_getaffinity: (thread, _pid, size, to) =>
    size >>> 0 < 8 || size % 8 !== 0 ? E.INVAL : give(thread, to, words(ALL_PROCESSORS), 8),
  sched_setaffinity: ({ process }, _pid, _size, set) =>
    (process.memory.readInt(set) & ALL_PROCESSORS) === 0 ? E.INVAL : 0,
  sched_getparam: (thread, _pid, to) => give(thread, to, ints(0)),
  sched_setparam: ({ process }, _pid, from) => (process.memory.readInt(from) === 0 ? 0 : E.INVAL),
  sched_get_priority_min: (_thread, policy) => (isRealTime(policy) ? 1 : 0),
  sched_get_priority_max: (_thread, policy) => (isRealTime(policy) ? 99 : 0),
  /** Priorities do not change the order of threads: Linux promises none. */
  sched_setscheduler: (_thread, _pid, policy) => (isRealTime(policy & ~RESET_ON_FORK) ? E.PERM : 0),
  getpriority: (thread, kind, id) => 20 - scheduled(thread, kind, id).niceness,
  setpriority(thread, kind, id, niceness) {
    if ((niceness | 0) < 0) return E.ACCES;
    scheduled(thread, kind, id).niceness = Math.min(niceness | 0, 19);
    return 0;
  },
  /** Nothing can set it, so it is the default. */
  ioprio_get(thread, kind, id) {
    scheduled(thread, kind - IOPRIO_WHO_PROCESS, id);
    return 0;
  },
  getcpu: (thread, core, node) => give(thread, core, ints(0)) + give(thread, node, ints(0)),
  getrlimit: (thread, resource, to) => limit(thread, 0, resource, 0, to),
  setrlimit: (thread, resource, wanted) => limit(thread, 0, resource, wanted, 0),
  prlimit64: limit,
  getrusage: (thread, who, to) =>
    Math.abs(who | 0) > 1 ? E.INVAL : give(thread, to, Buffer.alloc(144)),
  sysinfo(thread, to) {
    const [uptime, memory] = [Math.floor(uptimeOf(thread.kernel) / SECOND), MEMORY_KB * 1024];
    return give(thread, to, words(uptime, 0, 0, 0, memory, memory / 2, 0, 0, 0, 0, 1, 0, 0, 1));
  },
  uname(thread, to) {
    const fields = ['Linux', thread.kernel.options.id, '6.1.0', '#1', 'x86_64', ''];
    return give(
      thread,
      to,
      Buffer.concat(fields.map((text) => Buffer.concat([Buffer.from(text)], UTS_FIELD))),
    );
  },
  prctl(thread, option) {
    const { process } = thread;
    const value = thread.call[2] as number;
    switch (option | 0) {
      case PR.SET_PDEATHSIG:
        if (value >>> 0 > SIG.LAST) return E.INVAL;
        process.orphanSignal = value | 0;
        return 0;
      case PR.GET_PDEATHSIG:
        return give(thread, value, ints(process.orphanSignal));
      case PR.SET_DUMPABLE:
        if (value !== 0 && value !== 1) return E.INVAL;
        process.isDumpable = value === 1;
        return 0;
      case PR.GET_DUMPABLE:
        return Number(process.isDumpable);
      case PR.SET_NO_NEW_PRIVS:
        if (value !== 1) return E.INVAL;
        process.hasNoNewPrivileges = true;
        return 0;
      case PR.GET_NO_NEW_PRIVS:
        return Number(process.hasNoNewPrivileges);
      case PR.SET_NAME:
        setName(thread, process.memory.readString(value));
        return 0;
      case PR.GET_NAME:
        return give(thread, value, Buffer.concat([encodeText(thread.name)], NAME_SIZE));
      case PR.CAPBSET_READ:
        return value >>> 0 > LAST_CAPABILITY ? E.INVAL : 1;
      // Linux can be built without huge pages and without names for mappings.
      case PR.SET_THP_DISABLE:
      case PR.GET_THP_DISABLE:
      case PR.SET_VMA:
        return E.INVAL;
      default:
        return refuse(`option ${option | 0} of the system call prctl`, E.INVAL);
    }
  },
} satisfies Calls;

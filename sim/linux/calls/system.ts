/** What a program can ask about its machine, and the calls that need no state. */
import { E, ints, SECOND, USER, words } from '../abi.ts';
import { STACK_SIZE } from '../address-space.ts';
import { MEMORY_KB } from '../files/made-up.ts';
import { MOST_DESCRIPTORS } from '../files/open-file.ts';
import { give, PROCESSORS, randomBytes, type Calls, type Thread } from '../kernel.ts';

const [RLIMIT_STACK, RLIMIT_NOFILE, UNLIMITED] = [3, 7, -1];
const [PR_SET_NAME, UTS_FIELD, MOST_RANDOM_BYTES] = [15, 65, 32 * 1024 * 1024];

function giveLimit(thread: Thread, resource: number, to: number): number {
  const limit =
    { [RLIMIT_STACK]: STACK_SIZE, [RLIMIT_NOFILE]: MOST_DESCRIPTORS }[resource | 0] ?? UNLIMITED;
  return give(thread, to, words(limit, limit));
}

const always = (result: number, names: string): Calls =>
  Object.fromEntries(names.split(' ').map((name) => [name, () => result]));

export const systemCalls = {
  ...always(USER, 'getuid geteuid getgid getegid'),
  // Advice and settings that change nothing that a program can see here.
  ...always(0, 'set_robust_list setrlimit fadvise64 mlock munlock membarrier getgroups'),
  ...always(0, 'sched_setaffinity sched_getscheduler setpriority'),
  // Older kernels lack these, so their callers have another way.
  ...always(E.NOSYS, 'clone3 rseq statx io_uring_setup pkey_alloc close_range pidfd_open'),
  ...always(E.NOSYS, 'get_mempolicy copy_file_range renameat2'),
  getrandom(thread, to, length) {
    const count = Math.min(length, MOST_RANDOM_BYTES);
    return give(thread, to, randomBytes(thread.kernel, count), count);
  },
  sched_getaffinity: (thread, _pid, _size, to) => give(thread, to, words((1 << PROCESSORS) - 1), 8),
  getcpu: (thread, core, node) => give(thread, core, ints(0)) + give(thread, node, ints(0)),
  getrlimit: giveLimit,
  prlimit64: (thread, _pid, resource, _wanted, to) => giveLimit(thread, resource, to),
  getrusage: (thread, _who, to) => give(thread, to, Buffer.alloc(144)),
  sysinfo(thread, to) {
    const [uptime, memory] = [Math.floor(thread.kernel.now / SECOND), MEMORY_KB * 1024];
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
  prctl: (_thread, option) => (option === PR_SET_NAME ? 0 : E.INVAL),
} satisfies Calls;

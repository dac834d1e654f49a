/** How far each system call is supported. The manual's table is generated from this one. */

const MODELLED = `
  accept accept4 alarm brk capget chdir chown clock_getres close dup dup2 dup3 epoll_create
  epoll_create1 epoll_ctl epoll_pwait epoll_pwait2 epoll_wait eventfd eventfd2 exit exit_group
  fchdir fchown fchownat fork ftruncate getcwd getegid geteuid getgid getgroups getpeername
  getpgid getpgrp getpid getppid getrandom getresgid getresuid getrlimit getsid getsockname gettid
  gettimeofday getuid lchown link linkat lseek membarrier mkdir mkdirat mprotect munmap nanosleep
  pause pipe poll ppoll pread64 preadv pselect6 pwrite64 pwritev read readlink readlinkat
  readv rename renameat rmdir rt_sigaction rt_sigpending rt_sigprocmask rt_sigreturn rt_sigsuspend
  rt_sigtimedwait sched_get_priority_max sched_get_priority_min sched_yield select sendfile
  set_tid_address setpgid setsid shutdown signalfd signalfd4 socketpair symlink
  symlinkat time timer_delete timer_getoverrun timer_gettime timerfd_gettime truncate umask uname
  unlink unlinkat vfork wait4 waitid write writev getdents64 flock sched_setparam setgid setregid
  setresgid setresuid setreuid setuid setgroups`;
const ABSENT = `
  clone3 copy_file_range get_mempolicy io_uring_setup memfd_create openat2 pidfd_open pkey_alloc
  rseq set_mempolicy statx`;

/** The caveat of `partial` names what the model lacks, and that of `simplified` what differs. */
const CAVEATS = {
  modelled: { [MODELLED]: '' },
  partial: {
    mmap:
      'refused: `MAP_32BIT`, `MAP_DROPPABLE`. Inconclusive: a shared file at a fixed address; ' +
      'a store to a page that is mapped twice',
    mremap: 'refused: `MREMAP_DONTUNMAP`. Inconclusive: uncommon changes to the mapping of a file',
    madvise: 'inconclusive: `MADV_REMOVE` on a file. Hints and `MADV_DONTFORK` have no effect',
    'shmget shmat shmdt shmctl':
      'refused: a given address; `SHM_EXEC`; commands but `IPC_STAT` and `IPC_RMID`. A segment ' +
      "has no times or last process, its mode forbids nothing, and it ends with the node's program",
    'semget semop semtimedop semctl':
      'refused: the commands that list all sets. The mode of a set forbids nothing, its owner ' +
      "stays, and it ends with the node's program",
    pipe2: 'refused: a pipe of packets',
    clone: 'refused: namespaces; processes that share memory, descriptors or signal handlers',
    execve: 'inconclusive: an executable that the node has written',
    futex: 'refused: futexes with priorities. Inconclusive: locking one all the same',
    'kill tkill tgkill rt_sigqueueinfo':
      'inconclusive: a signal that stops a process, or is for process 1',
    'getitimer setitimer timer_create timerfd_create': 'refused: timers of processor time',
    'fcntl arch_prctl': 'refused: uncommon commands',
    prctl: 'refused: uncommon options. `PR_SET_PDEATHSIG` waits for the whole parent to end',
    ioctl: 'refused: uncommon requests. Inconclusive: those that may change or flush a file',
    fallocate: 'inconclusive: inserting and collapsing a range',
    close_range: 'refused: `CLOSE_RANGE_UNSHARE`',
    renameat2: 'inconclusive: flags other than `RENAME_NOREPLACE`',
    'preadv2 pwritev2': 'inconclusive: flags other than `RWF_NOWAIT`, `RWF_DSYNC` and `RWF_SYNC`',
    io_submit:
      'inconclusive: polls, priorities, pipes and sockets; `RWF_NOWAIT` for a buffered write',
    'getpriority ioprio_get': 'refused: the priority of a group or a user',
    'socket bind connect': 'refused: SCTP, and families other than IP, Unix and routing netlink',
    'sendto sendmsg sendmmsg':
      'refused: urgent data; `MSG_FASTOPEN`; `MSG_PROBE`; control data but `SCM_RIGHTS` and ' +
      'packet information. Inconclusive: broadcast and multicast',
    'recvfrom recvmsg': 'refused: urgent data',
  },
  simplified: {
    'open openat creat': 'a node may read and write any file, whatever its mode',
    'access faccessat faccessat2 chmod fchmod fchmodat': 'a mode forbids no read or write',
    'stat fstat lstat newfstatat utimensat utimes futimesat': 'times are whole milliseconds',
    'getxattr lgetxattr fgetxattr listxattr llistxattr flistxattr': 'always `EOPNOTSUPP`',
    'fsync fdatasync msync sync syncfs': 'syncs end in the order in which they began',
    'statfs fstatfs sysinfo getrusage times mincore getcpu': 'the figures are made up',
    'readahead fadvise64 sync_file_range mlock munlock mlockall munlockall': 'no effect',
    'setpriority sched_setscheduler sched_setaffinity': 'no effect on the order of threads',
    'sched_getscheduler sched_getparam sched_getaffinity': 'always the default',
    'setrlimit prlimit64': 'only the limit on descriptors is enforced',
    set_robust_list: 'a robust mutex does not notice that its owner has ended',
    clock_gettime: 'processor time is the monotonic time',
    'clock_nanosleep timer_settime timerfd_settime': 'a jump of the clock changes no wait',
    sigaltstack: '`SS_AUTODISARM` is `EINVAL`, as in older kernels',
    'io_setup io_getevents io_destroy':
      'a request completes at once, or when its sync ends; the queue has no limit, and no ring',
    listen: 'the queue has no limit',
    'getsockopt setsockopt': 'some options have no effect; an unknown one is refused',
    recvmmsg: 'it waits only for its first message',
  },
  refused: {
    splice: '`EINVAL`, as for files that do not support it',
    'setxattr lsetxattr fsetxattr': '`EOPNOTSUPP`, as on a file system without attributes',
  },
  absent: { [ABSENT]: '`ENOSYS`, as in older kernels; runtimes fall back on other calls' },
};

export const support = Object.entries<Record<string, string>>(CAVEATS).flatMap(([level, rows]) =>
  Object.entries(rows).map(([all, caveat]) => ({ level, names: all.trim().split(/\s+/), caveat })),
);

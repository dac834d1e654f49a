/** The numbers and byte layouts of Linux x64 that several calls share. */

/** Error numbers, negated as a call returns them. */
// prettier-ignore
export const E = {
  PERM: -1, NOENT: -2, SRCH: -3, INTR: -4, IO: -5, NXIO: -6, NOEXEC: -8, BADF: -9, CHILD: -10,
  AGAIN: -11, NOMEM: -12, ACCES: -13, FAULT: -14, BUSY: -16, EXIST: -17, XDEV: -18, NODEV: -19,
  ISDIR: -21, INVAL: -22, MFILE: -24, NOTTY: -25, NOSPC: -28, SPIPE: -29, ROFS: -30, PIPE: -32,
  RANGE: -34, DEADLK: -35, NAMETOOLONG: -36, NOSYS: -38, NOTEMPTY: -39, LOOP: -40, NOTSOCK: -88,
  DOM: -33, DESTADDRREQ: -89, MSGSIZE: -90, PROTOTYPE: -91, NOPROTOOPT: -92, PROTONOSUPPORT: -93,
  SOCKTNOSUPPORT: -94, OPNOTSUPP: -95, AFNOSUPPORT: -97, ADDRINUSE: -98, ADDRNOTAVAIL: -99,
  NETUNREACH: -101, CONNABORTED: -103, CONNRESET: -104, ISCONN: -106, NOTCONN: -107, TIMEDOUT: -110,
  CONNREFUSED: -111, ALREADY: -114, INPROGRESS: -115, NOTDIR: -20, TOOBIG: -7, FBIG: -27, IDRM: -43,
} as const;

// prettier-ignore
export const SIGNALS = [
  '', 'SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGILL', 'SIGTRAP', 'SIGABRT', 'SIGBUS', 'SIGFPE', 'SIGKILL',
  'SIGUSR1', 'SIGSEGV', 'SIGUSR2', 'SIGPIPE', 'SIGALRM', 'SIGTERM', 'SIGSTKFLT', 'SIGCHLD',
  'SIGCONT', 'SIGSTOP', 'SIGTSTP', 'SIGTTIN', 'SIGTTOU', 'SIGURG', 'SIGXCPU', 'SIGXFSZ',
  'SIGVTALRM', 'SIGPROF', 'SIGWINCH', 'SIGIO', 'SIGPWR', 'SIGSYS',
];
// prettier-ignore
export const SIG = {
  QUIT: 3, ILL: 4, TRAP: 5, ABRT: 6, BUS: 7, FPE: 8, KILL: 9, SEGV: 11, PIPE: 13, ALRM: 14,
  TERM: 15, CHLD: 17, CONT: 18, STOP: 19, TSTP: 20, TTIN: 21, TTOU: 22, URG: 23, WINCH: 28,
  LAST: 64,
} as const;

/** Flags of `open`. */
// prettier-ignore
export const O = {
  RDONLY: 0, WRONLY: 1, RDWR: 2, ACCMODE: 3, CREAT: 0x40, EXCL: 0x80, TRUNC: 0x200, APPEND: 0x400,
  NONBLOCK: 0x800, DSYNC: 0x1000, DIRECTORY: 0x1_0000, NOFOLLOW: 0x2_0000, CLOEXEC: 0x8_0000,
  DIRECT: 0x4000, SYNC: 0x10_1000, PATH: 0x20_0000, TMPFILE: 0x40_0000, NOCTTY: 0x100,
  ASYNC: 0x2000, LARGEFILE: 0x8000, NOATIME: 0x4_0000,
} as const;

// prettier-ignore
export const AT = {
  FDCWD: -100, NOFOLLOW: 0x100, REMOVEDIR: 0x200, EACCESS: 0x200, FOLLOW: 0x400,
  NO_AUTOMOUNT: 0x800, EMPTY_PATH: 0x1000, SYNC_TYPE: 0x6000,
} as const;
// prettier-ignore
export const POLL = {
  IN: 1, OUT: 4, ERR: 8, HUP: 0x10, NVAL: 0x20, RDNORM: 0x40, WRNORM: 0x100, RDHUP: 0x2000,
} as const;
/** The kinds of file in `st_mode`. */
// prettier-ignore
export const S = {
  FIFO: 0o01_0000, CHR: 0o02_0000, DIR: 0o04_0000, REG: 0o10_0000, LNK: 0o12_0000, SOCK: 0o14_0000,
} as const;
/** The key, flags and commands that System V segments and semaphores share. */
export const IPC = {
  PRIVATE: 0,
  CREAT: 0o1000,
  EXCL: 0o2000,
  NOWAIT: 0o4000,
  RMID: 0,
  SET: 1,
  STAT: 2,
};
export const PROT = { READ: 1, WRITE: 2, EXEC: 4 } as const;
// prettier-ignore
export const MAP = {
  SHARED: 1, PRIVATE: 2, FIXED: 0x10, ANONYMOUS: 0x20, LOW: 0x40, NORESERVE: 0x4000,
  SYNC: 0x8_0000, FIXED_NOREPLACE: 0x10_0000, GROWSDOWN: 0x100, DENYWRITE: 0x800,
  EXECUTABLE: 0x1000, LOCKED: 0x2000, POPULATE: 0x8000, NONBLOCK: 0x1_0000, STACK: 0x2_0000,
  HUGETLB: 0x4_0000, HUGE_SIZE: 0x3f << 26,
} as const;

export const allOf = (flags: Readonly<Record<string, number>>): number =>
  Object.values(flags).reduce((all, flag) => all | flag);

export const PAGE = 4096;
/** In nanoseconds. */
export const [MICROSECOND, MILLISECOND, SECOND] = [1e3, 1e6, 1e9];
/** The user and the group of every process. */
export const USER = 1000;

export const roundUp = (value: number, unit: number): number => Math.ceil(value / unit) * unit;

export const HIGH = 0x1_0000_0000;

/** A 64-bit word as a number. Addresses and nanoseconds fit in its 53 bits. */
export const wordAt = (bytes: Buffer, offset = 0): number =>
  bytes.readUInt32LE(offset) + bytes.readInt32LE(offset + 4) * HIGH;

export function setWord(bytes: Buffer, offset: number, value: number): void {
  bytes.writeUInt32LE(value >>> 0, offset);
  bytes.writeInt32LE(Math.floor(value / HIGH), offset + 4);
}

export function words(...values: readonly number[]): Buffer {
  const bytes = Buffer.allocUnsafe(8 * values.length);
  values.forEach((value, i) => setWord(bytes, 8 * i, value));
  return bytes;
}

export function ints(...values: readonly number[]): Buffer {
  const bytes = Buffer.allocUnsafe(4 * values.length);
  values.forEach((value, i) => bytes.writeInt32LE(value | 0, 4 * i));
  return bytes;
}

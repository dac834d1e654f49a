/** Finds the places in an executable at which a change of threads is likely to matter. */
import { finish, mixString } from '../../../engine/index.ts';
import type { Untrapped } from '../../machine/index.ts';
import { PROT } from '../abi.ts';
import { readElf, type Bytes } from '../elf.ts';
import { demangled, functionsIn, pointersIn } from '../symbols.ts';
import { instructionsOf, type Instruction, type Operand } from './decode.ts';

export interface Site {
  /** It does not depend on addresses, so it survives most edits of the program. */
  readonly id: number;
  readonly address: number;
  readonly firstByte: number;
  readonly inFunction: string;
  /** Such as `before pthread_mutex_lock`. */
  readonly operation: string;
  /** The operation is the instruction before it. */
  readonly isAfter: boolean;
  /** It is a plain access to memory. There are many, and most are harmless. */
  readonly isPlain: boolean;
  /** What the instruction reads before the pause and writes after it. */
  readonly split: Operand | null;
}

export type NoTraps = Untrapped['why'];

const anyOf = (...parts: RegExp[]) => new RegExp(parts.map(({ source }) => source).join('|'));

const GO_PACKAGES =
  'archive bufio bytes cmp compress context crypto database debug embed encoding errors expvar ' +
  'flag fmt go hash html image internal io iter log math mime net os path reflect regexp runtime ' +
  'maps slices sort strconv strings sync syscall text time type unicode unique vendor weak';
/** A module such as `go.etcd.io/raft` only begins like a standard package. */
const GO_DOMAIN = /[a-z]+(?:\.[a-z\d-]+)+\//.source;
const GO_LIBRARY = new RegExp(
  `^(?!runtime\\.mapassign|${GO_DOMAIN})` +
    `(?:${GO_PACKAGES.replaceAll(' ', '|')})[./:]|^[^.]*$|protobuf|\\.abi0$`,
);
/** The rest of Rust's and C++'s libraries stays, because the user's code is inlined into it. */
const LIBRARY = anyOf(
  /^<?(?:_(?!GLOBAL__N)|gimli|addr2line|miniz_oxide|rustc_demangle|object::)/,
  /^<?(?:serde|hashbrown|memchr)/,
  /^<?(?:core|alloc)::(?:fmt|str|num|slice|raw_vec|string|unicode)/,
  /backtrace_rs|io::stdio|^(?:malloc|calloc|realloc|free)$/,
);
/** A thread is interrupted before the calls of the first kind, and after those of the second. */
const ACQUIRES = anyOf(
  /^sync(?:\/atomic)?\.\(\*(?!Pool).*\)\.(?!R?Unlock)[A-Z]\w*$/,
  // The methods of `sync.Map` are inlined, and call these.
  /^internal\/sync\.\(\*HashTrieMap.*\)\.[A-Z]\w*$/,
  /^runtime\.(?:chansend|chanrecv|closechan|select(?:go|nb)|mapassign|mapdelete)/,
  /^_*(?:pthread_(?:mutex|rwlock|spin)|mtx)_(?:try|timed|clock)?(?:rd|wr)?lock$/,
  /^_*(?:pthread_cond|cnd|sem)_(?:\w*wait|signal|broadcast|post)$/,
  /(?:[mM]utex|RwLock|Condvar|condition_variable).*::(?:try_)?(?:lock|read|write|wait|notify_\w+)$/,
  /(?:Condvar|Sender|Receiver|Atomic).*::(?:try_)?(?:wait_\w+|send|recv|load|store)$/,
  /^std::(?:lock_guard|unique_lock|scoped_lock)/,
);
const RELEASES = anyOf(
  /^sync\..*\.(?:R?Unlock|Done)$|^runtime\.(?:newproc|chansend1|chanrecv[12]|closechan|selectgo)$/,
  /^_*(?:(?:pthread_\w+|mtx)_unlock|pthread_create|thrd_create|sem_post)$/,
  /drop_in_place<[\w:]*Guard<|::spawn$/,
);
/** The stepper passes a trap with a single step, which these would notice or outlast. */
const CANNOT_STEP =
  /^(?:Sys|Int|Ud|Hlt|Pushf|Popf|Rdtsc|Cpuid|(?:Movs|Stos|Cmps|Scas|Lods)[bwdq]$)/;
/** An entry of the procedure linkage table is a jump, with or without `endbr64` and `bnd`. */
const STUB_SIZES = [6, 10, 11];
const R11 = 11;

export const siteId = (name: string): number => (finish(mixString(1, name)) >>> 2) + 1;

/** In ascending order. A packed executable has no symbols, like a stripped one. */
export function sitesIn(file: Bytes): Site[] | NoTraps {
  const elf = readElf(file);
  const functions = functionsIn(file).filter(({ size }) => size > 0);
  if ('problem' in elf || functions.length === 0) return 'stripped';
  const segments = elf.segments.filter(({ protection }) => (protection & PROT.EXEC) !== 0);
  if (segments.some(({ protection }) => (protection & PROT.WRITE) !== 0)) return 'self-modifying';
  const parts = segments.map((one) => ({ ...one, bytes: file.read(one.offset, one.fileSize) }));
  const codeAt = (at: number, size: number) => {
    const part = parts.find(
      ({ address, fileSize }) => at >= address && at + size <= address + fileSize,
    );
    return part?.bytes.subarray(at - part.address, at - part.address + size) ?? Buffer.alloc(0);
  };
  const names = new Map(functions.map(({ start, name }) => [start, demangled(name())]));
  const has = (start: string) => [...names.values()].some((name) => name.startsWith(start));
  const [library, isRust] = [has('runtime.newproc') ? GO_LIBRARY : LIBRARY, has('core::panicking')];
  for (const [address, to] of pointersIn(file))
    names.set(address, typeof to === 'string' ? demangled(to) : (names.get(to) ?? ''));
  const nameAt = (address: number): string => {
    if (!names.has(address)) {
      const stub = STUB_SIZES.flatMap((size) => instructionsOf(codeAt(address, size), address));
      names.set(address, names.get(stub.find(({ flow }) => flow === 'jump')?.target ?? -1) ?? '');
    }
    return names.get(address) as string;
  };

  const sites: Site[] = [];
  const counts = new Map<string, number>();
  let end = 0;
  for (const { start, size } of functions.toSorted((a, b) => a.start - b.start)) {
    const [inFunction, code] = [nameAt(start), codeAt(start, size)];
    if (start < end || code.length === 0 || library.test(inFunction)) continue;
    end = start + size;
    const calleeAt = (target: number) =>
      target < start || target >= start + size ? nameAt(target) : '';
    for (const place of placesAmong(
      instructionsOf(code, start),
      calleeAt,
      sharedIn(inFunction, isRust),
    )) {
      const name = `${inFunction} ${place.operation}`;
      const nth = (counts.get(name) ?? 0) + 1;
      counts.set(name, nth);
      const firstByte = code[place.address - start] as number;
      sites.push({ ...place, id: siteId(`${name} ${nth}`), inFunction, firstByte });
    }
  }
  return sites;
}

/** Which plain accesses of a function may race. */
function sharedIn(name: string, isRust: boolean): (operand: Operand) => boolean {
  // Go detects a map without a lock by a byte that is set during a write.
  if (name.startsWith('runtime.mapassign')) return ({ size, offset }) => size === 1 && offset > 0;
  if (!isRust) return () => true;
  // In Rust only the loads and stores of atomics race.
  const isOwn = !/^<?(?:std|core|alloc|tokio|mio)::/.test(name);
  return ({ base, access, size }) => access !== 'update' && size <= 8 && (isOwn || base === null);
}

type Place = Pick<Site, 'address' | 'operation' | 'isAfter' | 'isPlain' | 'split'>;

function placesAmong(
  all: readonly Instruction[],
  calleeAt: (target: number) => string,
  mayRace: (operand: Operand) => boolean,
): Place[] {
  const places: Place[] = [];
  // Registers change, so a field or a variable is recognised by its offset.
  const lastAccess = new Map<number, Operand['access']>();
  let released: string | null = null;
  let isInBarrier = false;
  for (const { address, mnemonic, flow, target, operand: used } of all) {
    const callee = target === null ? '' : calleeAt(target);
    // Before a store, Go's collector copies the old and the new pointer to a buffer at r11.
    isInBarrier &&= flow === 'next' && (used?.access !== 'write' || used.base === R11);
    isInBarrier ||= callee.includes('gcWriteBarrier');
    const operand =
      used && (used.access === 'atomic' || (!isInBarrier && mayRace(used))) ? used : null;
    const [access, before] = [operand?.access, operand && lastAccess.get(operand.offset)];
    const add = (operation: string, more?: Partial<Place>) =>
      CANNOT_STEP.test(mnemonic) ||
      places.push({ address, operation, isAfter: false, isPlain: false, split: null, ...more });
    if (access === 'atomic') add('before a lock or an atomic operation');
    else if (callee !== '' && ACQUIRES.test(callee)) add(`before ${callee}`);
    else if (access === 'update' && operand?.hasIndex === false)
      add('in the middle of an update of memory', { isPlain: true, split: operand });
    else if (released !== null) add(`after ${released}`, { isAfter: true });
    else if (access === 'write' && before === 'read')
      add('between a read and a write', { isPlain: true });
    else if (
      access === 'read' &&
      operand?.offset !== 0 &&
      (before === 'write' || before === 'update')
    )
      add('between a write and a read', { isPlain: true });
    if (operand !== null) lastAccess.set(operand.offset, operand.access);
    if (access === 'atomic' && (mnemonic === 'Xadd' || mnemonic === 'Xchg'))
      released = 'an unlock or an atomic operation';
    else released = flow === 'call' && RELEASES.test(callee) ? callee : null;
  }
  return places;
}

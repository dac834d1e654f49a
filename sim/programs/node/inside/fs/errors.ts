/** Errors of the file system, as the kernel and Node name them. */
import { emitWarning } from '../loop/warnings.ts';
import { perProcess } from '../overlay.ts';

const known: Readonly<Record<string, readonly [number, string]>> = {
  EACCES: [-13, 'permission denied'],
  EBADF: [-9, 'bad file descriptor'],
  EBUSY: [-16, 'resource busy or locked'],
  EEXIST: [-17, 'file already exists'],
  EINVAL: [-22, 'invalid argument'],
  EIO: [-5, 'i/o error'],
  EISDIR: [-21, 'illegal operation on a directory'],
  ELOOP: [-40, 'too many symbolic links encountered'],
  ENAMETOOLONG: [-36, 'name too long'],
  ENOENT: [-2, 'no such file or directory'],
  ENOSPC: [-28, 'no space left on device'],
  ENOTDIR: [-20, 'not a directory'],
  ENOTEMPTY: [-39, 'directory not empty'],
  ENOTSUP: [-95, 'operation not supported on socket'],
  EPERM: [-1, 'operation not permitted'],
};

export function fileError(code: string, syscall: string, path?: string, dest?: string): Error {
  const [errno, words] = known[code] ?? [-1, 'unknown error'];
  const where = path === undefined ? '' : ` '${path}'`;
  const to = dest === undefined ? '' : ` -> '${dest}'`;
  const error = new Error(`${code}: ${words}, ${syscall}${where}${to}`);
  const paths = { ...(path !== undefined && { path }), ...(dest !== undefined && { dest }) };
  return Object.assign(error, { errno, code, syscall, ...paths });
}

/** Runs `work`, and adds both paths to any file error that it throws. */
export function withBothPaths(source: string, target: string, work: () => void): void {
  try {
    work();
  } catch (error) {
    const { code, syscall } = error as { readonly code?: string; readonly syscall?: string };
    if (code === undefined || syscall === undefined) throw error;
    throw fileError(code, syscall, source, target);
  }
}

/** An error that Node raises itself, such as `ERR_FS_EISDIR`. */
export function nodeError(code: string, message: string, more: object = {}): Error {
  return Object.assign(new Error(message), { code }, more);
}

/** An error that Node raises itself in the form of a failed system call. */
export function systemError(
  code: string,
  summary: string,
  info: { code: string; message: string; syscall: string; path: string },
): Error {
  const { syscall, path } = info;
  const errno = -(known[info.code]?.[0] ?? -1);
  const message = `${summary}: ${syscall} returned ${info.code} (${info.message}) ${path}`;
  const more = { name: 'SystemError', info: { ...info, errno }, errno, syscall, path };
  return nodeError(code, message, more);
}

/** Emits a warning once per process. */
export function warnOnce(message: string): void {
  perProcess(message, () => emitWarning(message));
}

export function checkSignal(signal: AbortSignal | undefined): void {
  if (signal?.aborted !== true) return;
  const error = new Error('The operation was aborted', { cause: signal.reason });
  throw Object.assign(error, { code: 'ABORT_ERR', name: 'AbortError' });
}

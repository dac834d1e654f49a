/** Errors of the file system, as the kernel names them. */

const known: Readonly<Record<string, readonly [number, string]>> = {
  EACCES: [-13, 'permission denied'],
  EBADF: [-9, 'bad file descriptor'],
  EEXIST: [-17, 'file already exists'],
  EINVAL: [-22, 'invalid argument'],
  EIO: [-5, 'i/o error'],
  EISDIR: [-21, 'illegal operation on a directory'],
  ELOOP: [-40, 'too many symbolic links encountered'],
  ENOENT: [-2, 'no such file or directory'],
  ENOSPC: [-28, 'no space left on device'],
  ENOTDIR: [-20, 'not a directory'],
  ENOTEMPTY: [-39, 'directory not empty'],
  EPERM: [-1, 'operation not permitted'],
  EROFS: [-30, 'read-only file system'],
};

export function fileError(code: string, syscall: string, path?: string, dest?: string): Error {
  const [errno, words] = known[code] ?? [-1, 'unknown error'];
  const where = path === undefined ? '' : ` '${path}'`;
  const to = dest === undefined ? '' : ` -> '${dest}'`;
  const error = new Error(`${code}: ${words}, ${syscall}${where}${to}`);
  return Object.assign(error, {
    errno,
    code,
    syscall,
    path,
    ...(dest === undefined ? {} : { dest }),
  });
}

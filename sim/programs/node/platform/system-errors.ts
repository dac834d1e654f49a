/** During a tick, `node:util` knows errors by the numbers of Linux. */
import util from 'node:util';
import { swap, wrap, type Work } from '../patches/swap.ts';
import { ERRNO, FURTHER_ERRNO } from './constants.ts';

type Description = [name: string, message: string];

export function patchSystemErrors(): void {
  const errors = new Map<number, Description>();
  for (const [hostNumber, [name, message]] of util.getSystemErrorMap()) {
    const errno = ERRNO[name] ?? FURTHER_ERRNO[name];
    // The others are libuv's own, and have one number on all systems.
    errors.set(errno === undefined ? hostNumber : -errno, [name, message]);
  }
  const lookUp =
    (field: 0 | 1) =>
    (real: Work): Work =>
    (number) => {
      // Node validates the argument.
      real(number);
      return errors.get(number as number)?.[field] ?? `Unknown system error ${number as number}`;
    };
  wrap(util, 'getSystemErrorName', lookUp(0));
  wrap(util, 'getSystemErrorMessage', lookUp(1));
  swap(util, 'getSystemErrorMap', () => structuredClone(errors));
}

/** The user and the group of a process. It has no privileges, so it can only keep them. */
import { E, ints, USER } from '../abi.ts';
import { give, type Calls, type Handler } from '../kernel.ts';

const UNCHANGED = -1;

/** The result of giving a process or a file these users or groups. */
export function changeIds(...ids: number[]): number {
  return ids.every((id) => (id | 0) === UNCHANGED || (id | 0) === USER) ? 0 : E.PERM;
}

const getOne: Handler = () => USER;
const getThree: Handler = (thread, real, effective, saved) => {
  for (const address of [real, effective, saved]) give(thread, address, ints(USER));
  return 0;
};
const setOne: Handler = (_thread, id) => ((id | 0) === UNCHANGED ? E.INVAL : changeIds(id));
const setTwo: Handler = (_thread, real, effective) => changeIds(real, effective);
const setThree: Handler = (_thread, real, effective, saved) => changeIds(real, effective, saved);

export const userCalls = {
  getuid: getOne,
  geteuid: getOne,
  getgid: getOne,
  getegid: getOne,
  getresuid: getThree,
  getresgid: getThree,
  getgroups: () => 0,
  setgroups: () => E.PERM,
  setuid: setOne,
  setgid: setOne,
  setreuid: setTwo,
  setregid: setTwo,
  setresuid: setThree,
  setresgid: setThree,
} satisfies Calls;

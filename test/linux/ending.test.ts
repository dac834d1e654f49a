/** A program that lacks a part is inconclusive. One that only uses such words has failed. */
import { expect, test } from 'vitest';
import { missingPartIn } from '../../sim/programs/linux/ending.ts';

test.each([
  [127, './run.sh: 2: exec: java: not found'],
  [127, "/usr/bin/env: 'ruby': No such file or directory"],
  [127, 'x: error while loading shared libraries: libx.so: cannot open: No such file or directory'],
  [2, "python3: can't open file '/x/node.py': [Errno 2] No such file or directory"],
  [1, "ModuleNotFoundError: No module named 'maelstrom'"],
  [1, 'Caused by: java.lang.ClassNotFoundException: com.google.gson.Gson'],
  [1, 'error: rustup could not choose a version of cargo to run'],
])('exit code %i after "%s" is a missing part', (code, line) => {
  expect(missingPartIn(code << 8, [line])).toBe(line);
});

test.each([
  [1, '2026/01/01 00:00:01 key 7: not found'],
  [1, "2026/01/01 00:00:01 can't open file /data/log"],
  [0, './run.sh: 2: tput: not found'],
])('exit code %i after "%s" is not', (code, line) => {
  expect(missingPartIn(code << 8, [line])).toBeUndefined();
});

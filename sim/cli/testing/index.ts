/** What the commands that test share: progress in a terminal, Ctrl-C, and JUnit. */
export { gapLines, keepJunit, withJunit } from './junit.ts';
export { exitCodeOf, testInTerminal } from './in-terminal.ts';
export { readVerdict, VERDICT_FILE, writeVerdict } from './verdict-file.ts';

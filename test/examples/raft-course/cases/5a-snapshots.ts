// Given: the cases of stage 5 without a crash. Your server is one of five.
import type { Snapshot } from '../types.ts';
import { b, c, clear, d, forbid, need, next, play } from './peers.ts';
import { appends, elect, endsWith, entries, follow, installs } from './steps.ts';
import { performs, startsWith } from './steps.ts';

await play({
  async 'an old snapshot arrives late'() {
    await startsWith(5, 5);
    await installs(b, 1, [3, 1]);
    await endsWith([5, 1], 'the snapshot is older than what it has applied (Figure 13)');
  },
  async 'a snapshot covers the start of the log'() {
    await startsWith(5);
    await installs(b, 1, [3, 1]);
    await endsWith(
      [5, 1],
      'it has acknowledged the entries after the snapshot (Figure 13, step 6)',
    );
  },
  async 'a snapshot contradicts the log'() {
    await startsWith(5);
    need(await installs(c, 2, [3, 2]), 'acknowledge the snapshot of its leader');
    await endsWith([3, 2], 'the snapshot contradicts all of its log (Figure 13, step 7)');
  },
  async 'a late message overlaps the snapshot'() {
    need(await installs(b, 1, [4, 1]), 'acknowledge the snapshot of its leader');
    await appends(b, 1, [0, 0], entries(1, 1, 2));
    await appends(b, 1, [2, 1], entries(1, 3, 5), 2);
    need(await appends(b, 1, [4, 1], entries(1, 5, 6), 6), 'accept the entries after its snapshot');
    await endsWith([6, 1], 'it has acknowledged that entry');
  },
  async 'a follower is far behind'() {
    await elect();
    const log = follow(c);
    follow(d);
    const check = ({ lastIncludedIndex: last, lastIncludedTerm, machine }: Snapshot) => {
      const adds = [...log].filter(([index, { command }]) => index <= last && command).length;
      const sent = `sent a snapshot of index ${last}`;
      forbid(machine.counter !== adds, `${sent} whose counter is ${machine.counter}, not ${adds}`);
      const term = log.get(last)?.term;
      forbid(lastIncludedTerm !== term, `${sent} and term ${lastIncludedTerm}, not term ${term}`);
    };
    // With or without a no-op entry, the last snapshot is then older than the state.
    for (let sequence = 1; sequence <= 7; sequence++) await performs('add', sequence);
    clear(b);
    const got = follow(b);
    const message = await next(b, 'InstallSnapshot', 250);
    if (message !== null) check(message.snapshot);
    else need(got.has(1), 'send b a snapshot, or the entries that it lacks (§7)');
  },
});

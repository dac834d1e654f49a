// Given: the cases of stage 5 in which your server crashes at 100 ms, and restarts at once.
import { b, need, play } from './peers.ts';
import { appends, crashAt, endsWith, entries, installs, startsWith } from './steps.ts';

await play({
  async 'it crashes after it has acknowledged a snapshot'() {
    await startsWith(1);
    need(await installs(b, 1, [4, 1]), 'acknowledge the snapshot of its leader');
    await crashAt(100);
    await endsWith([4, 1], 'it acknowledged that snapshot before it crashed (Figure 13)');
  },
  async 'it crashes after it has taken a snapshot'() {
    await startsWith(5, 4);
    await crashAt(100);
    need(await appends(b, 1, [5, 1], entries(1, 6), 6), 'accept the next entry after a restart');
    await endsWith([6, 1], 'it has acknowledged that entry');
  },
});

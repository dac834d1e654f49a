// Given: the case of stage 4. Your server is S1 of Figure 8, and e is S5.
import { c, d, e, mayCommit, play, sleep } from './peers.ts';
import { asksVote, elect, follow, performs, startsWith } from './steps.ts';

await play({
  async 'an entry of an earlier term reaches a majority'() {
    await startsWith(1);
    // With the votes of c and d, e leads term 2 and appends an entry of its own at index 1.
    await asksVote(e, 2);
    const term = await elect();
    mayCommit(
      0,
      `that entry is of term 1, and no majority has an entry of term ${term}. ` +
        'e has an entry of term 2 there, so it can still be elected and overwrite it (Figure 8)',
    );
    for (const peer of [c, d]) follow(peer, { most: 1 });
    await sleep(250);
    mayCommit(100);
    for (const peer of [c, d]) follow(peer, { has: 1 });
    await performs('add', 1);
  },
});

// Given: the cases of stage 2. Your server is one of five; b, c, d and e are the others.
import type { AppendEntriesReply } from '../types.ts';
import { b, c, clients, d, e, forbid, mayCommit, need, play, sleep, tell } from './peers.ts';
import { answerTo, appends, asksVote, candidacy, elect, endsWith, entries } from './steps.ts';
import { follow, leave, performs, sends, startsWith } from './steps.ts';

/** Only b gets the entries of the server's first term as leader, and only c those of its second. */
async function leadsTwice(carry: (reply: AppendEntriesReply) => void): Promise<void> {
  const first = await elect();
  mayCommit(0, `only raft and c have it. The reply of b is about the log of term ${first}`);
  follow(b, { carry });
  for (const client of clients) sends('add', 1, client);
  await sleep(70);
  leave(b);
  const noOp = { term: first + 1, command: null };
  need(await appends(c, first + 1, [0, 0], [noOp]), 'accept the first entry of a new leader');
  await elect();
  follow(c, { has: 1 });
  sends('add', 1);
  await sleep(70);
}

await play({
  async 'a new leader has another log'() {
    await startsWith(2);
    mayCommit(1, 'the leader has another entry at index 2 (§5.3)');
    for (const added of [[], entries(2, 3)]) {
      const index = await appends(c, 2, [2, 2], added);
      forbid(index !== null, 'accepted prevLogTerm 2, but its entry there has term 1 (§5.3)');
    }
    const index = await appends(c, 2, [4, 2], entries(2, 5), 2);
    forbid(index !== null, 'accepted prevLogIndex 4, but its log ends before that (§5.3)');
  },
  async 'a new leader replaces entries'() {
    await startsWith(3);
    need(await appends(c, 2, [1, 1], entries(2, 2)), 'accept an entry after a matching one');
    await appends(b, 1, [1, 1], entries(1, 2, 4));
    await endsWith([2, 2], 'the leader of term 2 replaced index 2 and all after it (§5.3)');
  },
  async 'old messages of the leader arrive late'() {
    await startsWith(3);
    await appends(b, 1, [0, 0], entries(1, 1));
    await appends(b, 1, [1, 1]);
    await appends(b, 1, [1, 1], entries(1, 2));
    await endsWith([3, 1], 'it has acknowledged that entry, and none conflicts with it (§5.3)');
  },
  async 'a message matches only the start of the log'() {
    await startsWith(3);
    // The leader has committed entries of its own at index 2 and 3, and has not sent them yet.
    mayCommit(1, 'the message shows only that its log matches up to index 1 (Figure 2, step 5)');
    for (const index of [
      await appends(c, 2, [0, 0], entries(1, 1), 3),
      await appends(c, 2, [1, 1], [], 3),
    ]) {
      forbid(Number(index) > 1, `acknowledged index ${index}, but only index 1 was compared`);
    }
  },
  async 'candidates have other logs'() {
    await startsWith(1);
    await appends(c, 2, [1, 1], entries(2, 2, 3));
    const { term } = await candidacy();
    const voted = 'has index 3 of term 2, and voted for a log that ends with index';
    forbid(await asksVote(b, term + 1, [4, 1]), `${voted} 4 of term 1 (§5.4.1)`);
    forbid(await asksVote(d, term + 2, [2, 2]), `${voted} 2 of term 2 (§5.4.1)`);
    need(await asksVote(c, term + 3, [3, 2]), 'vote for a log that equals its own');
    const isGranted = await asksVote(e, term + 5, [2, term + 4]);
    need(isGranted, 'vote for a shorter log whose last entry has a later term (§5.4.1)');
  },
  async 'only one follower answers, three times'() {
    await elect();
    mayCommit(0, 'only two of five servers have it: raft and b (§5.3)');
    const log = follow(b, {
      carry: (reply) => [1, 2, 3].forEach(() => reply.success && tell(b, reply)),
    });
    const answer = await answerTo(sends('add', 1), 80);
    forbid(answer !== null, 'answered a client before its command was committed (§5.3)');
    mayCommit(100);
    follow(b, { has: log.size });
    follow(c);
    await performs('add', 1);
  },
  async 'a reply arrives two terms late'() {
    const late: AppendEntriesReply[] = [];
    await leadsTwice((reply) => late.push(reply));
    for (const reply of late.slice(-1)) tell(b, reply);
    await sleep(70);
  },
  async 'a leader is elected again, with another log'() {
    await leadsTwice((reply) => tell(b, reply));
  },
});

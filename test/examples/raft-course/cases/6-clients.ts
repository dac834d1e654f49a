// Given: the cases of stage 6. Your server is one of five; b, c, d and e are the others.
import { b, c, clear, clients, d, forbid, next, play, sleep } from './peers.ts';
import { answerTo, appends, elect, entries, follow, installs, leave } from './steps.ts';
import { performs, sends, startsWith } from './steps.ts';

async function adds(client: string, counter: number, because: string): Promise<void> {
  const answer = await performs('add', 1, client);
  forbid(answer !== counter, `answered an add with ${answer}, not ${counter}: ${because} (§8)`);
}

async function reads(counter: number, because: string): Promise<void> {
  const answer = await performs('read', 1, clients[1]);
  forbid(answer !== counter, `answered a read with ${answer}, not ${counter}: ${because} (§8)`);
}

function majorityFollows(has = 0): void {
  for (const peer of [c, d]) follow(peer, { has });
}

await play({
  async 'a client retries before and after the commit'() {
    await elect();
    await answerTo(sends('add', 1), 20);
    sends('add', 1);
    majorityFollows();
    await performs('add', 1);
    await performs('add', 1);
    await reads(1, 'it got one add, and copies of it');
  },
  async 'a client retries after the command of another'() {
    await elect();
    majorityFollows();
    await adds(clients[0], 1, 'that is the counter after the first add');
    await adds(clients[1], 2, 'that is the counter after the second add');
    await adds(clients[0], 1, 'a retry gets the answer that its command got the first time');
  },
  async 'a copy of an older command arrives'() {
    await elect();
    majorityFollows();
    await performs('add', 1);
    await performs('add', 2);
    await answerTo(sends('add', 1), 70);
    await reads(2, 'it got two adds, and a copy of the first');
  },
  async 'a client retries a command that is in an installed snapshot'() {
    await installs(b, 1, [4, 1]);
    await elect();
    majorityFollows(4);
    await performs('add', 4, clients[2]);
    await reads(4, 'the add that it got is in the sessions of its snapshot');
  },
  async 'a snapshot is taken after a command'() {
    await elect();
    majorityFollows();
    await performs('add', 1);
    for (const sequence of [1, 2, 3, 4, 5]) await performs('add', sequence, clients[1]);
    clear(b);
    follow(b);
    const sessions = (await next(b, 'InstallSnapshot', 200))?.snapshot.machine.sessions;
    const isLost = sessions !== undefined && sessions?.[clients[0]]?.sequence !== 1;
    forbid(isLost, `sent a snapshot without the session of ${clients[0]} (§8)`);
  },
  async 'a leader is cut off'() {
    await elect();
    majorityFollows();
    await performs('add', 1);
    leave(c, d);
    // Meanwhile the others elect a leader, which commits another add.
    await sleep(400);
    const answer = await answerTo(sends('read', 2), 100);
    forbid(answer !== null, 'answered a read 400 ms after it last heard from a majority (§8)');
  },
  async 'a new leader does not know what is committed'() {
    // The leader of term 1 commits these two and answers its client, but tells no follower.
    await startsWith(2);
    await elect();
    for (const peer of [c, d]) follow(peer, { has: 2, most: 2 });
    const answer = (await answerTo(sends('read', 1), 150)) ?? 2;
    forbid(answer !== 2, `answered a read with ${answer}, but two adds had been committed (§8)`);
  },
  async 'a new leader replaces a command'() {
    const term = (await elect()) + 1;
    const command = sends('add', 1);
    await sleep(20);
    await appends(c, term, [0, 0], entries(term, 1, 2), 2);
    forbid((await answerTo(command, 20)) !== null, 'confirmed an add that was overwritten (§8)');
  },
});

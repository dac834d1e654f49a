// Hono with Zod and a cookie. With RACES, it looks for a vote and then inserts one.
import { serve } from '@hono/node-server';
import { zValidator } from '@hono/zod-validator';
import { Hono } from 'hono';
import { getCookie, setCookie } from 'hono/cookie';
import { z } from 'zod';
import shared from './shared.js';

const { one, migrate, signUp, userOf, drain } = shared;
const json = (shape) => zValidator('json', z.strictObject(shape));

const polls = new Hono().use(async (c, next) => {
  c.set('user', await userOf(getCookie(c, 'sid')));
  return c.get('user') ? next() : c.text('', 401);
});
const poll = { question: z.string().min(20), closes: z.iso.datetime(), mode: z.enum(['a', 'b']) };
polls.post('/', json({ ...poll, limits: z.object({ votes: z.int() }) }), async (c) =>
  c.json(await one('insert into polls default values returning id as "pollId"'), 201),
);
polls.post('/:pollId{[0-9]+}/votes', async (c) => {
  const key = [c.req.param('pollId'), c.get('user').id];
  if (await one('select 1 from votes where poll = $1 and voter = $2', ...key))
    return c.text('', 409);
  const insert = 'insert into votes (poll, voter) values ($1, $2) on conflict do nothing';
  const vote = await one(`${insert} returning id`, ...key);
  return vote ? c.json(vote, 201) : c.text('', 409);
});

const app = new Hono().basePath('/api').route('/polls', polls);
app.post('/sign-up', json({ email: z.email(), password: z.string() }), async (c) => {
  const { email, password } = c.req.valid('json');
  const user = await signUp(email, password);
  if (user) setCookie(c, 'sid', user.token, { secure: true });
  return c.json({}, user ? 201 : 409);
});

await migrate(`create table polls (id serial); create table votes (id serial, poll int, voter int
  ${process.env.RACES ? '' : ', unique (poll, voter)'})`);
drain(serve({ fetch: app.fetch, port: 3000 }));

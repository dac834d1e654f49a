import 'dotenv/config';
import { SignJWT } from 'jose';
import { nanoid } from 'nanoid';
import { v7 } from 'uuid';
import { askAll } from '../work.js';
import { post } from './post.js';

const key = Buffer.from(process.env.SIGNING_WORDS);
await askAll(async (n) => {
  const token = new SignJWT({ n, jti: v7(), sub: nanoid() }).setProtectedHeader({ alg: 'HS256' });
  return post(n, { headers: { authorization: await token.setExpirationTime('5s').sign(key) } });
});

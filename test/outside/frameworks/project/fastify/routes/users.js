import argon2 from 'argon2';

const schema = { body: { type: 'object', required: ['email', 'password'] } };

export default async function (app) {
  app.post('/users', { schema }, async ({ body: { email, password } }, reply) => {
    await app.knex('users').insert({ email, hash: await argon2.hash(password) });
    return reply.code(201).send();
  });
  app.post('/login', { schema }, async ({ body: { email, password } }, reply) => {
    const { hash } = await app.knex('users').where({ email }).first();
    return reply.code((await argon2.verify(hash, password)) ? 200 : 401).send();
  });
}

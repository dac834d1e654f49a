// Express 4 without a validator: wrapped bodies, the scheme Token, slugs and nested resources.
const express = require('express4');
const { all, one, migrate, signUp, logIn, userOf, drain } = require('./shared.js');

const safe = (handle) => (request, response, next) => handle(request, response, next).catch(next);
const auth = safe(async (request, response, next) => {
  const [scheme, token] = (request.headers.authorization ?? '').split(' ');
  request.user = scheme === 'Token' && (await userOf(token));
  return request.user ? next() : response.sendStatus(401);
});

const users = express.Router();
users.post(
  '/users',
  safe(async ({ body }, response) => {
    const { email, password, username } = body.user;
    const blank = Object.entries({ email, password, username }).find(([, value]) => !value);
    if (blank) return response.status(422).json({ errors: { [blank[0]]: ["can't be blank"] } });
    const user = await signUp(email, password, username);
    if (!user) return response.status(422).json({ errors: { email: ['has already been taken'] } });
    response.status(201).json({ user });
  }),
);
users.post(
  '/users/login',
  safe(async ({ body }, response) => {
    const user = await logIn(body.user.email, body.user.password);
    if (!user)
      return response.status(403).json({ errors: { 'email or password': ['is invalid'] } });
    response.json({ user });
  }),
);
users.get('/user', auth, ({ user }, response) => response.json({ user }));

const articles = express.Router();
articles.param('slug', (request, response, next, slug) =>
  one('select * from articles where slug = $1', slug).then((article) => {
    request.article = article;
    return article ? next() : response.sendStatus(404);
  }, next),
);
articles.post(
  '/',
  auth,
  safe(async ({ body, user }, response) => {
    const { title, tagList } = body.article;
    const insert = 'insert into articles (slug, tags) values ($1, $2) on conflict do nothing';
    const article = await one(`${insert} returning *`, `on-${title.toLowerCase()}`, tagList.join());
    if (!article) return response.status(422).json({ errors: { title: ['must be unique'] } });
    response.status(201).json({ article: { ...article, author: user } });
  }),
);
articles
  .route('/:slug')
  .get(({ article }, response) => response.json({ article }))
  .delete(
    auth,
    safe(async ({ article }, response) => {
      await all('delete from articles where id = $1', article.id);
      response.sendStatus(204);
    }),
  );
articles.post(
  '/:slug/comments',
  auth,
  safe(async ({ article, body }, response) => {
    const insert = 'insert into comments (article, body) values ($1, $2) returning *';
    response.json({ comment: await one(insert, article.id, body.comment.body) });
  }),
);
articles.delete(
  '/:slug/comments/:id',
  auth,
  safe(async ({ params }, response) => {
    const gone = await one('delete from comments where id = $1 returning id', params.id);
    response.sendStatus(gone ? 204 : 404);
  }),
);

const api = express.Router().use(users).use('/articles', articles);
migrate(`create table articles (id serial primary key, slug text unique, tags text);
  create table comments (id serial, article int references articles on delete cascade,
    body text not null)`).then(() =>
  drain(express().use(express.json()).use('/api', api).listen(3000)),
);

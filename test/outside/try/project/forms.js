// Pages with forms: a session cookie, a CSRF token, and redirects in place of statuses.
const { randomUUID } = require('node:crypto');
const express = require('express');
const session = require('express-session');
const { all, migrate, signUp, logIn, drain } = require('./shared.js');

const app = express().use(express.urlencoded());
app.use(session({ secret: 'not a secret', resave: false, saveUninitialized: false }));
app.use(({ method, headers, body, session: own }, response, next) => {
  const isForged = method !== 'GET' && (headers['x-csrf-token'] ?? body?._csrf ?? '') !== own.csrf;
  return isForged ? response.status(403).send('invalid csrf token') : next();
});
const form = ({ session: own }) =>
  `<input type="hidden" name="_csrf" value="${(own.csrf ??= randomUUID())}">`;
const auth = (request, response, next) =>
  request.session.user ? next() : response.redirect('/login');

app.get(['/login'], (request, response) =>
  response.send(`${form(request)}<input type="password">`),
);
app.get('/signup', (request, response) => response.send(form(request)));
app.post('/signup', async (request, response) => {
  const { email, password, again } = request.body;
  const user = email && password && again && (await signUp(email, password));
  response.redirect(user ? '/login' : '/signup');
});
app.post('/login', async (request, response) => {
  request.session.user = await logIn(request.body.email, request.body.password);
  response.redirect(request.session.user ? '/tasks' : '/login');
});
app.get('/tasks', auth, async (request, response) => {
  response.send(`${(await all('select 1 from tasks')).length} tasks ${form(request)}`);
});
app.post('/tasks', auth, async ({ body }, response) => {
  if (body.text) await all('insert into tasks values ($1)', body.text);
  response.redirect('/tasks');
});

migrate('create table tasks (text text)').then(() => drain(app.listen(3000)));

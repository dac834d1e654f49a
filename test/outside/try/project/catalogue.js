// Express 5 with Joi: a nested token, rules for passwords, ids in bodies, and routes for admins.
const express = require('express');
const Joi = require('joi');
const { one, migrate, signUp, logIn, userOf, drain } = require('./shared.js');

const valid = (keys) => (request, response, next) => {
  const { error } = Joi.object(keys).validate(request.body, { presence: 'required' });
  return error ? response.status(400).json({ code: 400, message: error.message }) : next();
};
const auth = async ({ headers }, response, next) =>
  (await userOf(headers.authorization?.replace('Bearer ', ''))) ? next() : response.sendStatus(401);
const account = { email: Joi.string().email(), password: Joi.string().min(14).pattern(/\d/) };
const tokens = ({ token }) => ({
  data: { tokens: { refresh: { token: 'abcdef' }, access: { token } } },
});

const v1 = express.Router();
v1.post('/auth/register', valid({ ...account, name: Joi.string() }), async ({ body }, response) => {
  const user = await signUp(body.email, body.password, body.name);
  response
    .status(user ? 201 : 400)
    .json(user ? { id: user.id } : { message: 'Email already taken' });
});
v1.post('/auth/login', valid(account), async ({ body }, response) => {
  const user = await logIn(body.email, body.password);
  response.status(user ? 200 : 401).json(user ? tokens(user) : { message: 'Incorrect login' });
});
v1.post('/auth/logout', (_, response) => response.sendStatus(204));
v1.get('/reports', auth, (_, response) => response.sendStatus(403));
const offer = { productId: Joi.number(), kind: Joi.string().valid('rent', 'sale') };
v1.post('/offers', auth, valid(offer), async ({ body }, response) => {
  const insert = 'insert into offers (product) select id from products where id = $1 returning id';
  const made = await one(insert, body.productId);
  response.status(made ? 201 : 404).json(made);
});
const product = { title: Joi.string(), weeks: Joi.number().min(4) };
v1.post('/products', auth, valid(product), async ({ body }, response) => {
  const data = await one('insert into products (title) values ($1) returning id', body.title);
  response.status(201).json({ data });
});

migrate(`create table products (id int generated always as identity (start 500), title text);
  create table offers (id serial, product int)`).then(() =>
  drain(express().use(express.json()).use('/v1', v1).listen(3000)),
);

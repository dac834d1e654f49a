import 'dotenv/config';
import express from 'express';
import jwt from 'jsonwebtoken';
import { square } from '../work.js';

express()
  .post('/square', ({ headers }, response) =>
    response.json(square(jwt.verify(headers.authorization, process.env.SIGNING_WORDS).n)),
  )
  .listen(80);

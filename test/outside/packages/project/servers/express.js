import compression from 'compression';
import express from 'express';
import { square } from '../work.js';

express()
  .use(compression({ threshold: 0 }), express.json())
  .post('/square', (request, response) => response.json(square(request.body.n)))
  .listen(80);

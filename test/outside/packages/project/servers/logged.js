import express from 'express';
import pino from 'pino';
import pinoHttp from 'pino-http';
import { collectDefaultMetrics, Counter, register } from 'prom-client';
import winston from 'winston';
import { square } from '../work.js';

const { format, transports } = winston;
const log = winston.createLogger({
  format: format.combine(format.timestamp(), format.json()),
  transports: [new transports.Console(), new transports.File({ filename: 'logs/all.log' })],
});
collectDefaultMetrics();
const squares = new Counter({ name: 'squares', help: 'How many were asked for' });

express()
  .use(pinoHttp({ logger: pino() }), express.json())
  .post('/square', async (request, response) => {
    squares.inc();
    log.info(/^squares \d+/m.exec(await register.metrics())[0]);
    response.json(square(request.body.n));
  })
  .listen(80);

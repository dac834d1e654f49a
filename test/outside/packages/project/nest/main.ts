import 'reflect-metadata';
import {
  Body,
  Controller,
  Injectable,
  Module,
  NotFoundException,
  ParseIntPipe,
  Post,
} from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { square } from '../work.js';

@Injectable()
class Squares {
  of(n: number) {
    if (n < 0) throw new NotFoundException();
    return square(n);
  }
}

@Controller()
class SquaresController {
  // Injected by its type alone, which only the metadata of decorators tells.
  constructor(private readonly squares: Squares) {}

  @Post('square')
  answer(@Body('n', ParseIntPipe) n: number) {
    return this.squares.of(n);
  }
}

@Module({ controllers: [SquaresController], providers: [Squares] })
class App {}

const app = await NestFactory.create(App);
await app.enableShutdownHooks().listen(80);

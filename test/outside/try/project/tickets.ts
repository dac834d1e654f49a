// NestJS with class-validator, a global prefix and a guard.
import {
  Body,
  ConflictException,
  Controller,
  Get,
  Module,
  NotFoundException,
} from '@nestjs/common';
import { Param, Patch, Post, UnauthorizedException, UseGuards } from '@nestjs/common';
import { ValidationPipe, type ExecutionContext } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { IsBoolean, IsEmail, IsIn, IsInt, IsStrongPassword, Length, Min } from 'class-validator';

const { one, migrate, signUp, logIn, userOf, drain } = require('./shared.js');

class Credentials {
  @IsEmail() email: string;
  @IsStrongPassword() password: string;
}

class Ticket {
  @Length(15, 80) subject: string;
  @IsIn(['low', 'high']) urgency: string;
  @IsInt() @Min(3) days: number;
  @IsBoolean() visible: boolean;
}

const fail = (error: Error) => Promise.reject(error);

@Controller('auth')
class Auth {
  @Post('email/register')
  async register(@Body() { email, password }: Credentials) {
    if (!(await signUp(email, password))) throw new ConflictException();
  }

  @Post('email/login')
  async login(@Body() { email, password }: Credentials) {
    const user = await logIn(email, password);
    return user ? { access_token: user.token } : fail(new UnauthorizedException());
  }
}

@Controller('tickets')
@UseGuards({
  async canActivate(context: ExecutionContext) {
    const { authorization = '' } = context.switchToHttp().getRequest().headers;
    return Boolean(await userOf(authorization.slice('Bearer '.length)));
  },
})
class Tickets {
  @Post()
  create(@Body() { subject }: Ticket) {
    return one('insert into tickets (subject) values ($1) returning *', subject);
  }

  @Get(':id')
  async read(@Param('id') id: string) {
    return (await one('select * from tickets where id = $1', id)) ?? fail(new NotFoundException());
  }

  @Patch(':id')
  change(@Param('id') id: string, @Body('subject') subject: string) {
    return one('update tickets set subject = $2 where id = $1 returning *', id, subject);
  }
}

@Module({ controllers: [Auth, Tickets] })
class App {}

async function bootstrap() {
  await migrate('create table tickets (id serial primary key, subject text not null)');
  const app = await NestFactory.create(App, { logger: false });
  app.setGlobalPrefix('api/v1').useGlobalPipes(new ValidationPipe({ whitelist: true }));
  drain(await app.listen(3000));
}
void bootstrap();

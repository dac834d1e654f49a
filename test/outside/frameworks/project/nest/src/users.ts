import { InjectQueue, Processor, WorkerHost } from '@nestjs/bullmq';
import { Body, Controller, HttpCode, Injectable, Post } from '@nestjs/common';
import { UnauthorizedException } from '@nestjs/common';
import { JwtService } from '@nestjs/jwt';
import { PassportStrategy } from '@nestjs/passport';
import { ApiProperty } from '@nestjs/swagger';
import { InjectRepository } from '@nestjs/typeorm';
import * as bcrypt from 'bcrypt';
import { Job, Queue } from 'bullmq';
import { IsEmail, MinLength } from 'class-validator';
import { ExtractJwt, Strategy } from 'passport-jwt';
import { Repository } from 'typeorm';
import { User } from './user.entity';

class Credentials {
  @ApiProperty() @IsEmail() email: string;
  @ApiProperty() @MinLength(8) password: string;
}

@Injectable()
export class JwtStrategy extends PassportStrategy(Strategy) {
  constructor() {
    super({ secretOrKey: 'secret', jwtFromRequest: ExtractJwt.fromAuthHeaderAsBearerToken() });
  }
  validate(payload: object) {
    return payload;
  }
}

@Processor('welcome')
export class Welcome extends WorkerHost {
  async process({ data }: Job) {
    console.log(`welcomed ${data.email}`);
  }
}

@Controller()
export class UsersController {
  constructor(
    @InjectRepository(User) private users: Repository<User>,
    @InjectQueue('welcome') private queue: Queue,
    private jwt: JwtService,
  ) {}

  @Post('users')
  async signUp(@Body() { email, password }: Credentials) {
    await this.users.insert({ email, hash: await bcrypt.hash(password, 10) });
    await this.queue.add('mail', { email });
  }

  @Post('login')
  @HttpCode(200)
  async logIn(@Body() { email, password }: Credentials) {
    const { hash } = await this.users.findOneByOrFail({ email });
    if (!(await bcrypt.compare(password, hash))) throw new UnauthorizedException();
    return { token: this.jwt.sign({ email }) };
  }
}

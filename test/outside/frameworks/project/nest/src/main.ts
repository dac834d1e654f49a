import { BullModule } from '@nestjs/bullmq';
import { Module, ValidationPipe } from '@nestjs/common';
import { ConfigModule } from '@nestjs/config';
import { NestFactory } from '@nestjs/core';
import { JwtModule } from '@nestjs/jwt';
import { ScheduleModule } from '@nestjs/schedule';
import { DocumentBuilder, SwaggerModule } from '@nestjs/swagger';
import { TerminusModule } from '@nestjs/terminus';
import { TypeOrmModule } from '@nestjs/typeorm';
import { HeaderResolver, I18nModule } from 'nestjs-i18n';
import { LoggerModule } from 'nestjs-pino';
import source from './data-source';
import { User } from './user.entity';
import { JwtStrategy, UsersController, Welcome } from './users';

@Module({
  imports: [
    ConfigModule.forRoot({ isGlobal: true }),
    LoggerModule.forRoot({ pinoHttp: { transport: { target: 'pino-pretty' } } }),
    I18nModule.forRoot({
      fallbackLanguage: 'en',
      loaderOptions: { path: 'i18n', watch: true },
      resolvers: [HeaderResolver],
    }),
    TypeOrmModule.forRoot({ ...source.options, migrationsRun: true }),
    TypeOrmModule.forFeature([User]),
    BullModule.forRoot({ connection: { host: 'redis' } }),
    BullModule.registerQueue({ name: 'welcome' }),
    JwtModule.register({ secret: 'secret' }),
    ScheduleModule.forRoot(),
    TerminusModule,
  ],
  controllers: [UsersController],
  providers: [JwtStrategy, Welcome],
})
class AppModule {}

async function start() {
  const app = await NestFactory.create(AppModule);
  app.useGlobalPipes(new ValidationPipe()).enableShutdownHooks();
  const document = SwaggerModule.createDocument(app, new DocumentBuilder().build());
  SwaggerModule.setup('docs', app, document);
  await app.listen(3000);
}
void start();

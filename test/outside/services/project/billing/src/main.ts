import { BullModule } from '@nestjs/bullmq';
import { Module, ValidationPipe } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import source from './data-source';
import { Invoice, Order } from './entities';
import { InvoicesProcessor } from './invoices.processor';
import { OrdersController } from './orders.controller';

@Module({
  imports: [
    TypeOrmModule.forRoot(source.options),
    TypeOrmModule.forFeature([Order, Invoice]),
    BullModule.forRoot({ connection: { url: process.env.REDIS_URL } }),
    BullModule.registerQueue({ name: 'invoices' }),
  ],
  controllers: [OrdersController],
  providers: [InvoicesProcessor],
})
class AppModule {}

async function bootstrap() {
  const app = await NestFactory.create(AppModule);
  app.useGlobalPipes(new ValidationPipe()).enableShutdownHooks();
  await app.listen(process.env.PORT ?? 3000);
}
void bootstrap();

import { InjectQueue } from '@nestjs/bullmq';
import { Body, Controller, Post } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { Queue } from 'bullmq';
import { IsEmail } from 'class-validator';
import { Repository } from 'typeorm';
import { Order } from './entities';

class NewOrder {
  @IsEmail() email: string;
}

@Controller('orders')
export class OrdersController {
  constructor(
    @InjectRepository(Order) private orders: Repository<Order>,
    @InjectQueue('invoices') private queue: Queue<Order>,
  ) {}

  @Post()
  async create(@Body() { email }: NewOrder) {
    const order = await this.orders.save({ email });
    await this.queue.add('send', order, { attempts: 5, backoff: 1000 });
    return order;
  }
}

import { Processor, WorkerHost } from '@nestjs/bullmq';
import { InjectRepository } from '@nestjs/typeorm';
import { Job } from 'bullmq';
import { createTransport } from 'nodemailer';
import { Repository } from 'typeorm';
import { Invoice, Order } from './entities';

@Processor('invoices')
export class InvoicesProcessor extends WorkerHost {
  private mailer = createTransport(process.env.SMTP_URL);

  constructor(@InjectRepository(Invoice) private invoices: Repository<Invoice>) {
    super();
  }

  async process({ data: order }: Job<Order>) {
    await this.invoices.insert({ orderId: order.id });
    const subject = `Your invoice for order ${order.id}`;
    await this.mailer.sendMail({ from: 'billing@example.com', to: order.email, subject });
  }
}

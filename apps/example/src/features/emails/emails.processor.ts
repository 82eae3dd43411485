import { OnWorkerEvent, Processor, WorkerHost } from '@nestjs/bullmq';
import { Logger } from '@nestjs/common';
import type { Job } from 'bullmq';
import type { WelcomeEmail } from './emails.service.ts';

@Processor('emails', { concurrency: 10 })
export class EmailsProcessor extends WorkerHost {
  private readonly logger = new Logger(EmailsProcessor.name);

  /** Keep this idempotent: after a master crash, a job that was running may run again. */
  async process({ data }: Job<WelcomeEmail>): Promise<void> {
    this.logger.log(`Sending the welcome email to user ${data.userId}`);
  }

  @OnWorkerEvent('error')
  onError(error: Error): void {
    this.logger.warn(error.message);
  }
}

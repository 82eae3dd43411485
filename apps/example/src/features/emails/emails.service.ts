import { InjectQueue } from '@nestjs/bullmq';
import { Injectable, Logger } from '@nestjs/common';
import type { Queue } from 'bullmq';

export interface WelcomeEmail {
  readonly userId: string;
}

@Injectable()
export class EmailsService {
  private readonly logger = new Logger(EmailsService.name);

  constructor(@InjectQueue('emails') private readonly queue: Queue<WelcomeEmail>) {
    queue.on('error', (error) => this.logger.warn(error.message));
  }

  /** Resolves when the job is stored in Redis. */
  async sendWelcome(userId: string): Promise<void> {
    // With a fixed job ID, BullMQ ignores a resent command as long as the job is still in the queue.
    await this.queue.add('welcome', { userId }, { jobId: `welcome-${userId}` });
  }
}

import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import type { EmailsProcessor } from '../features/emails/emails.processor.ts';
import type { EmailsService } from '../features/emails/emails.service.ts';
import { queueWorkload } from './queue-workload.ts';
import { WriteLog } from './write-log.ts';

test('a job survives if a worker started it or Redis still has it, and is lost otherwise', async () => {
  const worker = new EventEmitter();
  const emails = { sendWelcome: async () => {} } as unknown as EmailsService;
  const workload = queueWorkload(emails, { worker } as unknown as EmailsProcessor);
  const writeLog = new WriteLog();
  const running = await workload.start({ writeLog, count: () => {} });
  for (let i = 0; i < 3; i++) await running.operate();

  worker.emit('active', { data: { userId: '1' } });
  const master = { command: async (...args: unknown[]) => Number(args[1] === 'bull:emails:welcome-2') };
  expect(await workload.verify?.(writeLog.oldest(3, Infinity), master)).toEqual([true, true, false]);
});

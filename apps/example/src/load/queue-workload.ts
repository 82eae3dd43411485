import type { Job } from 'bullmq';
import type { EmailsProcessor } from '../features/emails/emails.processor.ts';
import type { EmailsService, WelcomeEmail } from '../features/emails/emails.service.ts';
import type { Workload } from './workload.ts';
import { writeWorkload } from './write-workload.ts';

/** Each operation adds a BullMQ job. A job is lost if no worker has started it and Redis no longer has it. */
export function queueWorkload(emails: EmailsService, processor: EmailsProcessor): Workload {
  /** User IDs of the unverified jobs that no worker has started. */
  const notStarted = new Set<string>();
  const onActive = ({ data }: Job<WelcomeEmail>): void => void notStarted.delete(data.userId);
  const workload = writeWorkload('bullmq', async () => {
    // The listener stays while the lane is disabled, because queued jobs still run.
    processor.worker.off('active', onActive).on('active', onActive);
    return {
      set: (_, userId) => {
        notStarted.add(userId);
        return emails.sendWelcome(userId);
      },
      close: () => {},
    };
  });
  return {
    ...workload,
    verify: async (writes, master) => {
      const isStored = await Promise.all(
        writes.map(
          async ({ value }) => (await master.command('EXISTS', `bull:emails:welcome-${value}`)) === 1,
        ),
      );
      return writes.map(({ value }, i) => !notStarted.delete(value) || isStored[i] === true);
    },
  };
}

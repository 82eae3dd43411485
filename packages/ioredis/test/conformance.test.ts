import { isShortRun } from '@switchmaster/test-support/test-level';
import { Redis } from 'ioredis';
import { conformance } from './harness.ts';

conformance('ioredis 6', Redis, isShortRun ? 'brief' : 'all');

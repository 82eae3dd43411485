// Runs the engine histories in its argument, because NODE_DEBUG is read when a process starts.
import { runHistory } from '../engine/history.ts';

for (const args of JSON.parse(process.argv[2] ?? '') as Parameters<typeof runHistory>[]) runHistory(...args);

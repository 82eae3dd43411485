// Entry point of an application process.

import { serveCalls } from '../util/remote.ts';
import { Application } from './application.ts';

// A rejection that a library leaves unhandled must not end the process: the client may recover.
process.on('unhandledRejection', (error) => console.error(error));
serveCalls(() => new Application());

// Entry point of a client process. It runs the calls of `ClientProcess` on a `ClientHost`.

import { serveCalls } from '../util/remote.ts';
import { ClientHost } from './client-host.ts';

serveCalls(() => new ClientHost());

import { Logger } from '@valkey/valkey-glide';

// GLIDE logs every lost connection by default.
Logger.init('off');

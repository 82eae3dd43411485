// Sends the files of the client libraries that were loaded before the application.
const files = Object.keys(require.cache).filter((file) =>
  /node_modules.(ioredis|iovalkey|@?redis)\b/.test(file),
);
process.send(files, () => process.disconnect());

// Stands for a tracer, which must start before the client library is loaded.
if (Object.keys(require.cache).some((file) => /node_modules.(ioredis|@?redis)\b/.test(file)))
  throw new Error('The library was loaded before the tracer.');

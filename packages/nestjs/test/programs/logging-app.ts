// Connects with the library and the options in its arguments, prints `started`, and runs until it is killed.
const [library = '', json = ''] = process.argv.slice(2);
const options: unknown = JSON.parse(json);
const print = (line: unknown): void => void process.stdout.write(`${String(line)}\n`);

const applications: Readonly<Record<string, () => Promise<unknown>>> = {
  async core() {
    const { createResolver } = await import('@switchmaster/core');
    // Only the debug log may name the cause.
    await createResolver(options as never)
      .master()
      .catch(() => {});
  },
  async ioredis() {
    const { Redis } = await import('ioredis');
    await new Redis(options as never).on('error', print).ping();
  },
  async 'node-redis'() {
    const { createSentinel } = await import('redis');
    await createSentinel(options as never)
      .on('error', print)
      .connect();
  },
  async nest() {
    const { NestFactory } = await import('@nestjs/core');
    const { SwitchmasterModule } = await import('../../src/index.ts');
    await NestFactory.createApplicationContext(SwitchmasterModule.forRoot(options as never), {
      abortOnError: false,
    });
  },
};

process.stdin.resume().on('end', () => process.kill(process.pid));
await applications[library]?.().then(() => print('started'), print);

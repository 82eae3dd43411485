import 'reflect-metadata';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ConsoleLogger } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { build } from 'esbuild';
import type { Request, Response } from 'express';
import type { NestExpressApplication } from '@nestjs/platform-express';
import { type Cluster, startCluster } from '@switchmaster/testing';
import { AppModule } from './app.module.ts';
import { LoadGenerator } from './load/load-generator.ts';

export interface ExampleOptions {
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
  readonly replicas: number;
  /** Operations per second in each lane. */
  readonly rate: number;
  /** Whether to start the baseline lanes, which use the libraries' built-in Sentinel support. */
  readonly baselines: boolean;
  /** The sentinels' `down-after-milliseconds`. Default: 1000. */
  readonly downAfterMs?: number;
}

export interface Example extends AsyncDisposable {
  readonly url: string;
  readonly app: NestExpressApplication;
  readonly cluster: Cluster;
}

/** Sentinels wait twice this long between failovers. It is short so that faults can be repeated quickly. */
const failoverTimeoutMs = 3000;

/** The startup stalls this process, which also runs the cluster's proxies. That must not cause a failover. */
const startupDownAfterMs = 30_000;

const clientMain = fileURLToPath(new URL('../client/main.ts', import.meta.url));
const publicFolder = fileURLToPath(new URL('../public', import.meta.url));
const uPlotFolder = dirname(createRequire(import.meta.url).resolve('uplot/dist/uPlot.min.css'));

/** Starts the cluster and the application, and resolves when all lanes are connected. */
export async function startExample(options: ExampleOptions): Promise<Example> {
  const { replicas, downAfterMs = 1000 } = options;
  const cluster = await startCluster({
    replicas,
    downAfterMs,
    sentinels: 3,
    proxied: true,
    failoverTimeoutMs,
  });
  let app: NestExpressApplication | undefined;
  const stop = async (): Promise<void> => {
    await app?.close();
    await cluster.stop();
  };
  try {
    await setDownAfter(cluster, startupDownAfterMs);
    app = await createApp(cluster);
    await app.listen(options.port, options.host);
    const url = await app.getUrl();
    await app.get(LoadGenerator).start({ url, baselines: options.baselines, ratePerSecond: options.rate });
    await setDownAfter(cluster, downAfterMs);
    return { url, app, cluster, [Symbol.asyncDispose]: stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

export async function setDownAfter({ name, sentinelHandles }: Cluster, ms: number): Promise<void> {
  for (const sentinel of sentinelHandles)
    await sentinel.command('SENTINEL', 'SET', name, 'down-after-milliseconds', ms);
}

async function createApp(cluster: Cluster): Promise<NestExpressApplication> {
  const app = await NestFactory.create<NestExpressApplication>(AppModule.forCluster(cluster), {
    // The page shows the failovers, so keep the terminal quiet.
    logger: new ConsoleLogger({ logLevels: ['fatal'] }),
    forceCloseConnections: true,
    abortOnError: false,
  });
  app.useStaticAssets(publicFolder);
  app.useStaticAssets(uPlotFolder, { prefix: '/vendor/uplot/' });
  const script = await bundle();
  app.use('/page.js', (_: Request, response: Response) => response.type('js').send(script));
  return app;
}

/** Bundles the page's script and its dependencies for the browser. */
async function bundle(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [clientMain],
    bundle: true,
    format: 'esm',
    write: false,
    sourcemap: 'inline',
  });
  return outputFiles[0]?.text ?? '';
}

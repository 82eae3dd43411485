import { join } from 'node:path';
import commonjsPlugin from '@rollup/plugin-commonjs';
import jsonPlugin from '@rollup/plugin-json';
import { nodeResolve } from '@rollup/plugin-node-resolve';
import { build } from 'esbuild';
import { rollup } from 'rollup';
import webpack from 'webpack';

// The type declarations of these plugins describe only their CommonJS builds.
const commonjs = commonjsPlugin as unknown as typeof commonjsPlugin.default;
const json = jsonPlugin as unknown as typeof jsonPlugin.default;

type Bundle = (folder: string, entry: string, outfile: string) => Promise<unknown>;

/** Bundlers by output file name. Each produces a single file, as for a serverless function. */
export const bundlers: Readonly<Record<string, Bundle>> = {
  'esbuild.cjs': (folder, entry, outfile) =>
    build({
      absWorkingDir: folder,
      entryPoints: [entry],
      outfile,
      bundle: true,
      platform: 'node',
      format: 'cjs',
      minify: true,
    }),
  'esbuild.mjs': (folder, entry, outfile) =>
    build({
      absWorkingDir: folder,
      entryPoints: [entry],
      outfile,
      bundle: true,
      platform: 'node',
      format: 'esm',
      // ioredis is CommonJS and loads Node.js built-ins with `require()`. Our code must declare neither imported name.
      banner: {
        js: "import Module, { createRequire } from 'node:module'; const require = createRequire(import.meta.url);",
      },
    }),
  'webpack.cjs': async (folder, entry, outfile) =>
    await new Promise((resolve, reject) => {
      const output = { path: folder, filename: outfile };
      const plugins = [new webpack.optimize.LimitChunkCountPlugin({ maxChunks: 1 })];
      // The first esbuild bundle already covers minified code, and is much faster.
      const optimization = { minimize: false };
      webpack(
        {
          context: folder,
          entry: `./${entry}`,
          output,
          plugins,
          optimization,
          target: 'node',
          mode: 'production',
        },
        (error, stats) => {
          if (error ?? stats?.hasErrors()) reject(error ?? new Error(stats?.toString()));
          else resolve(stats);
        },
      );
    }),
  'rollup.mjs': async (folder, entry, outfile) => {
    const plugins = [nodeResolve({ preferBuiltins: true }), commonjs(), json()];
    const bundle = await rollup({ input: join(folder, entry), plugins, onwarn() {} });
    await bundle.write({ file: join(folder, outfile), format: 'es', inlineDynamicImports: true });
    await bundle.close();
  },
};

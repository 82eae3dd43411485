import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** A copy of the repository's scripts, with its own download cache. It is removed after the test. */
export class ScriptsCopy {
  readonly path: string = mkdtempSync(join(tmpdir(), 'switchmaster-scripts-'));

  constructor() {
    onTestFinished(() => rmSync(this.path, { recursive: true }));
    for (const folder of ['.ci', 'scripts'])
      cpSync(join(import.meta.dirname, '../..', folder), join(this.path, folder), { recursive: true });
  }

  write(file: string, text: string): void {
    const path = join(this.path, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { mode: 0o755 });
  }

  writeProgram(file: string, script: string): void {
    this.write(file, `#!/bin/sh\n${script}\n`);
  }
}

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { inject } from 'vitest'

/** Stops a command that hangs. A busy machine may take many times as long as an idle machine. */
const COMMAND_TIMEOUT_MS = 120_000

export interface Outcome {
  /** Null if the command was stopped after the timeout. */
  readonly status: number | null
  readonly stdout: string
  readonly stderr: string
}

/** An empty temporary folder in which the `clusterscope` command and library are installed. */
export class Workspace {
  readonly #root = mkdtempSync(join(tmpdir(), 'clusterscope-docs-'))
  readonly #folder = join(this.#root, 'work')
  readonly #bin = join(this.#root, 'bin')

  constructor() {
    const cli = inject('cli')
    for (const name of ['work', 'bin', 'node_modules']) mkdirSync(join(this.#root, name))
    symlinkSync(dirname(dirname(cli)), join(this.#root, 'node_modules/clusterscope'))
    this.#addProgram('node', `exec "${process.execPath}" "$@"`)
    this.#addProgram('clusterscope', `exec node "${cli}" "$@"`)
    // The real npx could download a package of the same name.
    this.#addProgram('npx', 'exec "$@"')
  }

  #addProgram(name: string, script: string): void {
    writeFileSync(join(this.#bin, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  }

  write(name: string, text: string): void {
    const file = join(this.#folder, name)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, `${text}\n`)
  }

  /** Runs a shell command. A server is stopped as soon as it prints its URL, which counts as success. */
  async run(command: string, isServer = false): Promise<Outcome> {
    const child = spawn('bash', ['-o', 'pipefail', '-c', command], {
      cwd: this.#folder,
      // With CI set, the server does not open a browser.
      env: { ...process.env, CI: '1', PATH: `${this.#bin}${delimiter}${process.env.PATH}` },
      stdio: ['ignore', 'pipe', 'pipe'],
      // A process group of its own lets one signal stop a whole pipeline.
      detached: true,
    })
    const stop = () => {
      if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL')
    }
    let [stdout, stderr, isServing] = ['', '', false]
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderr += text
    })
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      stdout += text
      if (!isServer || isServing || !stdout.includes('http://')) return
      isServing = true
      stop()
    })
    const timer = setTimeout(stop, COMMAND_TIMEOUT_MS)
    await once(child, 'close').finally(() => clearTimeout(timer))
    return { status: isServing ? 0 : child.exitCode, stdout, stderr }
  }

  remove(): void {
    rmSync(this.#root, { recursive: true })
  }
}

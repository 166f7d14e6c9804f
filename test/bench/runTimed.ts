import { spawnSync } from 'node:child_process'

interface TimedOutput {
  readonly output: string
  readonly seconds: number
}

/** Runs a command, and returns its output and the CPU time of all its processes and threads. */
export function runTimed(folder: string, command: readonly string[], input = ''): TimedOutput {
  const { stdout, stderr, status } = spawnSync('bash', ['-c', 'TIMEFORMAT="%U %S"; time "$@"', 'bash', ...command], {
    cwd: folder,
    input,
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C' },
    maxBuffer: Number.POSITIVE_INFINITY,
  })
  const [, user, system] = /([\d.]+) ([\d.]+)\n$/.exec(stderr) ?? []
  // Clusterscope prints a result and exits with status 1 if it finds a violation.
  const isViolation = status === 1 && command[0] === process.execPath && stdout !== ''
  if ((status !== 0 && !isViolation) || user === undefined) throw new Error(`${command[0]} failed:\n${stdout}${stderr}`)
  return { output: stdout, seconds: Number(user) + Number(system) }
}

/** Runs the packaged command line of a checkout. */
export const runClusterscopeTimed = (checkout: string, args: readonly string[], input?: string): TimedOutput =>
  runTimed(checkout, [process.execPath, 'lib/clusterscope.js', ...args], input)

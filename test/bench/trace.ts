import { execFileSync, spawnSync } from 'node:child_process'
import { median } from './measure.ts'

const ROUNDS = 3
const PRINT_CPU_TIME =
  'data:text/javascript,process.on("exit",()=>{const{user,system}=process.cpuUsage();console.error(user+system)})'

export interface TraceMeasurement {
  readonly nodes: number
  readonly trace_s: number
  readonly run_s: number
  readonly ratio: number
}

/**
 * Times `trace` and `run` alternately, on one round of maintenance of a Chord ring of each size. It builds and measures
 * the packaged command, because compiling the TypeScript source would add the same large cost to both times.
 */
export function compareTraceWithRun(sizes: readonly number[]): TraceMeasurement[] {
  execFileSync('npm', ['run', '-s', 'build:lib'], { stdio: 'pipe' })
  return sizes.map((nodes) => {
    const scenario = JSON.stringify({
      schema: 'clusterscope/1',
      lab: 'chord',
      title: 'bench',
      config: { bits: 20, nodes: { count: nodes, placement: 'hash' }, routing: 'finger' },
      actions: [{ do: 'maintain', rounds: 1 }],
    })
    const pairs = Array.from({ length: ROUNDS }, () => ({
      run: measureCommand_s('run', scenario),
      trace: measureCommand_s('trace', scenario),
    }))
    return {
      nodes,
      trace_s: median(pairs.map(({ trace }) => trace)),
      run_s: median(pairs.map(({ run }) => run)),
      ratio: median(pairs.map(({ trace, run }) => trace / run)),
    }
  })
}

/** Returns the CPU time of a command, in seconds. The command's output is discarded. */
function measureCommand_s(verb: 'run' | 'trace', scenario: string): number {
  const { status, stderr } = spawnSync(
    process.execPath,
    ['--import', PRINT_CPU_TIME, 'lib/clusterscope.js', verb, '-'],
    { input: scenario, stdio: ['pipe', 'ignore', 'pipe'], encoding: 'utf8' },
  )
  if (status !== 0) throw new Error(`clusterscope ${verb} failed: ${stderr}`)
  return Number(stderr.trim().split('\n').at(-1)) / 1e6
}

import { spawnSync } from 'node:child_process'
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { RandomStream } from '../../src/engine/kernel/random.ts'
import { median } from './measure.ts'

const WORDS = 50_000
const LETTERS = 'etaoinshrdlucmfwypvbgkjqxz'

/** Writes a text of the given size. As in natural language, a few words are frequent and most are rare. */
export function writeText(file: string, megabytes: number): void {
  const random = new RandomStream(1, 'workload')
  const letter = () => LETTERS[Math.floor(LETTERS.length * random.float() * random.float())] as string
  const words = Array.from({ length: WORDS }, () => Array.from({ length: 2 + random.below(9) }, letter).join(''))
  const output = openSync(file, 'w')
  for (let done = 0; done < megabytes; done++) {
    let text = ''
    while (text.length < 1e6) {
      text += `${words[Math.floor(WORDS ** random.float()) - 1]}${random.float() < 0.08 ? '\n' : ' '}`
    }
    writeSync(output, text.slice(0, 1e6))
  }
  closeSync(output)
}

/** The baseline: reads the whole file, splits it and counts in a Map. */
function countNaively(file: string): { seconds: number; top: [string, number] } {
  const start = performance.now()
  const counts = new Map<string, number>()
  for (const word of readFileSync(file, 'utf8').split(/\s+/)) counts.set(word, (counts.get(word) ?? 0) + 1)
  const seconds = (performance.now() - start) / 1000
  const [top] = [...counts].sort((a, b) => b[1] - a[1]) as [[string, number]]
  return { seconds, top }
}

// On Linux, a child process inherits `maxRSS` from its parent, which is large after other benchmarks. VmHWM starts anew.
const PEAK_MEMORY_kB =
  process.platform === 'linux'
    ? '/VmHWM:\\s*(\\d+)/.exec(readFileSync("/proc/self/status", "utf8"))[1]'
    : 'process.resourceUsage().maxRSS'

export const PRINT_PEAK_MEMORY = `data:text/javascript,${encodeURIComponent(
  `import { readFileSync } from "node:fs"; process.on("exit", () => console.error(${PEAK_MEMORY_kB}))`,
)}`

/** Returns the peak memory that `PRINT_PEAK_MEMORY` printed. A long command also prints its progress to `stderr`. */
export function parsePeakMemory_MB(stderr: string): number {
  const lines = stderr.match(/^\d+$/gm)
  if (lines === null) throw new Error(`The command did not print its peak memory: ${stderr}`)
  return Math.max(...lines.map(Number)) / 1000
}

function countWithCli(file: string): { seconds: number; top: [string, number]; peak_MB: number } {
  const args = ['--import', PRINT_PEAK_MEMORY, 'src/cli/main.ts', 'wordcount', file, '--top', '1']
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  const { seconds, top } = JSON.parse(stdout) as { seconds: number; top: [[string, number]] }
  return { seconds, top: top[0], peak_MB: parsePeakMemory_MB(stderr) }
}

export interface WordCountMeasurement {
  readonly megabytes: number
  readonly MB_per_s: number
  readonly peak_MB: number
  /** The speedup over the baseline. Omitted for texts that are too long for the baseline to hold in memory. */
  readonly ratio?: number
}

/** Counts a text with the command line. With `isCompared`, alternates with the baseline. */
export function measureCounting(megabytes: number, rounds: number, isCompared: boolean): WordCountMeasurement {
  const folder = mkdtempSync(join(tmpdir(), 'wordcount-'))
  const file = join(folder, 'text.txt')
  try {
    writeText(file, megabytes)
    const all = Array.from({ length: rounds }, () => {
      const counted = countWithCli(file)
      if (!isCompared) return { ...counted, ratio: 0 }
      const plain = countNaively(file)
      if (plain.top.join(' ') !== counted.top.join(' '))
        throw new Error(`The command and the baseline disagree about the most frequent word in ${file}`)
      return { ...counted, ratio: plain.seconds / counted.seconds }
    })
    return {
      megabytes,
      MB_per_s: megabytes / median(all.map(({ seconds }) => seconds)),
      peak_MB: Math.max(...all.map(({ peak_MB }) => peak_MB)),
      ...(isCompared ? { ratio: median(all.map(({ ratio }) => ratio)) } : {}),
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

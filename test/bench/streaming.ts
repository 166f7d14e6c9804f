import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { PRINT_PEAK_MEMORY, parsePeakMemory_MB, writeText } from './wordcount.ts'

/** Word count in two languages. The awk scripts are faster, so they show the cost of sorting more clearly. */
const SCRIPTS = {
  awk: {
    interpreter: 'awk -f',
    mapper: '{ for (i = 1; i <= NF; i++) print $i "\\t1" }',
    reducer: 'NR > 1 && $1 != word { print word "\\t" n; n = 0 } { word = $1 ""; n += $2 } END { print word "\\t" n }',
  },
  python: {
    interpreter: 'python3',
    mapper: 'import sys\nfor line in sys.stdin:\n  for word in line.split(): sys.stdout.write(word + "\\t1\\n")',
    reducer: `import sys
word, n = None, 0
for line in sys.stdin:
  key, value = line.split("\\t")
  if key != word:
    if n: print(word, n, sep="\\t")
    word, n = key, 0
  n += int(value)
print(word, n, sep="\\t")`,
  },
} as const

export interface StreamingMeasurement {
  readonly megabytes: number
  readonly language: keyof typeof SCRIPTS
  readonly seconds: number
  /** The peak memory of Clusterscope's own process, without the mappers and the reducer. */
  readonly peak_MB: number
  /** The time relative to `mapper | LC_ALL=C sort | reducer`. */
  readonly ratio?: number
}

function timeCommand(program: string, args: readonly string[], cwd: string): { seconds: number; stderr: string } {
  const start = performance.now()
  const { status, stderr } = spawnSync(program, args, { cwd, encoding: 'utf8' })
  if (status !== 0) throw new Error(`${program} exited with status ${status}: ${stderr}`)
  return { seconds: (performance.now() - start) / 1000, stderr }
}

/** Counts words with `clusterscope streaming`. With `isCompared`, also runs the shell pipeline and compares the output. */
export function measureStreaming(
  megabytes: number,
  language: keyof typeof SCRIPTS,
  isCompared: boolean,
): StreamingMeasurement {
  const folder = mkdtempSync(join(tmpdir(), 'streaming-'))
  try {
    const scripts = SCRIPTS[language]
    writeText(join(folder, 'text.txt'), megabytes)
    for (const name of ['mapper', 'reducer'] as const) writeFileSync(join(folder, name), scripts[name])
    const [mapper, reducer] = [`${scripts.interpreter} mapper`, `${scripts.interpreter} reducer`]
    const cli = ['--import', PRINT_PEAK_MEMORY, resolve('src/cli/main.ts')]
    const job = [
      '-files',
      'mapper,reducer',
      '-input',
      'text.txt',
      '-output',
      'out',
      '-mapper',
      mapper,
      '-reducer',
      reducer,
    ]
    const { seconds, stderr } = timeCommand(process.execPath, [...cli, 'streaming', ...job], folder)
    const peak_MB = parsePeakMemory_MB(stderr)
    if (!isCompared) return { megabytes, language, seconds, peak_MB }
    const pipeline = timeCommand('sh', ['-c', `${mapper} < text.txt | LC_ALL=C sort | ${reducer} > expected`], folder)
    if (!readFileSync(join(folder, 'expected')).equals(readFileSync(join(folder, 'out/part-00000')))) {
      throw new Error('The streaming job and the pipeline gave different counts.')
    }
    return { megabytes, language, seconds, peak_MB, ratio: seconds / pipeline.seconds }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

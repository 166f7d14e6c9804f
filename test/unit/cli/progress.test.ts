import { afterEach, expect, test, vi } from 'vitest'
import { CliProgressReporter } from '../../../src/cli/progress.ts'

afterEach(() => vi.useRealTimers())

/** Returns the progress output of ten minutes of work. Each message contains the second at which it was written. */
function outputOf10Minutes(isTTY: boolean): string[] {
  vi.useFakeTimers()
  const output: string[] = []
  const progress = new CliProgressReporter({ isTTY, write: (text) => output.push(text) })
  for (let second = 1; second <= 600; second++) {
    vi.advanceTimersByTime(1000)
    progress.report(() => `${second} s`)
  }
  progress.end()
  return output
}

test('a log gets its first line after 10 seconds, then lines at growing intervals of up to one minute', () => {
  expect(outputOf10Minutes(false).slice(0, 5)).toEqual(['10 s\n', '30 s\n', '70 s\n', '130 s\n', '190 s\n'])
})

test('a terminal shows one line that is updated in place and cleared at the end', () => {
  const output = outputOf10Minutes(true)
  expect(output.slice(0, 2)).toEqual(['\r\u001b[K1 s', '\r\u001b[K2 s'])
  expect(output.at(-1)).toBe('\r\u001b[K')
})

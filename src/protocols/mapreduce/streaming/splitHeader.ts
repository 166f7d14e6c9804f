import { linesOfPythonCode } from '../../python/python2.ts'

export const ONLY_FIRST_SPLIT = 'Each map task reads one split, and only a file’s first split has the header.'

/** Returns a statement of a Python script that seems to take the first line of standard input as a header. */
export function findHeaderSkip(source: string): string | undefined {
  const lines = linesOfPythonCode(source).map((line) => line.trim())
  // Variables such as `reader = csv.reader(sys.stdin)` also stand for the input.
  const variables = lines.flatMap((line) => /^(\w+) *=(?!.*\.readline\().*\bstdin\b/.exec(line)?.[1] ?? [])
  const input = `(sys\\.stdin|${['stdin', ...variables].join('|')})`
  // Under another name, such as `line`, the first line is usually data.
  const discardsLine = new RegExp(`^((_|head\\w*|col\\w*) *= *)?(next\\(${input}[,)]|${input}\\.readline\\(\\))`)
  const slicesLines = new RegExp(`\\b(in ${input}|stdin\\.readlines\\(\\))\\[1:\\]`)
  return lines.find((line) => discardsLine.test(line) || slicesLines.test(line))
}

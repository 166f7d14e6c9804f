/** Code that works only in Python 2, with the error that Python 3 reports for it and the change that it needs. */
const PYTHON_2_FEATURES: readonly (readonly [code: RegExp, error: RegExp, change: string])[] = [
  [/(^|[:;])\s*print\s*>>/, /TypeError.*>>/, 'write print(…, file=sys.stderr) instead of print >>sys.stderr, …'],
  [/(^|[:;])\s*print(\s+[\w[{]|\s*")/, /SyntaxError/, 'write print(…) with parentheses'],
  [/^\s*except\s+([\w.]+|\(.*\))\s*,\s*\w+\s*:/, /SyntaxError/, 'write "except … as e" instead of "except …, e"'],
  [/^\s*raise\s+[\w.]+\s*,/, /SyntaxError/, 'write raise Error(…) instead of raise Error, …'],
  [/\blambda\s*\(/, /SyntaxError/, 'write lambda pair: pair[0] instead of lambda (a, b): a'],
  [/<>/, /SyntaxError/, 'write != instead of <>'],
  [/\bxrange\(/, /NameError.*xrange/, 'write range instead of xrange'],
  [/\braw_input\(/, /NameError.*raw_input/, 'write input instead of raw_input'],
  [/(?<![\w.])unicode\(/, /NameError.*unicode/, 'write str instead of unicode'],
  [/(?<![\w.])long\(/, /NameError.*long/, 'write int instead of long'],
  [/\.iter(items|keys|values)\(/, /AttributeError.*'iter/, 'write items(), keys() or values() without "iter"'],
  [/\.has_key\(/, /AttributeError.*has_key/, 'write "key in table" instead of table.has_key(key)'],
  [/\bsys\.maxint\b/, /AttributeError.*maxint/, 'write sys.maxsize instead of sys.maxint'],
  [/\bstring\.maketrans\(/, /AttributeError.*maketrans/, 'write str.maketrans instead of string.maketrans'],
  [/\bsetdefaultencoding\(/, /Error.*(reload|setdefaultencoding)/, 'remove reload(sys) and sys.setdefaultencoding'],
]

export const isPythonScript = (name: string, source: string): boolean =>
  name.endsWith('.py') || /^#!.*python/.test(source)

const STRING_OR_COMMENT = /#.*|("""|''')[\s\S]*?\1|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'/g

/** Returns the lines of a Python script, with its comments removed and each string literal replaced by `""`. */
export function linesOfPythonCode(source: string): string[] {
  const empty = (text: string) => (text.startsWith('#') ? '' : `""${text.replace(/[^\n]/g, '')}`)
  return source.replace(STRING_OR_COMMENT, empty).split('\n')
}

/**
 * Lists the changes that a Python 2 script needs for Python 3.
 *
 * @param errorOutput the script's standard error, or undefined if no interpreter was found. A script that failed for
 * another reason gets no explanation.
 */
export function describeChangesNeededForPython3(
  name: string,
  source: string,
  errorOutput?: string,
): string | undefined {
  if (!isPythonScript(name, source)) return undefined
  const lines = linesOfPythonCode(source)
  const found = PYTHON_2_FEATURES.map(([code, error, change]) => ({
    numbers: lines.flatMap((line, i) => (code.test(line) ? [i + 1] : [])),
    error,
    change,
  })).filter(({ numbers }) => numbers.length > 0)
  if (!found.some(({ error }) => errorOutput === undefined || error.test(errorOutput))) return undefined
  return [
    `${name} is written in Python 2. To run it with python3, make at least these changes:`,
    ...(/^#!.*python(?!3)/.test(source) ? ['  Line 1: write #!/usr/bin/env python3'] : []),
    ...found.map(({ numbers, change }) => `  Line${numbers.length > 1 ? 's' : ''} ${numbers.join(', ')}: ${change}`),
    'Also check each division: 7 / 2 is 3 in Python 2, but 3.5 in Python 3. Write 7 // 2 to get 3.',
  ].join('\n')
}

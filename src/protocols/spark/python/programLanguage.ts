export type SparkProgramLanguage = 'javascript' | 'python'

const JAVASCRIPT_SIGNS = /=>|^[ \t]*(const|let|var|function) [\w$[{]/m
const PYTHON_SIGNS =
  /\blambda\b[\w ,]{0,100}:|^[ \t]*(#|def \w+ ?\(|from [\w.]+ import |import [\w.]+[ \t]*$|print\(|for [\w, ]{1,100} in )/m

/** Returns undefined if the program has the signs of both languages, or of neither. */
export function detectSparkProgramLanguage(program: string): SparkProgramLanguage | undefined {
  if (/^[ \t]*(from|import) pyspark\b|^# %% Cell \d/m.test(program)) return 'python'
  const isPython = PYTHON_SIGNS.test(program)
  if (isPython === JAVASCRIPT_SIGNS.test(program.replace(/"[^"\n]{0,200}"|'[^'\n]{0,200}'/g, ''))) return undefined
  return isPython ? 'python' : 'javascript'
}

import type { PhraseTable } from '../../../../engine/text/phraseTable.ts'

/** Names from Python and Scala, with the code to write instead. */
const REPLACEMENTS: PhraseTable = {
  _: 'a function such as (a, b) => a + b',
  True: 'true',
  False: 'false',
  None: 'null',
  len: 'x.length',
  int: 'Number(x)',
  float: 'Number(x)',
  str: 'String(x)',
  sum: 'x.reduce((a, b) => a + b, 0)',
  add: '(a, b) => a + b',
  range: 'Array.from({ length: n }, (_, i) => i)',
  List: '[1, 2, 3]',
  Seq: '[1, 2, 3]',
  spark: 'sc',
}

export const ADVICE_ON_PRINT_CALLS = 'Clusterscope shows the result of every action, such as rdd.collect().'

export const DATA_FRAME_METHOD = /\b(toDF|toDS|createDataFrame|read|sql|select|withColumn|agg|show)\b/
export const ADVICE_ON_DATA_FRAMES =
  'Clusterscope has only RDDs, and no DataFrames or Spark SQL. Start with sc.textFile or sc.parallelize.'

const SYNTAX_ADVICE: readonly (readonly [RegExp, string])[] = [
  [/\bval\s+[\w(]/, 'The program must be JavaScript, so write const instead of val.'],
  [/\blambda\b[\w, ]*:/, 'The program must be JavaScript, so write (x) => … instead of lambda x: ….'],
  [/\bcase\s*\(|\(\s*\(\w+,\s*\w+\)\s*\)\s*=>/, 'To unpack a pair, write ([key, value]) => ….'],
]

/**
 * Returns advice for an error of the interpreter that a habit from Python or Scala has probably caused.
 *
 * @param causeOfUndefined The text of the latest warning about code that evaluates to undefined, if the failed code
 * produced such a warning. That undefined value may have caused the error.
 */
export function adviseOnProgramError(
  problem: string,
  sourceLine: string,
  causeOfUndefined?: string,
): string | undefined {
  if (causeOfUndefined !== undefined && /^(TypeError|(undefined|NaN) is not JSON|The result must)/.test(problem))
    return causeOfUndefined
  if (problem === 'undefined is not JSON: record')
    return 'Look for a missing return statement, a misspelled field, or an input line that lacks a field.'
  if (problem.startsWith('A function is not JSON')) return 'To call a function, add ().'
  if (problem.startsWith('SyntaxError')) return SYNTAX_ADVICE.find(([pattern]) => pattern.test(sourceLine))?.[1]
  const name = /^ReferenceError: '?(\w+)'? is not defined/.exec(problem)?.[1]
  if (name === undefined) return undefined
  if (/^(p?print|println|printf)$/.test(name)) return ADVICE_ON_PRINT_CALLS
  if (/^(SparkSession|sqlContext)$/.test(name) || (name === 'spark' && DATA_FRAME_METHOD.test(sourceLine)))
    return ADVICE_ON_DATA_FRAMES
  if (Object.hasOwn(REPLACEMENTS, name) && !new RegExp(`\\b${name}\\s*=[^=>]`).test(sourceLine))
    return `Write ${REPLACEMENTS[name]} instead.`
  return `Check its spelling, or declare it where it gets its first value: const ${name} = … (or let, if it changes later).`
}

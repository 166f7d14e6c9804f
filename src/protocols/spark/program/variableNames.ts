const COMMENT_OR_STRING = /\/\/.*|\/\*[\s\S]*?\*\/|'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|`(?:[^`\\]|\\.)*`/gu
/** `name = receiver`, where the receiver starts a chain of method calls. */
const ASSIGNMENT = /(?<![\w$.])([A-Za-z_$][\w$]*)\s*=\s*[A-Za-z_$][\w$]*/g
const METHOD_CALL = /\s*\.\s*(\w+)\s*\(/y

/**
 * Finds assignments such as `ranks = links.join(…).mapValues(…).cache()`. The result maps "line:column" of the last
 * call other than `cache` to the variable. As in a stack trace, the position of a call is its opening parenthesis.
 *
 * This is not a full parser. It may miss a name, which only leaves an RDD without a label.
 */
export function findAssignedVariables(source: string): ReadonlyMap<string, string> {
  // One space for each code point, because the interpreter counts columns in code points.
  const code = source.replace(COMMENT_OR_STRING, (text) => text.replace(/[^\n]/gu, ' '))
  const closing = matchParentheses(code)
  const names = new Map<string, string>()
  for (const assignment of code.matchAll(ASSIGNMENT)) {
    let lastCall: number | undefined
    METHOD_CALL.lastIndex = assignment.index + assignment[0].length
    for (let call = METHOD_CALL.exec(code); call !== null; call = METHOD_CALL.exec(code)) {
      const opening = METHOD_CALL.lastIndex - 1
      if (call[1] !== 'cache') lastCall = opening
      METHOD_CALL.lastIndex = (closing.get(opening) ?? code.length) + 1
    }
    if (lastCall === undefined) continue
    const lines = code.slice(0, lastCall + 1).split('\n')
    names.set(`${lines.length}:${lines.at(-1)?.length}`, assignment[1] as string)
  }
  return names
}

/** Maps the index of each opening parenthesis to the index of its closing one. */
function matchParentheses(code: string): Map<number | undefined, number> {
  const open: number[] = []
  const closing = new Map<number | undefined, number>()
  for (const { 0: parenthesis, index } of code.matchAll(/(?<!\\)[()]/g)) {
    if (parenthesis === '(') open.push(index)
    else closing.set(open.pop(), index)
  }
  return closing
}

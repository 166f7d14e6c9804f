/** Matches comments, strings and BigInt literals such as 2n. Only the literals are captured. */
const TOKENS = /\/\/.*|\/\*[\s\S]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|(?<![\w$.])(\d[\da-fox_]*n)\b/gi

/** Returns the first BigInt literal in a function's source code, with its line number. */
export function findBigIntLiteral(source: string): { readonly literal: string; readonly line: number } | undefined {
  for (const { 1: literal, index } of source.matchAll(TOKENS)) {
    if (literal !== undefined) return { literal, line: source.slice(0, index).split('\n').length }
  }
  return undefined
}

const EMIT_CALL = /(?<![\w$.])emit\s*\(/
const EMIT_DECLARATION = /\b(?:const|let|var|function)\s+emit\b/

/**
 * Whether a function's source code calls the global `emit`. Such a function need not return anything, even for a record
 * for which it emits nothing.
 */
export function callsGlobalEmit(source: string): boolean {
  const code = source.replace(TOKENS, ' ')
  return EMIT_CALL.test(code) && !EMIT_DECLARATION.test(code)
}

/** `callsGlobalEmit` as source code. An exported job checks its functions when it runs, because users can edit them. */
export const GLOBAL_EMIT_DETECTOR_SOURCE_CODE = `function callsGlobalEmit(source) {
  const code = source.replace(${TOKENS}, ' ')
  return ${EMIT_CALL}.test(code) && !${EMIT_DECLARATION}.test(code)
}`

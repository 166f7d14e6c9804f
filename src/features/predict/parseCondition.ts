/** The condition that a line of pseudocode tests or waits for. */
export interface PseudocodeCondition {
  readonly keyword: 'if' | 'wait'
  readonly text: string
}

const IF = /^(?:else )?if /

/**
 * Parses the condition of a pseudocode line. Only lines that begin with the keywords `if`, `else if` or `wait` have a
 * condition. `test/unit/scene/condition.test.ts` fails if a line loses its keyword.
 */
export function parsePseudocodeCondition(line: string): PseudocodeCondition | undefined {
  const keyword = IF.test(line) ? 'if' : line.startsWith('wait') ? 'wait' : undefined
  const [text = ''] = line.replace(IF, '').split(/:(?: |$)/)
  return keyword && { keyword, text }
}

import type { PseudocodeProcedure } from '../engine/run/protocol.ts'
import type { PhraseTable } from '../engine/text/phraseTable.ts'

/**
 * Builds a pseudocode procedure from a map of line names to line texts. Two leading spaces indent a line by one level.
 * A line's id is `name.line`, unless the line name contains a dot and is therefore a complete id.
 */
export function definePseudocodeProcedure(name: string, signature: string, lines: PhraseTable): PseudocodeProcedure {
  return {
    name,
    signature,
    lines: Object.entries(lines).map(([line, text]) => ({
      id: line.includes('.') ? line : `${name}.${line}`,
      indent: 1 + text.search(/\S/) / 2,
      text: text.trimStart(),
    })),
  }
}

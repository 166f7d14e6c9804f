import { descendingBy, distinctItems } from '../../../engine/text/collections.ts'
import { findSpellingCorrections, formatSuggestions } from '../../../engine/text/similarNames.ts'
import { PROTOCOL_FILE_NAME, type ProtocolCallFailure } from './failures.ts'
import { assignmentTargetOf, propertyNameOf, type SyntaxNode } from './syntaxTree.ts'

/**
 * `state.vote++` gives NaN if the state has no such field, and the sandbox notices that only after the handler has ended.
 * Returns a function that rewords such a failure and gives it the line of the update.
 *
 * @param fields the fields of the initial states.
 */
export function createMissingFieldExplainer(nodes: readonly SyntaxNode[], fields: readonly string[]) {
  const updateLines = new Map<string | undefined, number>()
  for (const { node, line } of nodes.toSorted(descendingBy('line'))) {
    const field = propertyNameOf(assignmentTargetOf(node))
    const isPlainAssignment = node.type === 'AssignmentExpression' && node.operator === '='
    const operands =
      isPlainAssignment && node.right.type === 'BinaryExpression' ? [node.right.left, node.right.right] : []
    if (field === undefined || fields.includes(field)) continue
    if (!isPlainAssignment || operands.some((operand) => propertyNameOf(operand) === field))
      updateLines.set(field, line)
  }
  return (failure: ProtocolCallFailure): ProtocolCallFailure => {
    const field = /^NaN is not JSON: state\.([\w$]+)$/.exec(failure.problem)?.[1]
    const line = updateLines.get(field)
    if (field === undefined || line === undefined) return failure
    const similar = findSpellingCorrections(field, distinctItems(fields))
    return {
      problem: `The initial state has no field ${field}, so state.${field} becomes NaN`,
      advice: similar.length > 0 ? formatSuggestions(similar) : 'Give the field a value in init.',
      stack: `${PROTOCOL_FILE_NAME}:${line}`,
    }
  }
}

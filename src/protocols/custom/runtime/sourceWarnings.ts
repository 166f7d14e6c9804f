import type { AnyNode } from 'acorn'
import { assignmentTargetOf, isFunctionNode, namesInPattern, type SyntaxNode } from './syntaxTree.ts'

const MAX_WARNINGS = 5
/** These methods return a new array and leave the old one unchanged. */
const COPYING_METHODS = ['concat', 'filter', 'slice', 'toSorted', 'toReversed', 'toSpliced']

/**
 * Finds valid code that probably does not do what its author meant, in a way that can change a verdict unnoticed.
 *
 * @param stateFields the fields of the initial states.
 */
export function findSourceWarnings(nodes: readonly SyntaxNode[], stateFields: readonly string[]): string[] {
  const writtenFields = new Set(nodes.map(({ node }) => propertyNameOf(assignmentTargetOf(node))))
  const usesAssign = nodes.some(({ node }) => propertyNameOf(node) === 'assign')
  const unwrittenFields = usesAssign ? [] : stateFields.filter((field) => !writtenFields.has(field))
  const warnings = nodes
    .toSorted((a, b) => a.line - b.line)
    .flatMap(
      (item) =>
        warnOfUnusedValue(item) ??
        warnOfWrongSize(item) ??
        warnOfAsyncFunction(item) ??
        warnOfForEachResult(item) ??
        warnOfCopy(item, nodes, unwrittenFields) ??
        [],
    )
  return [...new Set(warnings)].slice(0, MAX_WARNINGS)
}

const propertyNameOf = (node: AnyNode | undefined): string | undefined =>
  node?.type === 'MemberExpression' && !node.computed ? namesInPattern(node.property)[0] : undefined

const calledMethodOf = (node: AnyNode | undefined) =>
  node?.type === 'CallExpression' ? propertyNameOf(node.callee) : undefined

function warnOfUnusedValue({ node, line }: SyntaxNode): string | undefined {
  if (node.type !== 'ExpressionStatement') return undefined
  const value = node.expression.type === 'LogicalExpression' ? node.expression.right : node.expression
  const hasNoEffect =
    ['BinaryExpression', 'MemberExpression', 'Identifier'].includes(value.type) ||
    (value.type === 'UnaryExpression' && value.operator === '!') ||
    COPYING_METHODS.includes(calledMethodOf(value) ?? '')
  return hasNoEffect
    ? `Line ${line} computes a value but does not use it. Look for a missing return statement or assignment.`
    : undefined
}

/** Every comparison of the undefined result with a number is false. */
function warnOfWrongSize({ node, line }: SyntaxNode): string | undefined {
  const name = propertyNameOf(node)
  if (node.type !== 'MemberExpression' || name === undefined) return undefined
  const { object } = node
  const isArray = [...COPYING_METHODS, 'map'].includes(calledMethodOf(object) ?? '')
  const isCollection = object.type === 'NewExpression' && /^(Set|Map)$/.test(namesInPattern(object.callee)[0] ?? '')
  const isWrong = (isArray && !(name in Array.prototype)) || (isCollection && name === 'length')
  return isWrong
    ? `Line ${line} reads the field ${name}, which is undefined. An array has a length, and a Set or a Map has a size.`
    : undefined
}

const warnOfAsyncFunction = ({ node, line }: SyntaxNode): string | undefined =>
  isFunctionNode(node) && node.async
    ? `The async function in line ${line} hides its exceptions, so it may stop unnoticed. Remove the word async.`
    : undefined

function warnOfForEachResult({ node, owner, line }: SyntaxNode): string | undefined {
  const returnsBoolean =
    node.type === 'ReturnStatement' && node.argument?.type === 'Literal' && typeof node.argument.value === 'boolean'
  return returnsBoolean && calledMethodOf(owner?.parent?.node) === 'forEach'
    ? `Line ${line} returns a value to forEach, which ignores it. Use every, some or a for loop.`
    : undefined
}

/** Finds `let { count } = state; count++` in a module that never assigns to `state.count`. */
function warnOfCopy({ node, owner, line }: SyntaxNode, nodes: readonly SyntaxNode[], fields: readonly string[]) {
  const name = namesInPattern(assignmentTargetOf(node)).find((variable) => fields.includes(variable))
  const first = owner?.node.params[0]
  if (name === undefined || first === undefined) return undefined
  const isCopy =
    first.type === 'ObjectPattern'
      ? namesInPattern(first).includes(name)
      : nodes.some(({ node: other, owner: otherOwner }) => {
          if (otherOwner !== owner || other.type !== 'VariableDeclarator') return false
          const origin = other.init?.type === 'MemberExpression' ? other.init.object : other.init
          return namesInPattern(other.id).includes(name) && namesInPattern(origin)[0] === namesInPattern(first)[0]
        })
  return isCopy
    ? `Line ${line} changes the variable ${name}, which is only a copy. To change the state, assign to state.${name}.`
    : undefined
}

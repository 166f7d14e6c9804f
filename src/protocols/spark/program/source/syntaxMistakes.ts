import type { AnyNode } from 'acorn'
import {
  calledMethodOf,
  expressionModifiedBy,
  listSyntaxNodesWithAncestors,
  type SyntaxNodeWithAncestors,
} from './syntaxTree.ts'

/** Valid JavaScript that cannot mean what its author intended. A fatal mistake stops the program. */
export interface SyntaxMistake {
  readonly isFatal: boolean
  readonly text: string
}

const fatal = (text: string): SyntaxMistake => ({ isFatal: true, text })
const warning = (text: string): SyntaxMistake => ({ isFatal: false, text })

const METHODS_WITHOUT_ARGUMENTS = ['cache', 'persist', 'collect', 'count', 'distinct', 'groupByKey', 'keys', 'values']
const VALUES_WITHOUT_EFFECT = /^(Identifier|(Member|Binary|Array|ArrowFunction)Expression)$/
/**
 * Matches a string that looks like a regular expression, such as `\s`. Scala's `split` would treat it as one, but
 * JavaScript's does not.
 */
const REGULAR_EXPRESSION = /\\[sSWd|.t]|^\[.+\][+*]?$|^ \+$/

const hasEffect = (node: AnyNode): boolean =>
  expressionModifiedBy(node) !== undefined ||
  (node.type === 'UnaryExpression' && node.operator === 'delete') ||
  /^(sort|reverse|forEach|fill|clear|assign)$/.test(calledMethodOf(node) ?? '')

/** Whether a node is a call that may have a side effect. Calls of string methods have none. */
const mayHaveEffect = (node: AnyNode): boolean =>
  /^(Call|New|Yield)Expression$/.test(node.type) && !((calledMethodOf(node) ?? '') in String.prototype)

/**
 * Finds `(x, y)` written as a tuple. JavaScript evaluates it to `y`, so it is a mistake unless `x` has a side effect.
 */
function findIgnoredValue(expressions: readonly AnyNode[]): SyntaxMistake | undefined {
  const text = 'In JavaScript, (x, y) is only y, and x is ignored. Write a pair as [x, y].'
  const ignored = expressions
    .slice(0, -1)
    .map((expression) => listSyntaxNodesWithAncestors(expression).map(({ node }) => node))
    .filter((nodes) => !nodes.some(hasEffect))
  if (ignored.length === 0) return undefined
  return ignored.every((nodes) => nodes.some(mayHaveEffect)) ? warning(text) : fatal(text)
}

/** Finds the habits from Python and Scala that JavaScript would accept with another meaning. */
export function findSyntaxMistake({ node, parent }: SyntaxNodeWithAncestors): SyntaxMistake | undefined {
  if ('async' in node && node.async)
    return fatal('A program cannot use async or await. An action returns its value, so remove both words.')
  if (node.type === 'SequenceExpression') return findIgnoredValue(node.expressions)
  if (node.type === 'ExpressionStatement') return findUnusedValue(node.expression)
  if (
    node.type === 'AssignmentExpression' &&
    node.operator === '=' &&
    parent !== undefined &&
    isCondition(node, parent)
  )
    return warning('This condition assigns a value with =. To compare two values, write ===.')
  if (node.type !== 'CallExpression') return undefined
  const [method, [first]] = [calledMethodOf(node), node.arguments]
  if (method === 'split' && first === undefined)
    return fatal('In JavaScript, split() without a separator returns the whole text. Write split(/\\s+/).')
  if (method === 'split' && first?.type === 'Literal' && typeof first.value === 'string')
    return REGULAR_EXPRESSION.test(first.value)
      ? warning(`split looks for the exact text ${first.raw}. For a regular expression, write /${first.value}/.`)
      : undefined
  const parameters = first !== undefined && 'params' in first ? first.params : []
  if (/^reduce(ByKey)?$/.test(method ?? '') && parameters.length === 1 && parameters[0]?.type === 'ArrayPattern')
    return fatal(`${method} passes two values to its function, not one pair. Write (a, b) => … without brackets.`)
  return undefined
}

function findUnusedValue(node: AnyNode): SyntaxMistake | undefined {
  const name = node.type === 'MemberExpression' && node.property.type === 'Identifier' ? node.property.name : ''
  if (METHODS_WITHOUT_ARGUMENTS.includes(name))
    return fatal(`${name} does nothing without parentheses. Write ${name}().`)
  return VALUES_WITHOUT_EFFECT.test(node.type)
    ? warning('The value of this line is not used. In a function with braces, write return before the value.')
    : undefined
}

function isCondition(node: AnyNode, { node: outer, parent }: SyntaxNodeWithAncestors): boolean {
  if (outer.type === 'IfStatement') return outer.test === node
  return outer.type === 'ArrowFunctionExpression' && parent !== undefined && calledMethodOf(parent.node) === 'filter'
}

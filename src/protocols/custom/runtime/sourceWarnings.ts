import type { AnyNode } from 'acorn'
import { ascendingBy, distinctItems } from '../../../engine/text/collections.ts'
import {
  assignmentTargetOf,
  isFunctionNode,
  propertyNameOf,
  type SyntaxNode,
  variableNamesInPattern,
} from './syntaxTree.ts'

const MAX_WARNINGS = 5
/** These methods return a new array and leave the old one unchanged. */
const COPYING_METHODS = ['concat', 'filter', 'slice', 'toSorted', 'toReversed', 'toSpliced']

/**
 * Finds valid code that probably does not do what its author meant, in a way that can change a verdict unnoticed.
 *
 * @param stateFields the fields of the initial states.
 */
export function findLikelyMistakesInSource(nodes: readonly SyntaxNode[], stateFields: readonly string[]): string[] {
  const writtenFields = new Set(nodes.map(({ node }) => propertyNameOf(assignmentTargetOf(node))))
  const usesAssign = nodes.some(({ node }) => propertyNameOf(node) === 'assign')
  const unwrittenFields = usesAssign ? [] : stateFields.filter((field) => !writtenFields.has(field))
  const warnings = nodes
    .toSorted(ascendingBy('line'))
    .flatMap(
      (item) =>
        warnOfUnusedValue(item) ??
        warnOfWrongSize(item) ??
        warnOfAsyncFunction(item) ??
        warnOfForEachResult(item) ??
        warnOfReturnedMessage(item) ??
        warnOfCopy(item, nodes, unwrittenFields) ??
        warnOfUnstoredCopy(item, nodes) ??
        warnOfSharedPattern(item, nodes) ??
        [],
    )
  return distinctItems(warnings).slice(0, MAX_WARNINGS)
}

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

/**
 * Finds mistakes such as `list.filter(f).size` or `new Set(x).length`. The value is undefined, so comparisons fail
 * silently.
 */
function warnOfWrongSize({ node, line }: SyntaxNode): string | undefined {
  const name = propertyNameOf(node)
  if (node.type !== 'MemberExpression' || name === undefined) return undefined
  const { object } = node
  const isArray = [...COPYING_METHODS, 'map'].includes(calledMethodOf(object) ?? '')
  const isCollection =
    object.type === 'NewExpression' && /^(Set|Map)$/.test(variableNamesInPattern(object.callee)[0] ?? '')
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
  const name = variableNamesInPattern(assignmentTargetOf(node)).find((variable) => fields.includes(variable))
  const first = owner?.node.params[0]
  if (name === undefined || first === undefined) return undefined
  const isCopy =
    first.type === 'ObjectPattern'
      ? variableNamesInPattern(first).includes(name)
      : nodes.some(({ node: other, owner: otherOwner }) => {
          if (otherOwner !== owner || other.type !== 'VariableDeclarator') return false
          const origin = other.init?.type === 'MemberExpression' ? other.init.object : other.init
          return (
            variableNamesInPattern(other.id).includes(name) &&
            variableNamesInPattern(origin)[0] === variableNamesInPattern(first)[0]
          )
        })
  return isCopy
    ? `Line ${line} changes the variable ${name}, which is only a copy. To change the state, assign to state.${name}.`
    : undefined
}

/** Finds `return { type: 'pong' }` in a handler. */
function warnOfReturnedMessage({ node, parent, owner, line }: SyntaxNode): string | undefined {
  const isReturned = parent?.node.type === 'ReturnStatement' || parent === owner
  if (node.type !== 'ObjectExpression' || !isReturned || !/^on[A-Z]/.test(keyOf(owner?.parent?.node) ?? ''))
    return undefined
  return node.properties.some((property) => /^(type|message)$/.test(keyOf(property) ?? ''))
    ? `Line ${line} returns an object, but the result of a handler is ignored. To send a message, use ctx.send.`
    : undefined
}

const keyOf = (node: AnyNode | undefined) =>
  node?.type === 'Property' ? variableNamesInPattern(node.key)[0] : undefined

/** Returns `x` for `{ ...x }`, `Object.assign({}, x)` and `JSON.parse(JSON.stringify(x))`. */
function originalOf(copy: AnyNode | null | undefined): AnyNode | undefined {
  if (copy?.type === 'ObjectExpression') return copy.properties.find((item) => item.type === 'SpreadElement')?.argument
  if (copy?.type !== 'CallExpression') return undefined
  const [method, [first, second]] = [calledMethodOf(copy), copy.arguments]
  if (method === 'assign' && first?.type === 'ObjectExpression') return second
  return method === 'parse' && first?.type === 'CallExpression' ? first.arguments[0] : undefined
}

/** Finds `const next = { ...state }; next.held = true` in a function that never stores `next` or its changed field. */
function warnOfUnstoredCopy({ node, owner, line }: SyntaxNode, nodes: readonly SyntaxNode[]): string | undefined {
  if (node.type !== 'VariableDeclarator' || node.id.type !== 'Identifier' || owner === undefined) return undefined
  const [copy, [original]] = [node.id.name, variableNamesInPattern(originalOf(node.init))]
  if (original === undefined || !owner.node.params.flatMap(variableNamesInPattern).includes(original)) return undefined
  const usesOf = (name: string) =>
    nodes.filter(
      ({ node: use }) =>
        use.type === 'Identifier' && use.name === name && node.end <= use.start && use.end <= owner.node.end,
    )
  const changedFields = (uses: readonly SyntaxNode[]) =>
    uses.flatMap(({ parent }) =>
      parent?.parent && assignmentTargetOf(parent.parent.node) === parent.node ? [propertyNameOf(parent.node)] : [],
    )
  const [uses, storedFields] = [usesOf(copy), changedFields(usesOf(original))]
  if (uses.some(({ parent }) => parent?.node.type !== 'MemberExpression')) return undefined
  return uses.length === 0 || changedFields(uses).some((field) => !storedFields.includes(field))
    ? `Line ${line} copies ${original} to ${copy}, but nothing stores the copy, so its changes are lost. Change ${original} itself.`
    : undefined
}

/**
 * Warns of a regular expression with the flag g or y that several calls share. In ordinary JavaScript, it continues
 * after its last match. In the sandbox it starts again at position 0, because the memory is reset before each call.
 */
function warnOfSharedPattern({ node, parent, owner, line }: SyntaxNode, nodes: readonly SyntaxNode[]) {
  const isConstructor = 'callee' in node && variableNamesInPattern(node.callee)[0] === 'RegExp'
  const flags = isConstructor ? (node.arguments[1] as { value?: unknown })?.value : 'regex' in node && node.regex?.flags
  if (typeof flags !== 'string' || !/[gy]/.test(flags)) return undefined
  const name =
    parent?.node.type === 'VariableDeclarator' ? variableNamesInPattern(parent.node.id)[0] : keyOf(parent?.node)
  const uses = nodes.filter(
    ({ node: use, owner: user }) =>
      use.type === 'MemberExpression' &&
      user !== owner &&
      (propertyNameOf(use.object) ?? variableNamesInPattern(use.object)[0]) === name,
  )
  const members = uses.map((use) => propertyNameOf(use.node) ?? '')
  return name !== undefined && members.some((member) => /^(test|exec)$/.test(member)) && !members.includes('lastIndex')
    ? `The regular expression in line ${line} has the flag g or y, so JavaScript continues after its last match. Here, each handler call starts at position 0. Remove the flag, or create the expression where you use it.`
    : undefined
}

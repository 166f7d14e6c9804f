import { type AnyNode, type Function as FunctionNode, type Pattern, parse } from 'acorn'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'

/** A node of a module's syntax tree, with its line, its parent and the function that contains it. */
export interface SyntaxNode {
  readonly node: AnyNode
  readonly line: number
  readonly parent: SyntaxNode | undefined
  /** The innermost function around the node. Undefined at the top level. */
  readonly owner: (SyntaxNode & { readonly node: FunctionNode }) | undefined
}

export const isFunctionNode = (node: AnyNode): node is AnyNode & FunctionNode => 'params' in node

/** Parses a module, and lists each node of its tree before the node's children. Throws a `UserCodeError`. */
export function listSyntaxNodes(source: string): SyntaxNode[] {
  const nodes: SyntaxNode[] = [{ node: parseModule(source), line: 1, parent: undefined, owner: undefined }]
  // The loop also visits the items that it adds. Recursion could overflow the stack on a long expression.
  for (const parent of nodes) {
    const owner = isFunctionNode(parent.node) ? (parent as SyntaxNode['owner']) : parent.owner
    for (const node of Object.values(parent.node).flat() as (AnyNode | null)[])
      if (node?.loc) nodes.push({ node, line: node.loc.start.line, parent, owner })
  }
  return nodes
}

function parseModule(source: string): AnyNode {
  try {
    return parse(source, { ecmaVersion: 'latest', sourceType: 'module', locations: true })
  } catch (error) {
    const { message, loc } = error as SyntaxError & { loc?: { line: number } }
    throw new UserCodeError(`SyntaxError: ${message.replace(/ \(\d+:\d+\)$/, '')}.`, { line: loc?.line })
  }
}

/** Returns the variables that a declaration, a parameter or the left side of an assignment names. */
export function variableNamesInPattern(pattern: Pattern | AnyNode | null | undefined): string[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern.name]
    case 'VariableDeclaration':
      return pattern.declarations.flatMap(({ id }) => variableNamesInPattern(id))
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
      return variableNamesInPattern(pattern.id)
    case 'ExportNamedDeclaration':
      return variableNamesInPattern(pattern.declaration)
    case 'ExportDefaultDeclaration':
      return variableNamesInPattern(pattern.declaration as AnyNode)
    case 'ObjectPattern':
      return pattern.properties.flatMap((item) => variableNamesInPattern(item.type === 'Property' ? item.value : item))
    case 'ArrayPattern':
      return pattern.elements.flatMap(variableNamesInPattern)
    case 'AssignmentPattern':
      return variableNamesInPattern(pattern.left)
    case 'RestElement':
      return variableNamesInPattern(pattern.argument)
    default:
      return []
  }
}

/** Returns the expression that a node assigns to, if it is an assignment, `++`, `--` or the head of a loop. */
export function assignmentTargetOf(node: AnyNode): AnyNode | undefined {
  if (node.type === 'UpdateExpression') return node.argument
  const isLoop = node.type === 'ForOfStatement' || node.type === 'ForInStatement'
  return (isLoop || node.type === 'AssignmentExpression') && node.left.type !== 'VariableDeclaration'
    ? node.left
    : undefined
}

/** Returns `b` for the expression `a.b`. */
export const propertyNameOf = (node: AnyNode | undefined): string | undefined =>
  node?.type === 'MemberExpression' && !node.computed ? variableNamesInPattern(node.property)[0] : undefined

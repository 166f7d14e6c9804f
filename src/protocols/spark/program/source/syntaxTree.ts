import type { AnyNode } from 'acorn'

/** A node of a syntax tree with the nodes that contain it, innermost first. */
export interface SyntaxNodeWithAncestors {
  readonly node: AnyNode
  readonly parent: SyntaxNodeWithAncestors | undefined
}

const isNode = (value: unknown): value is AnyNode => typeof (value as AnyNode | null)?.type === 'string'

/** Lists all nodes, each after its parent. It does not recurse, because a program can be deeply nested. */
export function listSyntaxNodesWithAncestors(root: AnyNode): SyntaxNodeWithAncestors[] {
  const paths: SyntaxNodeWithAncestors[] = [{ node: root, parent: undefined }]
  for (const parent of paths)
    for (const node of Object.values(parent.node).flat()) if (isNode(node)) paths.push({ node, parent })
  return paths
}

/** The name of the method that a call such as `rdd.map(f)` calls. */
export const calledMethodOf = (node: AnyNode): string | undefined =>
  node.type === 'CallExpression' && node.callee.type === 'MemberExpression' && !node.callee.computed
    ? (node.callee.property as { name: string }).name
    : undefined

/** The object of a method call, or of an expression such as `a.b` or `a[0]`. */
export function receiverOf(node: AnyNode): AnyNode | undefined {
  const member = node.type === 'CallExpression' ? node.callee : node
  return member.type === 'MemberExpression' ? member.object : undefined
}

const MUTATING_METHODS = ['push', 'unshift', 'splice', 'pop', 'shift', 'add', 'set', 'delete']

/** The variable, field or collection that the node changes, if any. */
export function expressionModifiedBy(node: AnyNode): AnyNode | undefined {
  if (node.type === 'AssignmentExpression') return node.left
  if (node.type === 'UpdateExpression') return node.argument
  return MUTATING_METHODS.includes(calledMethodOf(node) ?? '') ? receiverOf(node) : undefined
}

/** The functions that contain a node, innermost first, followed by the whole program. */
export function enclosingScopesOf(path: SyntaxNodeWithAncestors): AnyNode[] {
  const scopes: AnyNode[] = []
  for (let outer = path.parent; outer !== undefined; outer = outer.parent)
    if (/Function|Program/.test(outer.node.type)) scopes.push(outer.node)
  return scopes
}

import { sha1 } from '@noble/hashes/legacy.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { type Copy, versionsIn } from '../versions.ts'

/** The root's path. A child's path is its parent's with a 0 or a 1 after it. */
export const ROOT = 'r'

/** Hexadecimal digits of a hash that are kept: short enough to be drawn, too many to agree by chance. */
const DIGITS = 8

/** The hashes of a Merkle tree by path: `r`, `r0`, `r1`, `r00`, … */
export type MerkleTree = Record<string, string>

/** The leaf that a key belongs to: the first bits of its SHA-1, so that keys spread evenly. */
export function leafOf(key: string, depth: number): string {
  const [first = 0] = sha1(utf8ToBytes(key))
  return ROOT + first.toString(2).padStart(8, '0').slice(0, depth)
}

/** Level of a node below the root. */
export const levelOf = (path: string): number => path.length - ROOT.length

export const childrenOf = (path: string): [string, string] => [`${path}0`, `${path}1`]

/**
 * The tree over some copies (Dynamo 2007, section 4.7): a leaf's hash is that of the keys and versions in it, the hash of
 * a node above is that of its children's hashes.
 */
export function merkleTree(copies: readonly (readonly [key: string, copy: Copy])[], depth: number): MerkleTree {
  const leaves = new Map<string, string[]>()
  for (const [key, copy] of copies) {
    const leaf = leafOf(key, depth)
    const held = leaves.get(leaf)
    if (held === undefined) leaves.set(leaf, [lineOf(key, copy)])
    else held.push(lineOf(key, copy))
  }
  const tree: MerkleTree = {}
  const hashAt = (path: string): string => {
    const isLeaf = levelOf(path) === depth
    const content = isLeaf ? (leaves.get(path) ?? []).sort().join('\n') : childrenOf(path).map(hashAt).join('')
    const hash = bytesToHex(sha1(utf8ToBytes(content))).slice(0, DIGITS)
    tree[path] = hash
    return hash
  }
  hashAt(ROOT)
  return tree
}

/** A key with its versions: which puts they are, in an order that does not depend on the replica. */
function lineOf(key: string, copy: Copy): string {
  const puts = versionsIn(copy).map(({ version }) => `${version.writer} ${version.seq}`)
  return `${key}: ${puts.sort().join(', ')}`
}

import { sha1 } from '@noble/hashes/legacy.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { type Copy, versionsIn } from '../versions.ts'

/** The path of the tree's root. A child's path is its parent's path followed by 0 or 1. */
export const ROOT = 'r'

/** The number of hexadecimal digits kept from a hash: few enough to draw, but enough to make collisions unlikely. */
const DIGITS = 8

/** The hashes of a Merkle tree by path: `r`, `r0`, `r1`, `r00`, … */
export type MerkleTree = Record<string, string>

/** Returns the path of a key's leaf. It uses the first bits of the key's SHA-1, so that keys spread evenly. */
export function leafOf(key: string, depth: number): string {
  const [first = 0] = sha1(utf8ToBytes(key))
  return ROOT + first.toString(2).padStart(8, '0').slice(0, depth)
}

/** Returns the level of a tree node. The root has level 0. */
export const levelOf = (path: string): number => path.length - ROOT.length

export const childrenOf = (path: string): [string, string] => [`${path}0`, `${path}1`]

/**
 * Builds a Merkle tree (Dynamo 2007, section 4.7). A leaf hashes its keys and their versions, and an inner node hashes
 * the hashes of its children.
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

/** Serializes a key and the puts of its versions, sorted so that the text is the same on every replica. */
function lineOf(key: string, copy: Copy): string {
  const puts = versionsIn(copy).map(({ version }) => `${version.writer} ${version.seq}`)
  return `${key}: ${puts.sort().join(', ')}`
}

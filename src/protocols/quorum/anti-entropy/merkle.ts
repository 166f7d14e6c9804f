import { sha1 } from '@noble/hashes/legacy.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { listVersions, type ReplicaValue } from '../versions.ts'

/** The path of the tree's root. A child's path is its parent's path followed by 0 or 1. */
export const MERKLE_ROOT_PATH = 'r'

/** The number of hexadecimal digits kept from a hash: few enough to draw, but enough to make collisions unlikely. */
const HASH_DIGITS = 8

/** The hashes of a Merkle tree by path: `r`, `r0`, `r1`, `r00`, … */
type MerkleTree = Record<string, string>

/** Returns the path of a key's leaf. It uses the first bits of the key's SHA-1, so that keys spread evenly. */
export function getMerkleLeafPathForKey(key: string, depth: number): string {
  const [first = 0] = sha1(utf8ToBytes(key))
  return MERKLE_ROOT_PATH + first.toString(2).padStart(8, '0').slice(0, depth)
}

/** Returns the level of a tree node. The root has level 0. */
export const getMerkleLevel = (path: string): number => path.length - MERKLE_ROOT_PATH.length

export const getMerkleChildren = (path: string): [string, string] => [`${path}0`, `${path}1`]

/**
 * Builds a Merkle tree (Dynamo 2007, section 4.7). A leaf hashes its keys and their versions, and an inner node hashes
 * the hashes of its children.
 */
export function buildMerkleTree(
  copies: readonly (readonly [key: string, copy: ReplicaValue])[],
  depth: number,
): MerkleTree {
  const leaves = Map.groupBy(copies, ([key]) => getMerkleLeafPathForKey(key, depth))
  const tree: MerkleTree = {}
  const hashAt = (path: string): string => {
    const isLeaf = getMerkleLevel(path) === depth
    const content = isLeaf
      ? (leaves.get(path) ?? [])
          .map((entry) => serializeKey(...entry))
          .sort()
          .join('\n')
      : getMerkleChildren(path).map(hashAt).join('')
    const hash = bytesToHex(sha1(utf8ToBytes(content))).slice(0, HASH_DIGITS)
    tree[path] = hash
    return hash
  }
  hashAt(MERKLE_ROOT_PATH)
  return tree
}

/** Serializes a key and the puts of its versions, sorted so that the text is the same on every replica. */
function serializeKey(key: string, copy: ReplicaValue): string {
  const puts = listVersions(copy).map(({ version }) => `${version.writer} ${version.seq}`)
  return `${key}: ${puts.sort().join(', ')}`
}

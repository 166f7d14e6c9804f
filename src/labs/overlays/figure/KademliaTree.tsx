import type { Band } from '../drawing/kademliaPlan.ts'
import type { Tree } from '../drawing/tree.ts'
import type { Quest } from '../picture/quest.ts'
import styles from './figure.module.css'
import { Sought } from './Sought.tsx'
import { firstFitting, Words } from './Words.tsx'

/** Draws the binary tree of IDs and highlights the path to the key. */
export function KademliaTree({ tree: { edges, key, level }, request }: { tree: Tree; request: Quest | undefined }) {
  return (
    <>
      <path className={styles.branches} d={edges.map(({ path }) => path).join('')} />
      {key && <path className={styles.keyWay} d={key.path} />}
      {level >= 24 &&
        edges.map(({ path, bit, bitAt, leadsToKey }) => (
          <g key={path}>
            <rect className={styles.underBit} x={bitAt.x - 6} y={bitAt.y - 7} width={12} height={14} rx={3} />
            <Words {...bitAt} anchor="middle" tone={leadsToKey ? 'ofKey' : 'faint'}>
              {bit}
            </Words>
          </g>
        ))}
      {key && request && <Sought request={request} at={key.at} />}
    </>
  )
}

/** Shades the part of the tree that each k-bucket of the focused node covers. Labels must fit in `labelWidth`. */
export function KademliaBands({
  bands,
  bits,
  labelWidth,
}: {
  bands: readonly Band[]
  bits: number
  labelWidth: number
}) {
  return bands.map(({ bucket, box, known, live, isChanged }) => {
    const name = `bucket ${bucket}`
    const count = `${known} of ${live.toLocaleString('en')}`
    const isHigh = box.height >= 34
    const at = { x: box.x + 7, y: box.y + Math.min(13, box.height / (isHigh ? 4 : 2)) }
    return (
      <g key={bucket} data-bucket={bucket}>
        <rect className={isChanged ? styles.changed : styles.band} {...box} rx={5} />
        <Words {...at} tone="strong">
          {firstFitting(labelWidth, isHigh ? `${name}: 1/${2 ** (bits - bucket)} of IDs` : `${name}: ${count}`, name)}
        </Words>
        {isHigh && (
          <Words x={at.x} y={at.y + 17}>
            {firstFitting(labelWidth, `knows ${count} live nodes`, `knows ${count} nodes`, count)}
          </Words>
        )}
      </g>
    )
  })
}

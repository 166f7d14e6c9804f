import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import { formatAntiEntropyCost, formatCostOfSendingAllValues } from './costText.ts'
import styles from './MerkleTrees.module.css'
import type { MerkleComparisonViewModel } from './merkleComparison.ts'
import { layOutMerkleTrees, type MerkleNodeShape } from './treeShapes.ts'

interface MerkleTreesProps {
  shown: MerkleComparisonViewModel

  width: number
  /** The height of the trees, excluding the caption. */
  height: number
}

/** Draws the Merkle trees of two replicas facing each other, with the cost of their comparison so far. */
export function MerkleTrees({ shown, width, height }: MerkleTreesProps) {
  const { trees, keys, radius } = layOutMerkleTrees(shown, width, height)
  return (
    <figure className={styles.trees} data-comparison={`${shown.by} ${shown.other}`}>
      <figcaption className={styles.head}>
        <NodeChip address={shown.by} tone="plain" />
        <span className={styles.cost}>
          <b>{formatAntiEntropyCost(shown)}</b>, {formatCostOfSendingAllValues(shown)}
        </span>
        <NodeChip address={shown.other} tone="plain" />
      </figcaption>
      <svg width={width} height={height} aria-hidden="true">
        {trees.map(({ nodes, edges }, side) => (
          <g key={side}>
            {edges.map(({ from, to, seen }) => (
              <path
                key={formatSvgPoint(to)}
                className={seen ? styles.seen : styles.edge}
                d={`M${formatSvgPoint(from)}L${formatSvgPoint(to)}`}
              />
            ))}
            {nodes.map((node) => (
              <MerkleTreeNode key={node.path} node={node} radius={radius} />
            ))}
          </g>
        ))}
        {keys.map(({ path, at, text, differs }) => (
          <text key={path} className={`${styles.key} ${differs ? styles.differs : ''}`} {...at} dy="0.34em">
            {text}
          </text>
        ))}
      </svg>
    </figure>
  )
}

function MerkleTreeNode({ node: { path, at, outcome, hash }, radius }: { node: MerkleNodeShape; radius: number }) {
  const arm = radius * 0.5
  return (
    <g
      className={styles[outcome]}
      transform={`translate(${at.x} ${at.y})`}
      data-tree-node={path}
      data-outcome={outcome}
    >
      <title>{`Hash of tree node ${path}: ${hash ?? 'not known yet'}`}</title>
      <circle className={styles.disc} r={outcome === 'unseen' ? radius * 0.7 : radius} />
      {outcome === 'same' && (
        <path className={styles.icon} d={`M${-arm} 0l${arm * 0.7} ${arm * 0.75}L${arm} ${-arm * 0.8}`} />
      )}
      {outcome === 'different' && (
        <path
          className={styles.icon}
          d={`M${-arm} ${-arm * 0.4}h${2 * arm}M${-arm} ${arm * 0.4}h${2 * arm}M${arm * 0.5} ${-arm}L${-arm * 0.5} ${arm}`}
        />
      )}
    </g>
  )
}

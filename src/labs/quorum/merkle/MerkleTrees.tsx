import { formatSvgPoint, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { formatAntiEntropyCost, formatCostOfSendingAllValues } from './costText.ts'
import styles from './MerkleTrees.module.css'
import type { MerkleComparisonViewModel } from './merkleComparison.ts'
import { layOutMerkleTrees } from './treeShapes.ts'

interface MerkleTreesProps {
  shown: MerkleComparisonViewModel
  width: number
  /** The height of the trees, excluding the captions. */
  height: number
}

const OUTCOME_SYMBOLS = { same: '✓', different: '≠', asked: '', unseen: '' } as const
/** A smaller tree node shows its outcome only by its outline and fill. */
const MIN_HEIGHT_FOR_SYMBOL = 15

/** Draws the Merkle trees of two replicas facing each other, with the cost of their comparison so far. */
export function MerkleTrees({ shown, width, height }: MerkleTreesProps) {
  const { trees, bands, nodeSize, fontSize } = layOutMerkleTrees(shown, width, height)
  return (
    <figure className={styles.trees} data-comparison={`${shown.by} ${shown.other}`}>
      <div className={styles.head}>
        {[shown.by, shown.other].map((name) => (
          <b key={name}>{shown.isRepaired(name) ? `Tree of ${name} before repair` : `Merkle tree of ${name}`}</b>
        ))}
      </div>
      <svg width={width} height={height} fontSize={fontSize} aria-hidden="true">
        {bands.map((band) => (
          <rect key={band.y} className={styles.band} {...band} rx={4} />
        ))}
        {trees.map(({ nodes, keys, hashes }, side) => (
          <g key={side} data-tree={side}>
            {nodes.map(({ path, at, parentAt, outcome }) => (
              <path
                key={path}
                className={outcome === 'unseen' ? styles.edge : styles.seen}
                d={`M${formatSvgPoint(parentAt)}V${at.y}H${at.x}`}
              />
            ))}
            {nodes.map(({ path, at, outcome, label, width }) => (
              <g
                key={path}
                className={`${styles.node} ${styles[outcome] ?? ''}`}
                data-tree-node={path}
                data-outcome={outcome}
              >
                <title>{`Hash of tree node ${path}: ${hashes[path]}`}</title>
                <rect {...rectCenteredAt(at, width, nodeSize.height)} rx={nodeSize.height / 2} />
                {nodeSize.height >= MIN_HEIGHT_FOR_SYMBOL && (
                  <text {...at} dy="0.35em">{`${OUTCOME_SYMBOLS[outcome]} ${label}`}</text>
                )}
              </g>
            ))}
            {keys.map(({ path, at, text, differs }) => (
              <text
                key={path}
                className={differs ? styles.differs : undefined}
                {...at}
                dy="0.35em"
                textAnchor={side === 0 ? 'start' : 'end'}
              >
                {text}
              </text>
            ))}
          </g>
        ))}
      </svg>
      <figcaption className={styles.cost}>
        {shown.messages > 0 ? (
          <>
            <b>{formatAntiEntropyCost(shown)}</b>, {formatCostOfSendingAllValues(shown)}
          </>
        ) : (
          'A leaf hashes its keys. A parent hashes its two children.'
        )}
      </figcaption>
    </figure>
  )
}

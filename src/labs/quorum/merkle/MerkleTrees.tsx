import { formatSvgPoint, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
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

const OUTCOME_STYLES = {
  same: { symbol: '✓', shape: paintShape('strong', 1.5), text: { tone: 'strong' } },
  different: { symbol: '≠', shape: paintShape('changed', 2), text: { tone: 'changed', weight: 650 } },
  asked: { symbol: '', shape: { ...paintLine('message', 1.5), fill: TONES.message.line }, text: { tone: 'inverse' } },
  unseen: { symbol: '', shape: paintShape('faint', 1.5), text: { tone: 'muted' } },
} as const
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
      <svg width={width} height={height} overflow="visible" aria-hidden="true">
        {bands.map((band) => (
          <rect key={band.y} {...band} rx={4} fill={TONES.changed.tint} />
        ))}
        {trees.map(({ nodes, keys, hashes }, side) => (
          <g key={side} data-tree={side}>
            {nodes.map(({ path, at, parentAt, outcome }) => (
              <path
                key={path}
                {...(outcome === 'unseen' ? paintLine('faint') : paintLine('plain', 2))}
                d={`M${formatSvgPoint(parentAt)}V${at.y}H${at.x}`}
              />
            ))}
            {nodes.map(({ path, at, outcome, label, width }) => (
              <g key={path} textAnchor="middle" fontWeight={500} data-tree-node={path} data-outcome={outcome}>
                <title>{`Hash of tree node ${path}: ${hashes[path]}`}</title>
                <rect
                  {...rectCenteredAt(at, width, nodeSize.height)}
                  rx={nodeSize.height / 2}
                  {...OUTCOME_STYLES[outcome].shape}
                />
                {nodeSize.height >= MIN_HEIGHT_FOR_SYMBOL && (
                  <FigureText
                    {...at}
                    text={`${OUTCOME_STYLES[outcome].symbol} ${label}`.trim()}
                    size={13}
                    font="code"
                    {...OUTCOME_STYLES[outcome].text}
                  />
                )}
              </g>
            ))}
            {keys.map(({ path, at, text, differs }) => (
              <FigureText
                key={path}
                {...at}
                text={text}
                size={fontSize}
                anchor={side === 0 ? 'start' : 'end'}
                {...(differs && OUTCOME_STYLES.different.text)}
              />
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
